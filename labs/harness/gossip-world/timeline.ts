/** The timeline of a world: virtual time, and what happened at which moment. */
import { createPrints } from './prints.ts';
import type { Event, Fate, WorldHappening } from './run.ts';

export interface Timeline {
  /** Virtual time since the beginning; only the loop of the world sets it. */
  nowMs: number;
  readonly events: readonly Event[];
  /** Notes what happens now. Returns its place among the events. */
  note(happening: WorldHappening): number;
  /** Notes what has become of a message that waited; `of` is the place of its `say`. */
  decide(of: number, fate: Fate): void;
  /** Notes what the code of a node prints, until it is too much. Returns the line that people read of it. */
  print(node: string, text: string): string;
}

export const createTimeline = (): Timeline => {
  const events: Event[] = [];
  const notePrint = createPrints(events);
  const timeline: Timeline = {
    nowMs: 0,
    events,
    note: (happening) => events.push({ atMs: timeline.nowMs, ...happening }) - 1,
    decide(of, fate) {
      const event = events[of];
      if (event?.on === 'say') events[of] = { ...event, fate };
    },
    print: (node, text) => notePrint({ atMs: timeline.nowMs, on: 'print', node, text }),
  };
  return timeline;
};
