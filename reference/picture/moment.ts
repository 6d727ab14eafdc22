/** One moment of a run. */
import type { NodeState } from './holding.ts';
import type { Entry, Recording } from './recording.ts';

export type MomentKind =
  /** Something done from outside. */
  | 'step'
  /** An entry is written; one moment with the step that asked for it. */
  | 'write'
  | 'say'
  | 'hear'
  /** A message is lost, some time after it was sent. */
  | 'miss'
  /** A node changes, and no message has caused it. */
  | 'change'
  /** The code of a node printed something, or returned what nobody can use. */
  | 'code'
  /** Nothing happens for some time. */
  | 'pause'
  /** Digests without news, or repeated heartbeats: any number of them. */
  | 'quiet'
  | 'end';

/** An entry that reached a node at a moment, and what became of it there. */
export interface Landed {
  readonly entry: Entry;
  readonly as: 'held' | 'waiting' | 'dropped';
}

export interface Moment {
  readonly kind: MomentKind;
  /** One sentence, or two short ones. */
  readonly words: string;
  readonly atMs: number;
  /** The place of the first event that belongs to it; a pause has that of the event after it. */
  readonly event: number;
  /** How many steps of the schedule have begun. */
  readonly steps: number;
  /** Where it happens: steps, pauses and the end happen nowhere. */
  readonly node: string | undefined;
  readonly landed: readonly Landed[];
  /** Every node after it, in the order of the names. */
  readonly nodes: readonly NodeState[];
}

export interface Moments {
  readonly recording: Recording;
  /** At least one: the end. */
  readonly moments: readonly Moment[];
  /** The place of the first moment that is wrong; undefined: nothing is. */
  readonly bad?: number;
}

/** The place of the moment to which an event belongs. */
export const momentAt = (moments: readonly Moment[], event: number): number => {
  let [low, high] = [0, moments.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (moments[middle]!.event <= event) low = middle;
    else high = middle - 1;
  }
  return low;
};
