/**
 * Finds the messages of a recorded run that are still in transit (`Letter`), for the `play` page: those that wait for
 * the learner's decision, and those that are delayed.
 */
import type { Event, Fate, Recording, Said } from '#reference/picture/recording.ts';

export interface Letter {
  /** The index of the `say` event in which the message was sent. */
  readonly event: number;
  readonly from: string;
  readonly to: string;
  readonly said: Said;
  readonly fate: Extract<Fate, 'waits' | 'comes late'>;
  /**
   * Its position, from 1, among the waiting messages with the same sender and receiver. A step uses this number. A
   * delayed message has 0.
   */
  readonly place: number;
}

/**
 * Returns the event index of the message that arrives or is lost in this event. A late copy does not count, because it
 * leaves the original message where it is.
 */
export const settledBy = (event: Event): number | undefined =>
  event.on === 'miss' || (event.on === 'hear' && !event.isCopy) ? event.of : undefined;

/** Returns the messages in transit, in the order in which they were sent. */
export const lettersOf = ({ events }: Pick<Recording, 'events'>): readonly Letter[] => {
  const over = new Set(events.map(settledBy));
  const places = new Map<string, number>();
  return events.flatMap((event, index): Letter[] => {
    if (event.on !== 'say' || over.has(index)) return [];
    const { node: from, to, said, fate } = event;
    if (fate === 'comes late') return [{ event: index, from, to, said, fate, place: 0 }];
    if (fate !== 'waits') return [];
    const way = `${from} ${to}`;
    const place = (places.get(way) ?? 0) + 1;
    places.set(way, place);
    return [{ event: index, from, to, said, fate, place }];
  });
};

export type Decision = 'pass' | 'lose' | 'twice' | 'late';

/** The step that decides about a message that waits. */
export const stepFor = (decision: Decision, { from, to, place }: Letter): string =>
  `${decision} ${from} ${to}${place === 1 ? '' : ` ${place}`}`;
