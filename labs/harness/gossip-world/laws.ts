/**
 * Checks the properties ("laws") of gossip against the record of a simulated run. The laws do not depend on how gossip
 * is implemented. They see only the entries, which node stored and delivered them when, the messages, and the states
 * that nodes report.
 *
 * The earliest violation is reported, because everything after it may be a consequence. Liveness is checked at the end
 * of the run.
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

/** The requirements for a run, in addition to the invariants. */
export interface Demands {
  /** Whether, at the end, each node must store every valid entry that a node within its reach stores. */
  readonly everywhere?: boolean;
  /** Whether the nodes must send only digests during the last `wait` step. */
  readonly quiet?: boolean;
  /** Whether an entry must stop waiting by the end of the step in which all its parents are delivered. */
  readonly prompt?: boolean;
  /** The number of entries that a node may keep waiting. */
  readonly waitingMax?: number;
  /** Whether a broken invariant is ignored here, because another check reports it. */
  readonly waives?: (broken: Diagnosed) => boolean;
}

/** A schedule on one line. */
export const scheduleText = (steps: readonly string[]): string => steps.join(', ') || '(no step)';

/** Returns the nodes, the missing connections and the steps of a run, on one line. */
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
      // The trace shows a digest that caused a wrong answer, even if the digest is empty.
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

/** Returns the entries that an event concerns indirectly: the parents of a delivered entry, or the requested ids. */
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

/** Returns the trace of the events that caused a node to return an invalid result. */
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

/** Returns a trace of the start of a loop: messages that each cause the next, or a timer that keeps firing. */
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
  // All messages from here on are included, because an omitted message would look as if it had not been sent.
  const traffic = since.filter(({ on }) => on === 'write' || on === 'say' || on === 'hear');
  const worded = traffic.filter((event) => linesWithDrops(run, [event]).length > 0);
  // Early lines are skipped, so that the trace includes the first dropped message and the message after it.
  const skipped = Math.max(0, worded.findIndex(({ on }) => on === 'hear') + 3 - TRACE_MAX);
  const isOfTimer = chain.length < TRACE_MAX && timeouts.length >= TRACE_MAX;
  const lines = isOfTimer ? timeouts : linesWithDrops(run, worded.slice(skipped));
  const sent = linesOf(chain.length < TRACE_MAX ? traffic : chain);
  const text = repeatedIn(isOfTimer ? timeouts : sent) || (sent.at(-1) ?? timeouts.at(-1))!.text;
  const more = { atMs, text, bad: true, mark: 'repeats' };
  return [...lines.slice(0, TRACE_MAX - 1), more];
};

/**
 * Chooses the missing entry to report. That is `lowest`, whose parents are all stored, unless the node has received
 * neither `lowest` nor a child of it. In that case a missing parent of a received entry is preferred.
 */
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
  /**
   * Whether one of these nodes has an entry, or should have: its author, or a node to which an outside peer sent it.
   */
  const isThere = (nodes: readonly string[], entry: string): boolean => {
    const { author } = run.written[entry]!;
    const isVisitor = !run.names.includes(author);
    return isVisitor || nodes.some((node) => node === author || holds(node, entry));
  };
  const lacking = (demands.everywhere ? run.names : []).flatMap((node) => {
    const others = [...links.get(node)!];
    // Take a missing entry whose parents are all stored. Its descendants are missing for the same reason.
    const missing = good.find(
      (entry) =>
        !holds(node, entry) &&
        isThere(others, entry) &&
        run.written[entry]!.links.every((link) => holds(node, link)),
    );
    return missing === undefined ? [] : [{ node, missing }];
  });
  // Prefer a node that received the entry and did not store it, because that is why the others lack it.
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
    // If the entry arrived and was not stored, digests are irrelevant.
    const isAside = (event: Event): boolean =>
      came && event.on === 'say' && event.said.type === 'digest';
    const near = (event: Event): boolean => concerned(event) && !isAside(event);
    // If the entry was never sent to this node, the trace shows how far it got.
    const isSent = run.events.some(
      (event) => event.on === 'say' && event.to === node && event.said.entries.includes(missing),
    );
    const matters = (event: Event): boolean =>
      near(event) ||
      // If no node sends digests, the trace shows the steps, and so the time that passes.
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
