/**
 * Finds the entries that arrived at a node in a simulated run of lab 07 (gossip sync), and diagnoses why the node does
 * not store one of them.
 */
import type { Diagnosed } from './diagnosis.ts';
import { nonceText } from './trace.ts';
import { sendOf, type Entry, type Event, type WorldRun } from './run.ts';

export type Why = Pick<Diagnosed, 'diagnosis' | 'because'> | undefined;
type SendEvent = Extract<Event, { on: 'say' }>;

/** An entry comes to a node: written there, or in a message. */
interface Arrival {
  /** The arrival's index among the events. */
  readonly index: number;
  /** Everything that came together. */
  readonly entries: readonly Entry[];
  readonly send?: SendEvent;
  /** What the node logged about it: `record_duplicate`. */
  readonly notes: readonly string[];
}

/** What a node logs between an event and its next input. */
const notesAfter = ({ events }: WorldRun, node: string, index: number): readonly string[] => {
  const notes: string[] = [];
  for (const event of events.slice(index + 1)) {
    if (event.on === 'hear' || event.on === 'timer' || event.on === 'step') break;
    if (event.on === 'note' && event.node === node) notes.push(event.what);
  }
  return notes;
};

export const arrivalsAt = (run: WorldRun, node: string): readonly Arrival[] =>
  run.events.flatMap((event, index): readonly Arrival[] => {
    if (!('node' in event) || event.node !== node) return [];
    if (event.on === 'write') {
      return [{ index, entries: [event.entry], notes: notesAfter(run, node, index) }];
    }
    if (event.on !== 'hear') return [];
    const send = sendOf(run.events, event);
    if (send.said.entries.length === 0) return [];
    return [{ index, send, entries: send.said.entries, notes: notesAfter(run, node, index) }];
  });

/** Whether an entry was written at a node, or arrived there whole. */
export const hasCome = (run: WorldRun, node: string, entry: Entry): boolean =>
  arrivalsAt(run, node).some(({ entries }) => entries.includes(entry));

/** Why the answer to a pull, which alone brought an entry, changed nothing. */
const whyNotPulled = ({ events }: WorldRun, node: string, { index, send, notes }: Arrival): Why => {
  const { node: peer, said } = send!;
  const asked = events.flatMap((event) => {
    const isPull = event.on === 'say' && event.node === node && event.said.type === 'pull-request';
    return isPull && event.to === peer ? [event.said.nonce] : [];
  });
  if (!asked.includes(said.nonce)) {
    return {
      diagnosis: 'answers-no-question',
      because: `${node} pulled with the nonce ${nonceText(asked.at(-1))}, and ${peer} answered with ${nonceText(said.nonce)}`,
    };
  }
  const isLaterPiece = events.some((event, at) => {
    if (at >= index || event.on !== 'hear' || event.node !== node) return false;
    const earlier = sendOf(events, event).said;
    return earlier.nonce === said.nonce && earlier.done === false;
  });
  if (isLaterPiece) {
    return {
      diagnosis: 'drops-later-pieces',
      because: `the pull-response came in pieces with one nonce, and ${node} did not take all of them`,
    };
  }
  if (notes.includes('response_unsolicited')) {
    return {
      diagnosis: 'forgets-its-question',
      because: `${node} had pulled it, and counted the answer as response_unsolicited`,
    };
  }
  return {
    diagnosis: 'answer-not-taken',
    because: `the answer to its own pull brought it, and ${node} did not store it`,
  };
};

/** Why a node does not hold what it wrote, or was sent. */
export const whyNotOnArrival = (run: WorldRun, node: string, entry: Entry): Why => {
  const arrivals = arrivalsAt(run, node);
  const last = arrivals.findLast(({ entries }) => entries.includes(entry));
  if (!last) return undefined;
  const { held = [], waiting = 0 } = run.end[node] ?? {};
  const came = new Set(arrivals.flatMap(({ entries }) => entries));
  // If the number of waiting entries equals the number that arrived and are not stored, this entry is waiting too.
  if (waiting > 0 && waiting === [...came].filter((each) => !held.includes(each)).length) {
    return {
      diagnosis: 'left-waiting',
      because: `it did arrive and still waits, although none of its parents is missing any more`,
    };
  }
  const { send, entries, notes } = last;
  const refusals = notes.filter((note) => note.startsWith('record_'));
  if (refusals.length >= entries.length) {
    return {
      diagnosis: 'refuses-what-is-genuine',
      because: `${send ? `${send.node} sent it` : `${node} wrote it`}, and ${node} refused it as ${refusals[0]}`,
    };
  }
  if (refusals.length > 0) {
    return {
      diagnosis: 'one-refusal-spoils-all',
      because: `it came together with an entry that ${node} refused, and was lost with it`,
    };
  }
  const ways = arrivals.filter((each) => each.entries.includes(entry)).map((each) => each.send);
  if (ways.every((way) => way?.said.type === 'pull-response')) return whyNotPulled(run, node, last);
  return {
    diagnosis: 'dropped-on-arrival',
    because: send
      ? `it did arrive, and was neither stored nor kept waiting`
      : `${node} wrote it, and neither stored it nor kept it waiting`,
  };
};
