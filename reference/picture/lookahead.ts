/**
 * What becomes of entries that arrive and do not enter at once. A recording says how many entries wait at a
 * node, not which: what is dropped never enters without being sent once more.
 */
import type { Entry, Event, Said } from './recording.ts';

export interface Lookahead {
  /** How many entries the node says wait, at the end of the step; undefined: as many as before. */
  readonly waits: number | undefined;
  /** Entries of the message that enter later, without being sent once more. */
  readonly enters: ReadonlySet<Entry>;
  /** Entries that enter the node before it says so: they are not among those that wait. */
  readonly entered: ReadonlySet<Entry>;
}

/** What was said in the event `of`; undefined if there is no message. */
export const saidIn = (events: readonly Event[], of: number): Said | undefined => {
  const event = events[of];
  return event?.on === 'say' ? event.said : undefined;
};

/** For every arrival of entries, by its place among the events. */
export const lookAhead = (events: readonly Event[]): ReadonlyMap<number, Lookahead> => {
  const lookaheads = new Map<number, Lookahead>();
  const waits = new Map<string, number>();
  const entered = new Map<string, Set<Entry>>();
  /** Pairs of node and entry of which the next that happens is that it enters. */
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
      entered.set(event.node, (entered.get(event.node) ?? new Set()).add(event.entry));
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
