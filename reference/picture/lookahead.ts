/**
 * Looks ahead in a recorded run to find out which of the entries that arrive at a node wait there, and which are
 * dropped. A recording has only the number of waiting entries. But an entry that is delivered later without being sent
 * again must have waited.
 */
import type { Entry, Event, Said } from './recording.ts';

export interface Lookahead {
  /**
   * The number of waiting entries that the node reports at the end of the step. It is undefined if that has not
   * changed.
   */
  readonly waits: number | undefined;
  /** The entries of the message that the node delivers later, without their being sent again. */
  readonly enters: ReadonlySet<Entry>;
  /** The entries that the node delivers before it reports that number. They are not among those that wait. */
  readonly entered: ReadonlySet<Entry>;
}

/** The message that the event with the index `of` sends, or undefined if it sends none. */
export const saidIn = (events: readonly Event[], of: number): Said | undefined => {
  const event = events[of];
  return event?.on === 'say' ? event.said : undefined;
};

/** Computes a `Lookahead` for every arrival of entries, by the index of its event. */
export const lookAhead = (events: readonly Event[]): ReadonlyMap<number, Lookahead> => {
  const lookaheads = new Map<number, Lookahead>();
  const waits = new Map<string, number>();
  const entered = new Map<string, Set<Entry>>();
  /** The pairs of node and entry whose next event is the delivery of the entry. */
  const entering = new Set<string>();
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at]!;
    if (event.on === 'step') {
      waits.clear();
      entered.clear();
    }
    if (event.on === 'state') {
      waits.set(event.node, event.state.waiting);
      entered.delete(event.node);
    }
    if (event.on === 'deliver') {
      entering.add(`${event.node} ${event.entry}`);
      entered.getOrInsertComputed(event.node, () => new Set()).add(event.entry);
    }
    if (event.on !== 'hear') continue;
    const { node } = event;
    const entries = saidIn(events, event.of)?.entries ?? [];
    if (entries.length === 0) continue;
    const enters = new Set(entries.filter((entry) => entering.delete(`${node} ${entry}`)));
    lookaheads.set(at, { waits: waits.get(node), enters, entered: entered.get(node) ?? new Set() });
  }
  return lookaheads;
};
