/** What a law finds, before it is put beside the schedule and the trace. */
import type { Finding, Place } from '#checkpoint';

/** A finding that `placedBy` has yet to give its place. */
export interface Unplaced extends Finding {
  /** For a fault that several functions can have: a key of `Places` that is tried before the diagnosis. */
  readonly placeKey?: string;
}

export type Diagnosed = Omit<Unplaced, 'input' | 'trace'>;

/** Each lab says where in the learner's files a diagnosis leads; one that is not here leads to the place of the check. */
export type Places = { readonly [diagnosis: string]: Place };
