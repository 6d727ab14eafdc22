/**
 * `murmuration-kit/clocks`: vector clocks. They show which of two versions is newer, or that the two are concurrent.
 *
 * A clock is a `Map` from names to counts. A count is a whole number that only grows, and a missing name counts as 0.
 * These functions never change their arguments, and never throw.
 */
import { compare, merge } from '#reference/layers/gossip/vector-clock.ts';

export type { ClockOrder } from '#contracts/clock.ts';
export { compare, merge };

/**
 * The number of events that a participant has seen, by the name of their author. `Object.fromEntries(clock)` converts a
 * clock to JSON, and `new Map(Object.entries(json))` converts it back.
 */
export type VectorClock<Name = string> = ReadonlyMap<Name, number>;

/** The clock after one more event of `name`. Start with `new Map()`. */
export const increment = <Name>(clock: VectorClock<Name>, name: Name): VectorClock<Name> =>
  new Map(clock).set(name, (clock.get(name) ?? 0) + 1);
