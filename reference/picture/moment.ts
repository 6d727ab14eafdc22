/**
 * The types of moments. A moment is one point of a recorded run at which a reader can stop, such as the arrival of a
 * message, with the state of all nodes after it.
 */
import type { NodeState } from './holding.ts';
import type { Entry, Recording } from './recording.ts';

export type MomentKind =
  /** A step of the schedule: something is done to the nodes or the network from outside. */
  | 'step'
  /** An entry is written. The step that asked for it belongs to the same moment. */
  | 'write'
  | 'say'
  | 'hear'
  /** A message is lost, some time after it was sent. */
  | 'miss'
  /** A node changes, and no message has caused it. */
  | 'change'
  /** The code of a node printed something, sent a malformed message or returned an invalid result. */
  | 'code'
  /** Nothing happens for some time. */
  | 'pause'
  /** Any number of digests with nothing new, or of repeated heartbeats. */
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
  /** The index of the first event that belongs to the moment. A pause has the index of the event after it. */
  readonly event: number;
  /** How many steps of the schedule have begun. */
  readonly steps: number;
  /** The node at which it happens. Steps, pauses and the end have none. */
  readonly node: string | undefined;
  readonly landed: readonly Landed[];
  /** Every node after it, in the order of the names. */
  readonly nodes: readonly NodeState[];
}

export interface Moments {
  readonly recording: Recording;
  /** There is at least one moment: the end. */
  readonly moments: readonly Moment[];
  /** The index of the first moment that is wrong, or undefined if nothing is wrong. */
  readonly bad?: number;
}

/** The index of the moment to which an event belongs. */
export const momentAt = (moments: readonly Moment[], event: number): number => {
  let [low, high] = [0, moments.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (moments[middle]!.event <= event) low = middle;
    else high = middle - 1;
  }
  return low;
};
