/**
 * The types of a finding in lab 07 (gossip sync) before it gets its schedule, its trace and its place in the learner's
 * code.
 */
import type { Finding, Place } from '#checkpoint';

/** A finding to which `placedBy` has not yet added the place in the learner's code. */
export interface Unplaced extends Finding {
  /** A key of `Places` that is tried before the diagnosis. It is for a fault that several functions can have. */
  readonly placeKey?: string;
}

export type Diagnosed = Omit<Unplaced, 'input' | 'trace'>;

/**
 * The place in the learner's files for each diagnosis of a lab. A diagnosis that is not listed gets the place of the
 * check.
 */
export type Places = { readonly [diagnosis: string]: Place };
