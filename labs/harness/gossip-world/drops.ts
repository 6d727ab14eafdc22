/**
 * Finds the messages that a node received and dropped in a simulated run of lab 07 (gossip sync), and adds them to the
 * trace. No event records a drop, so it is inferred from what the node does next.
 */
import type { TraceLine } from '#checkpoint';
import { linesOf, listText } from './describe-event.ts';
import { sendOf, type Entry, type Event, type WorldRun } from './run.ts';

type Arrival = Extract<Event, { readonly on: 'hear' }>;

/** What a node does between the arrival at this index and the next input of any node. */
const reactionTo = ({ events }: WorldRun, index: number, node: string): readonly Event[] => {
  let end = index + 1;
  while (end < events.length && !['hear', 'timer', 'step'].includes(events[end]!.on)) end += 1;
  return events.slice(index + 1, end).filter((event) => 'node' in event && event.node === node);
};

/**
 * Describes a drop. A duplicate of a stored entry is not a drop, and neither is an entry that may wait for its parents.
 */
const dropText = (
  run: WorldRun,
  arrival: Arrival,
  reaction: readonly Event[],
  stored: ReadonlySet<Entry>,
): string | undefined => {
  const { node } = arrival;
  const { node: peer, said } = sendOf(run.events, arrival);
  const did = (...kinds: readonly string[]): boolean =>
    reaction.some(({ on }) => kinds.includes(on));
  if (did('malformed', 'unusable')) return undefined;
  if (said.type === 'request' || said.type === 'pull-request') {
    return did('say') ? undefined : `${node} gets the ${said.type} of ${peer}, and sends no answer`;
  }
  const notes = new Set(reaction.flatMap((event) => (event.on === 'note' ? [event.what] : [])));
  if (notes.has('response_unsolicited') && !did('store')) {
    return `${node} drops the answer of ${peer}: response_unsolicited`;
  }
  const { held = [], waiting = 0 } = run.end[node] ?? {};
  const mayWait = (entry: Entry): boolean => {
    const absent = run.written[entry]?.links.filter((link) => !stored.has(link)) ?? [];
    const isGivenUp = did('say') && absent.some((link) => !held.includes(link));
    return absent.length > 0 && (isGivenUp || waiting > 0 || held.includes(entry));
  };
  // A forgery that a node passes on is sent as `ann#1`, and stored as `altered ann#1`.
  const dropped = said.entries.filter(
    (entry) =>
      !stored.has(entry) &&
      !reaction.some((event) => event.on === 'store' && event.entry.endsWith(entry)) &&
      !mayWait(entry),
  );
  if (dropped.length === 0) return undefined;
  // A logged note does not name its record, so it is shown only for a message with one entry.
  return said.entries.length === 1 && notes.size === 1
    ? `${node} drops ${listText(dropped)}: ${[...notes].join('')}`
    : `${node} gets and does not store ${listText(dropped)}`;
};

const known = new WeakMap<WorldRun, ReadonlyMap<Event, string>>();

/** Each drop of a run in words, by the arrival of its message. */
const dropsIn = (run: WorldRun): ReadonlyMap<Event, string> => {
  const found = known.get(run);
  if (found) return found;
  const drops = new Map<Event, string>();
  const stored = new Map(run.names.map((name) => [name, new Set<Entry>()]));
  for (const [index, event] of run.events.entries()) {
    if (event.on === 'store') stored.get(event.node)?.add(event.entry);
    if (event.on !== 'hear') continue;
    const text = dropText(run, event, reactionTo(run, index, event.node), stored.get(event.node)!);
    if (text !== undefined) drops.set(event, text);
  }
  known.set(run, drops);
  return drops;
};

/** The lines of these events of a run, and a line for each drop among them. */
export const linesWithDrops = (run: WorldRun, events = run.events): TraceLine[] =>
  events.flatMap((event) => {
    const text = dropsIn(run).get(event);
    return text === undefined ? linesOf([event]) : [{ atMs: event.atMs, text }];
  });
