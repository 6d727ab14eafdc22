/**
 * Random numbers for `explore`, the simulator for any protocol: Tommy Ettinger's generator Mulberry32. A replay names
 * only the seed of `host.random`, so the sequence of a seed must never change.
 */

/** Each call gives the next number, at least 0 and below 1. */
export type Chance = () => number;

export const chanceOf = (seed: number): Chance => {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
};

/** Combines several values into one seed, with the hash function FNV-1a. */
export const seedOf = (...parts: readonly (string | number)[]): number => {
  const text = parts.join(' ');
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
};

export const pickFrom = <Item>(chance: Chance, list: readonly Item[]): Item => {
  if (list.length === 0) throw new RangeError('There is nothing to pick from an empty list.');
  return list[Math.floor(chance() * list.length)]!;
};
