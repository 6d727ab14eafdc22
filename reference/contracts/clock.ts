/**
 * Version vectors: how many records of each author a node has seen. Names in the code call them vector clocks (Lamport
 * 1978, Fidge and Mattern 1988).
 *
 * A component of a clock counts the records of one author. A missing component means 0. A clock never contains a
 * component of 0, so equal clocks have the same representation.
 */
import type { Did } from './identifiers.ts';

/** The number of records of each author. No count is 0. In your own program, `Name` may be any type of key. */
export type VectorClock<Name = Did> = ReadonlyMap<Name, number>;

/**
 * The result of comparing two clocks.
 *
 * - `before`: the left clock is older.
 * - `after`: the left clock is newer.
 * - `equal`: the clocks are the same.
 * - `concurrent`: each clock has events that the other clock lacks.
 */
export type ClockOrder = 'before' | 'after' | 'equal' | 'concurrent';

/** Operations on vector clocks. No function changes its arguments. */
export interface VectorClocks {
  compare(left: VectorClock, right: VectorClock): ClockOrder;
  /** The component-wise maximum. */
  merge(left: VectorClock, right: VectorClock): VectorClock;
  /**
   * The clock of a record: the merge of the clocks of its parents (`links`), with `clock[author] = sequence`. Only
   * records that are held with all their ancestors have a clock.
   */
  ofRecord(author: Did, sequence: number, links: readonly VectorClock[]): VectorClock;
}
