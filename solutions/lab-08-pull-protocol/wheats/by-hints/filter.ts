/** Follows the third hints word for word. */
import { places, type Filter, type Shape } from '#given/lab-08-pull-protocol';

// Between 4 and 16 bits for each id are a good choice for every size of a log.
const BITS_PER_ID = 10;

export function shape(count: number): Shape {
  // Choose the bits for each id, multiply by count, and take the next power of two from 64 to 65 536. Then round 0.69
  // * bits / count, and keep the result within 1 to 16.
  let bits = 64;
  while (bits < BITS_PER_ID * count && bits < 65_536) bits *= 2;
  return { bits, hashes: Math.min(16, Math.max(1, Math.round((0.69 * bits) / count))) };
}

export function fill(ids: readonly string[], salt: string): Filter {
  const { bits, hashes } = shape(ids.length);
  // Put the salt that fill gets into the filter, and compute all positions with this filter.
  const filter = { salt, bits, hashes, data: new Uint8Array(bits / 8) };
  // Position p is in byte p >> 3, and its value there is 1 << (p & 7). fill begins with bits / 8 new bytes, and sets
  // this bit for each position of each id; has is true if all of them are set.
  for (const id of ids) for (const p of places(filter, id)) filter.data[p >> 3]! |= 1 << (p & 7);
  return filter;
}

export function has(filter: Filter, id: string): boolean {
  return places(filter, id).every((p) => (filter.data[p >> 3]! & (1 << (p & 7))) !== 0);
}
