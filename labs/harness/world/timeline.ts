/**
 * The timeline of a simulated world: virtual time, and the list of events with their times.
 *
 * A world runs several nodes in one process. This folder has what the worlds of gossip (lab 07) and of Raft (lab 15)
 * have in common.
 */
import type { Fate } from '#reference/picture/recording.ts';

/** The most characters that are kept of what the nodes print in one run. */
const CHARACTERS_MAX = 100_000;

/** The code of a node printed something. */
export interface Print {
  readonly on: 'print';
  readonly node: string;
  readonly text: string;
}

export type Timed<Happening> = { readonly atMs: number } & Happening;

export interface Timeline<Happening> {
  /** Virtual time since the beginning; only the loop of the world sets it. */
  nowMs: number;
  readonly events: readonly Timed<Happening | Print>[];
  /** Records an event at the current time, and returns its index. */
  note(happening: Happening | Print): number;
  /** Records the fate of a message that waited. `of` is the index of its `say` event. */
  decide(of: number, fate: Fate): void;
  /** Records what the code of a node prints, up to `CHARACTERS_MAX`. Returns the line that is shown for it. */
  print(node: string, text: string): string;
}

export const printText = ({ node, text }: Omit<Print, 'on'>): string => `${node} prints: ${text}`;

export const createTimeline = <Happening extends object>(): Timeline<Happening> => {
  const events: Timed<Happening | Print>[] = [];
  let characters = 0;
  const timeline: Timeline<Happening> = {
    nowMs: 0,
    events,
    note: (happening) => events.push({ atMs: timeline.nowMs, ...happening }) - 1,
    decide(of, fate) {
      const decided = { ...events[of]!, fate };
      events[of] = decided;
    },
    print(node, text) {
      const wasRoom = characters <= CHARACTERS_MAX;
      characters += text.length;
      const kept =
        characters <= CHARACTERS_MAX ? text : '(what is printed from here on is not kept)';
      if (wasRoom) timeline.note({ on: 'print', node, text: kept });
      return printText({ node, text });
    },
  };
  return timeline;
};
