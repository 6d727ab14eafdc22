/** Bit sets of agents for the swarm's engines, with 32 bits in a word: a million agents take 125 KB. */

/** An empty set with room for this many bits. */
export const bitsFor = (places: number): Int32Array => new Int32Array(Math.ceil(places / 32));

export const bitOf = (bits: Int32Array, at: number): number => (bits[at >>> 5]! >>> at) & 1;

export const setBit = (bits: Int32Array, at: number): void => {
  bits[at >>> 5]! |= 1 << at;
};

export const flipBit = (bits: Int32Array, at: number): void => {
  bits[at >>> 5]! ^= 1 << at;
};

/** A mask of the bits from `first` up to, but not including, `last`. They must all be in one word. */
export const bitsBetween = (first: number, last: number): number => (-1 << first) & (-1 >>> -last);

export const lowestBit = (word: number): number => 31 - Math.clz32(word & -word);
