/** Sets of agents as bits, 32 in a word: a million agents take 125 KB. */

/** A bit for each of so many places. */
export const bitsFor = (places: number): Int32Array => new Int32Array(Math.ceil(places / 32));

export const bitOf = (bits: Int32Array, at: number): number => (bits[at >>> 5]! >>> at) & 1;

export const setBit = (bits: Int32Array, at: number): void => {
  bits[at >>> 5]! |= 1 << at;
};

export const flipBit = (bits: Int32Array, at: number): void => {
  bits[at >>> 5]! ^= 1 << at;
};

/** The bits of the places from `first` to before `last`, which are of one word. */
export const bitsBetween = (first: number, last: number): number => (-1 << first) & (-1 >>> -last);

export const lowestBit = (word: number): number => 31 - Math.clz32(word & -word);
