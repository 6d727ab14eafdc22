/**
 * The timeline of a world: virtual time, and what happened at which moment.
 *
 * A world runs several nodes in one process. This folder has what the worlds of gossip and of Raft have in common.
 */
import type { Fate } from '#reference/picture/recording.ts';

/** Kept of what the nodes of one run print. */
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
  /** Notes what happens now. Returns its place among the events. */
  note(happening: Happening | Print): number;
  /** Notes what has become of a message that waited; `of` is the place of its `say`. */
  decide(of: number, fate: Fate): void;
  /** Notes what the code of a node prints, until it is too much. Returns the line that people read of it. */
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
