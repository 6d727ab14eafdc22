/**
 * The laws of gossip, held against what was observed of a world. They know nothing of how gossip is
 * written: entries, who stored and delivered them when, what was sent, and the states that nodes report.
 *
 * The first violation in the order of events is reported, because everything after it may follow from
 * it; what never happens is looked for at the end.
 */
import type { TraceLine } from '#checkpoint';
import type { About } from '#reference/picture/recording.ts';
import { whyMissing } from './absence.ts';
import { hasCome } from './arrival.ts';
import type { Diagnosed, Unplaced } from './diagnosis.ts';
import { linesWithDrops } from './drops.ts';
import { judgeWaiting } from './holdings.ts';
import { reachable } from './links.ts';
import { findLivelock } from './livelock.ts';
import { judgeEvent } from './invariants.ts';
import { createHistory, updateHistories, type NodeHistory } from './history.ts';
import { isPullOf } from './overlap.ts';
import { whyEndless, whyNotQuiescent, whyStuck } from './quiescence.ts';
import { withPrints } from './prints.ts';
import { endOf } from './recording.ts';
import { sendOf, type Entry, type Event, type Play, type WorldRun } from './run.ts';
import { TRACE_MAX, chainTo, concerns, entriesOf, traceOf } from './trace.ts';
import { linesOf } from './describe-event.ts';

/** What is asked of a run beyond the laws that hold at every moment. */
export interface Demands {
  /** In the end every node holds every entry that is not bad and that somebody holds whom it can reach. */
  readonly everywhere?: boolean;
  /** In the last wait nobody sends anything but digests. */
  readonly quiet?: boolean;
  /** At the end of each step, no entry waits that lacks nothing. */
  readonly prompt?: boolean;
  /** Entries that a node may keep waiting. */
  readonly waitingMax?: number;
  /** Whether a broken invariant is ignored here, because another check reports it. */
  readonly waives?: (broken: Diagnosed) => boolean;
}

/** A schedule on one line. */
export const scheduleText = (steps: readonly string[]): string => steps.join(', ') || '(no step)';

/** What is played among whom, on one line. */
export const playText = ({
  names,
  steps,
  apart = [],
}: Pick<Play, 'names' | 'steps' | 'apart'>): string => {
  const strangers = apart.map(([left, right]) => `${left} and ${right}`).join(', ');
  const links = strangers === '' ? '' : ` (no connection between ${strangers})`;
  return `${names.join(', ')}${links}: ${scheduleText(steps)}`;
};

/** The first law that a run breaks; undefined if it keeps them all. */
export const judgeRun: typeof findBroken = (play, run, demands) => {
  const finding = findBroken(play, run, demands);
  return finding && withPrints(finding, run);
};

const findBroken = (
  play: Pick<Play, 'names' | 'steps' | 'apart'>,
  run: WorldRun,
  demands: Demands,
): Unplaced | undefined => {
  const input = playText(play);
  const histories = new Map<string, NodeHistory>();
  for (const name of run.names) {
    histories.set(name, createHistory());
  }
  for (const event of run.events) {
    const history = 'node' in event ? histories.get(event.node) : undefined;
    const broken =
      history &&
      (judgeEvent(run, event, history, demands.waitingMax ?? Infinity) ??
        (demands.prompt ? judgeWaiting(run, event, history) : undefined));
    if (broken && !demands.waives?.(broken)) {
      const node = 'node' in event ? event.node : '';
      const about = aboutOf(run, event, node);
      if (event.on === 'unusable') return { ...broken, input, trace: causesOf(run, event), about };
      const matters =
        event.on === 'state'
          ? happensAt(node)
          : concerns(node, [...entriesOf(event), ...behind(run, event)], run);
      // A digest that calls for a wrong answer is shown, also if it says that nothing is held.
      const cause = event.on === 'say' ? chainTo(run, event).at(-2) : undefined;
      const isCause = (each: Event): boolean =>
        each === cause && each.on === 'say' && each.said.type === 'digest';
      const isNear = (each: Event): boolean => matters(each) || isCause(each);
      return { ...broken, input, trace: traceOf(run, event, isNear), about };
    }
    updateHistories(event, run.events, histories);
  }
  if (run.endless) {
    return { ...(findLivelock(run) ?? { ...whyEndless(run), trace: loopOf(run) }), input };
  }
  return judgeEnd(play, run, demands, input);
};

/** Where a picture of the run marks an event that breaks a law. */
const aboutOf = ({ events }: WorldRun, event: Event, node: string): About => {
  const [entry] = entriesOf(event);
  return { node, ...(entry !== undefined && { entry }), event: events.indexOf(event) };
};

/** Entries that an event is about without naming them: what a delivered one rests on, what was asked for. */
const behind = (run: WorldRun, event: Event): readonly string[] => {
  if (event.on === 'hear') return sendOf(run.events, event).said.ids;
  return event.on === 'deliver' ? (run.written[event.entry]?.links ?? []) : [];
};

/** What happens at a node, and what is sent to it, except empty digests. */
const happensAt =
  (node: string) =>
  (event: Event): boolean =>
    event.on !== 'state' &&
    (('node' in event && event.node === node) || (event.on === 'say' && event.to === node)) &&
    !(event.on === 'say' && Object.keys(event.said.clock ?? { any: 1 }).length === 0);

/** What led to an event that no node can live with. */
const causesOf = (run: WorldRun, bad: Event): readonly TraceLine[] => {
  const lines = linesOf(chainTo(run, bad), (event) => event === bad);
  return lines.slice(-TRACE_MAX);
};

/** The first two of the texts that still repeat at the end. A short verdict shows only this line of a loop. */
const repeatedIn = (lines: readonly TraceLine[]): string => {
  const texts = lines.map(({ text }) => text);
  const last = texts.slice(-TRACE_MAX);
  return [...new Set(texts)]
    .filter((text) => last.includes(text) && texts.indexOf(text) < texts.lastIndexOf(text))
    .slice(0, 2)
    .join('; ');
};

/** How a loop begins: messages of which each calls for the next, or a timer that fires again and again. */
const loopOf = (run: WorldRun): readonly TraceLine[] => {
  const last = run.events.findLast(({ on }) => on === 'say' || on === 'timer')!;
  const { atMs } = last;
  const chain = chainTo(run, last);
  const timeouts = run.events.flatMap((event) =>
    event.on === 'timer'
      ? [{ atMs: event.atMs, text: `the timer ${event.timer} of ${event.node} runs out` }]
      : [],
  );
  const since = run.events.slice(run.events.indexOf(chain[0]!));
  // Everything that is sent from there on: a message left out would look as if nobody had sent it.
  const traffic = since.filter(({ on }) => on === 'write' || on === 'say' || on === 'hear');
  const worded = traffic.filter((event) => linesWithDrops(run, [event]).length > 0);
  // The lines reach as far as the first drop, and the message after it.
  const skipped = Math.max(0, worded.findIndex(({ on }) => on === 'hear') + 3 - TRACE_MAX);
  const isOfTimer = chain.length < TRACE_MAX && timeouts.length >= TRACE_MAX;
  const lines = isOfTimer ? timeouts : linesWithDrops(run, worded.slice(skipped));
  const sent = linesOf(chain.length < TRACE_MAX ? traffic : chain);
  const text = repeatedIn(isOfTimer ? timeouts : sent) || (sent.at(-1) ?? timeouts.at(-1))!.text;
  const more = { atMs, text, bad: true, mark: 'repeats' };
  return [...lines.slice(0, TRACE_MAX - 1), more];
};

/** The entry to report: the lowest that is missing, or one above it that something which came names. */
const entryToReport = ({ events, written, end }: WorldRun, node: string, lowest: Entry): Entry => {
  const isMissing = (entry: Entry): boolean => end[node]?.held.includes(entry) === false;
  const came = events.flatMap((event) =>
    event.on === 'hear' && event.node === node ? sendOf(events, event).said.entries : [],
  );
  const named = came
    .filter(isMissing)
    .flatMap((entry) => written[entry]?.links ?? [])
    .filter((link) => written[link]?.bad === false);
  const isMentioned = came.includes(lowest) || named.includes(lowest);
  return isMentioned
    ? lowest
    : (named.find((entry) => isMissing(entry) && !came.includes(entry)) ?? lowest);
};

const judgeEnd = (
  play: Pick<Play, 'names' | 'steps' | 'apart'>,
  run: WorldRun,
  demands: Demands,
  input: string,
): Unplaced | undefined => {
  const good = Object.keys(run.written).filter((entry) => !run.written[entry]!.bad);
  const links = reachable(play);
  const holds = (node: string, entry: string): boolean => run.end[node]!.held.includes(entry);
  /** Whether one of these nodes has an entry, or should have: its author, or a node to which a visitor sent it. */
  const isThere = (nodes: readonly string[], entry: string): boolean => {
    const { author } = run.written[entry]!;
    const isVisitor = !run.names.includes(author);
    return isVisitor || nodes.some((node) => node === author || holds(node, entry));
  };
  const lacking = (demands.everywhere ? run.names : []).flatMap((node) => {
    const others = [...links.get(node)!];
    // The first by depth: what rests on it lacks for the same reason.
    const missing = good.find(
      (entry) =>
        !holds(node, entry) &&
        isThere(others, entry) &&
        run.written[entry]!.links.every((link) => holds(node, link)),
    );
    return missing === undefined ? [] : [{ node, missing }];
  });
  // Where an entry arrived and was not taken, the others lack it for that reason.
  const first = lacking.find(({ node, missing }) => hasCome(run, node, missing)) ?? lacking[0];
  if (first) {
    const { node } = first;
    const missing = entryToReport(run, node, first.missing);
    const why = whyMissing(run, node, missing);
    const atMs = endOf(run);
    const came = hasCome(run, node, missing);
    const mark = came ? 'never delivered' : 'never came';
    const closing = { atMs, text: `${node} still lacks ${missing}`, bad: true, mark };
    const related = good.filter(
      (entry) => entry === missing || run.written[missing]!.links.includes(entry),
    );
    const later = good.filter((entry) => run.written[entry]!.links.includes(missing));
    const concerned = concerns(node, [...related, ...later], run);
    // What came and was not taken has nothing to do with digests.
    const isAside = (event: Event): boolean =>
      came && event.on === 'say' && event.said.type === 'digest';
    const near = (event: Event): boolean => concerned(event) && !isAside(event);
    // Where nobody ever sent it there, how far it came is what there is to see.
    const isSent = run.events.some(
      (event) => event.on === 'say' && event.to === node && event.said.entries.includes(missing),
    );
    const matters = (event: Event): boolean =>
      near(event) ||
      // Where nobody sends digests, the time that passes is what there is to see.
      (why.diagnosis === 'never-compares-notes' && event.on === 'step') ||
      (!isSent && event.on !== 'store' && entriesOf(event).includes(missing));
    const { about = { node, entry: missing } } = why;
    const trace =
      why.diagnosis === 'ended-by-an-old-answer'
        ? traceOf(run, undefined, isPullOf(node), closing, true)
        : traceOf(run, undefined, matters, closing);
    return { ...why, input, trace, about };
  }
  const stuck = run.names.find((node) => (run.end[node]?.waiting ?? 0) > 0);
  if (demands.everywhere && stuck !== undefined) {
    const closing = {
      atMs: endOf(run),
      text: `${stuck} still keeps entries waiting`,
      bad: true,
      mark: 'at the end',
    };
    const asked = run.events.findLast(
      (event) => event.on === 'say' && event.node === stuck && event.said.type === 'request',
    );
    const unstored = Object.keys(run.written).filter((entry) => !holds(stuck, entry));
    const concerned = concerns(stuck, asked?.on === 'say' ? asked.said.ids : unstored, run);
    const near = (event: Event): boolean =>
      concerned(event) && !(event.on === 'say' && event.said.type === 'digest');
    const about = { node: stuck };
    return { ...whyStuck(run, stuck), input, trace: traceOf(run, undefined, near, closing), about };
  }
  const notQuiescent = demands.quiet ? whyNotQuiescent(run) : undefined;
  if (!notQuiescent) return undefined;
  const last = run.events.findLast((event) => event.on === 'say' && event.said.type !== 'digest')!;
  const trace = linesOf(chainTo(run, last)).slice(-TRACE_MAX);
  const node = 'node' in last ? last.node : '';
  return { ...notQuiescent, input, trace, about: aboutOf(run, last, node) };
};
