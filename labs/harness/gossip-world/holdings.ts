/** Checks that the state which a simulated gossip node reports matches the entries that it has stored and delivered. */
import type { Diagnosed } from './diagnosis.ts';
import type { NodeHistory } from './history.ts';
import type { Counters, Entry, Event, WorldRun } from './run.ts';
import { clockText, listText } from './describe-event.ts';

/** Returns the version vector of these entries: for each author, how many were delivered without a gap from 1. */
const clockOf = (run: WorldRun, delivered: ReadonlySet<Entry>): { [author: string]: number } => {
  const numbers = new Map<string, Set<number>>();
  for (const entry of delivered) {
    const facts = run.written[entry];
    if (!facts) continue;
    numbers.getOrInsertComputed(facts.author, () => new Set()).add(facts.sequence);
  }
  const clock: { [author: string]: number } = {};
  for (const [author, held] of numbers) {
    let count = 0;
    while (held.has(count + 1)) count += 1;
    if (count > 0) clock[author] = count;
  }
  return clock;
};

/** The property that is broken if a node has an entry that nobody sent to it. */
export const ONLY_BY_MESSAGE = 'an entry gets from one node to another only in a message';

/**
 * Diagnoses an entry that is in a node's log but was never delivered. If it was not stored either, the `placeKey`
 * depends on whether it came in the answer to a pull.
 */
export const whyUnnoticed = (
  run: WorldRun,
  event: Extract<Event, { on: 'say' | 'state' }>,
  entry: Entry,
  history: NodeHistory,
): Diagnosed | undefined => {
  const { node } = event;
  if (history.delivered.has(entry) || !history.given.has(entry)) return undefined;
  // The log's content is taken from the next state that the node reports.
  const asked = run.events
    .slice(run.events.indexOf(event))
    .find((each) => each.on === 'state' && each.node === node);
  const { held } = asked?.on === 'state' ? asked.state : run.end[node]!;
  if (!held.includes(entry)) return undefined;
  const isStored = history.stored.has(entry);
  const way = history.given.get(entry) === 'pull-response' ? 'pulled' : 'entered';
  return {
    diagnosis: 'held-is-not-delivered',
    placeKey: isStored ? 'stored-and-not-delivered' : `${way}-unnoticed`,
    headline: `The log of ${node} has ${entry}, and ${node} never delivered it`,
    saw: `${entry} in the log; ${isStored ? 'stored, not delivered' : 'neither stored nor delivered'}`,
    expected: `${node} stores ${entry} and delivers it as soon as its log has it`,
    because: 'an entry that only the log has is in no balance, and gone after a restart',
  };
};

/** Checks that a version vector counts no more entries than the node has delivered. */
export const judgeClaim = (
  run: WorldRun,
  event: Extract<Event, { on: 'say' | 'state' }>,
  clock: Counters,
  history: NodeHistory,
  what: string,
): Diagnosed | undefined => {
  const { node } = event;
  const held = clockOf(run, history.delivered);
  const author = Object.keys(clock).find((name) => clock[name]! > (held[name] ?? 0));
  if (author === undefined) return undefined;
  const first = `${author}#${(held[author] ?? 0) + 1}`;
  const unnoticed = whyUnnoticed(run, event, first, history);
  if (unnoticed) return unnoticed;
  const common = {
    headline: `${node} has the counter ${author} ${clock[author]}, and has not delivered all of these entries`,
    saw: `${what} ${clockText(clock)}`,
    expected: `${clockText(held)}: that much was delivered at ${node} without a gap`,
  };
  if (!history.given.has(`${author}#${clock[author]}`)) {
    return {
      ...common,
      diagnosis: 'believes-digests',
      because: `a counter rises only when entries are stored, never because of a peer's digest`,
    };
  }
  return {
    ...common,
    diagnosis: 'clock-over-a-hole',
    because: 'a counter of 5 says that 1 to 5 are all stored, so no peer sends them any more',
  };
};

export const judgeState = (
  run: WorldRun,
  event: Extract<Event, { on: 'state' }>,
  history: NodeHistory,
): Diagnosed | undefined => {
  const { node, state } = event;
  const held = clockOf(run, history.delivered);
  const authors = [...new Set([...Object.keys(held), ...Object.keys(state.clock)])];
  const over = judgeClaim(run, event, state.clock, history, `the version vector of ${node} is`);
  if (over) return over;
  const under = authors.find((author) => (state.clock[author] ?? 0) < (held[author] ?? 0));
  if (under !== undefined) {
    return {
      diagnosis: 'clock-behind',
      headline: `${node} stores more entries of ${under} than its version vector counts`,
      saw: `the version vector of ${node} is ${clockText(state.clock)}`,
      expected: clockText(held),
      because: 'peers send the entries that a version vector leaves out again and again',
    };
  }
  const undelivered = [...history.given.keys()].some((entry) => !history.delivered.has(entry));
  if (state.waiting > 0 && !undelivered) {
    return {
      diagnosis: 'waits-for-ever',
      headline: `${node} keeps an entry waiting, although it lacks nothing`,
      saw: `${state.waiting} waiting at ${node}, which has delivered all that it was sent`,
      expected: '0',
      because: 'an entry leaves `waiting` when it enters the log',
    };
  }
  const unnoticed = state.held.flatMap((entry) => whyUnnoticed(run, event, entry, history) ?? []);
  if (unnoticed[0]) return unnoticed[0];
  const delivered = [...history.delivered].sort();
  if (state.held.join(' ') === delivered.join(' ') && state.count === delivered.length)
    return undefined;
  return {
    diagnosis: 'held-is-not-delivered',
    headline: `The log of ${node} has other entries than ${node} has delivered`,
    saw: `${state.count} in the log: ${listText(state.held)}`,
    expected: `${delivered.length}: ${listText(delivered)}`,
    because: 'an entry enters the log, is stored and is delivered in the same call',
  };
};

/** Finds an entry that waits although it lacks nothing. A node reports only how many wait, so counts are compared. */
export const judgeWaiting = (
  run: WorldRun,
  event: Event,
  history: NodeHistory,
): Diagnosed | undefined => {
  if (event.on !== 'state') return undefined;
  const came = [...history.given.keys()].filter(
    (entry) => entry in run.written && !history.delivered.has(entry),
  );
  const ready = came.filter((entry) => {
    const { bad, links } = run.written[entry]!;
    return !bad && links.every((link) => history.delivered.has(link));
  });
  const { node, state } = event;
  if (ready.length === 0 || state.waiting <= came.length - ready.length) return undefined;
  const entry = ready[0]!;
  return {
    diagnosis: 'left-waiting',
    headline: `${node} keeps ${entry} waiting, although no parent is missing`,
    saw: `${state.waiting} waiting; the parents of ${entry}: ${listText(run.written[entry]!.links)}, stored by ${node}`,
    expected: `${entry} enters together with the last entry that it was waiting for`,
    because: 'an entry waits as long as one of its parents is missing, and no longer',
  };
};
