/** Builds the trace of a failed gossip run: the few events that show what went wrong, and when. */
import type { TraceLine } from '#checkpoint';
import { linesWithDrops } from './drops.ts';
import { namedIn, sendOf, type Entry, type Event, type WorldRun } from './run.ts';
import { linesOf } from './describe-event.ts';

/** The maximum number of lines in one trace. */
export const TRACE_MAX = 8;

/** Whether an event has to do with one node and some entries. */
export const concerns =
  (node: string, entries: readonly Entry[], run: WorldRun) =>
  (event: Event): boolean => {
    if (event.on === 'step')
      return !event.step.startsWith('write') && !event.step.startsWith('wait');
    if (event.on === 'write' || event.on === 'deliver' || event.on === 'forget') {
      return entries.includes(event.entry) && (event.on === 'write' || event.node === node);
    }
    if (event.on === 'state') return false;
    if (event.on !== 'say') return event.on === 'malformed';
    if (event.node !== node && event.to !== node) return false;
    const named = [...event.said.entries, ...event.said.ids];
    const authors = entries.map((entry) => run.written[entry]?.author);
    const ranges = (event.said.ranges ?? []).some((range) => authors.includes(range.split(' ')[0]));
    const answers = event.said.type === 'pull-response' && event.to === node;
    if (event.said.type === 'digest') return Object.keys(event.said.clock ?? {}).length > 0;
    return answers || ranges || named.some((each) => entries.includes(each));
  };

/** Returns the index of the message, write or step that caused an event, or -1 if a timer caused it. */
const causeOf = ({ events, names }: WorldRun, index: number): number => {
  const event = events[index]!;
  // Messages to visitors (peers from outside) have no `hear` event, so the event of sending is used.
  if (event.on === 'say' && !names.includes(event.node)) {
    return events.findLastIndex(
      (each, place) => place < index && each.on === 'say' && each.to === event.node,
    );
  }
  const act = events.findLastIndex(
    ({ on }, place) =>
      place < index && (on === 'hear' || on === 'timer' || on === 'step' || on === 'write'),
  );
  const cause = events[act];
  if (cause?.on === 'hear') return cause.of;
  return cause?.on === 'timer' ? -1 : act;
};

/** The events that led to one, each the cause of the next. */
export const chainTo = (run: WorldRun, last: Event): readonly Event[] => {
  const chain = [last];
  for (
    let index = causeOf(run, run.events.indexOf(last));
    index >= 0;
    index = chain[0]!.on === 'say' ? causeOf(run, index) : -1
  ) {
    chain.unshift(run.events[index]!);
  }
  return chain;
};

/** Whether a pull and its answer have different nonces: then their nonces are shown. */
const noncesIn = (events: readonly Event[]): boolean => {
  const asked = events.flatMap((event) =>
    event.on === 'say' && event.said.type === 'pull-request' ? [event.said.nonce] : [],
  );
  return events.some(
    (event) =>
      event.on === 'say' &&
      event.said.type === 'pull-response' &&
      asked.length > 0 &&
      !asked.includes(event.said.nonce),
  );
};

/** The first letters of a nonce, as they stand in a trace. */
export const nonceText = (nonce: string | undefined): string => `${nonce?.slice(0, 4)}...`;

const GAP: TraceLine = { text: '...' };

/** Shortens a trace to at most TRACE_MAX lines: some of the first, the last four, and the one at the index `kept`. */
const shortened = (lines: readonly TraceLine[], kept: number): readonly TraceLine[] => {
  if (lines.length <= TRACE_MAX) return lines;
  const tail = lines.length - 4;
  if (kept < 3 || kept >= tail) return [...lines.slice(0, 3), GAP, ...lines.slice(tail)];
  return [lines[0]!, GAP, lines[kept]!, ...(kept + 1 < tail ? [GAP] : []), ...lines.slice(tail)];
};

/**
 * Returns the first and the last few lines that matter, ending with the bad one. Of equal digests, the last is kept.
 */
export const traceOf = (
  run: WorldRun,
  bad: Event | undefined,
  matters: (event: Event) => boolean,
  closing?: TraceLine,
  isAboutNonces = false,
): readonly TraceLine[] => {
  const until = bad ? run.events.indexOf(bad) + 1 : run.events.length;
  // A node delivers the entry that it writes, so one line is enough for both events.
  const isOwn = (event: Event): boolean =>
    event.on === 'deliver' && run.written[event.entry]?.author === event.node;
  const isShown = (event: Event): boolean =>
    matters(event.on === 'hear' ? sendOf(run.events, event) : event);
  const chosen = run.events
    .slice(0, until)
    .filter((event) => event === bad || (isShown(event) && !isOwn(event)));
  const showsNonces = isAboutNonces || noncesIn(chosen);
  const lines = chosen.flatMap((event) =>
    (event === bad ? linesOf([event], () => true) : linesWithDrops(run, [event])).map((line) =>
      showsNonces && event.on === 'say' && event.said.nonce !== undefined
        ? { ...line, text: `${line.text} (nonce ${nonceText(event.said.nonce)})` }
        : line,
    ),
  );
  const last = new Map(lines.map((line, index) => [line.text, index]));
  const isDigest = (text: string) => text.includes(' the digest {');
  const distinct = lines.filter(
    ({ text }, index) => !isDigest(text) || index >= lines.length - 1 || last.get(text) === index,
  );
  const all = closing ? [...distinct, closing] : distinct;
  const arrivals = chosen.filter(({ on }) => on === 'hear');
  const drop = linesWithDrops(run, arrivals).at(-1);
  return shortened(
    all,
    all.findLastIndex(({ text }) => text === drop?.text),
  );
};

export const entriesOf = (event: Event): readonly Entry[] => {
  if ('entry' in event) return [event.entry];
  return event.on === 'say' ? namedIn(event) : [];
};
