/** Small filters: 4 to 8 bits for each id. The size is found by doubling, and the data is filled through a set. */
import { places, type Filter, type Shape } from '#given/lab-08-pull-protocol';

export const shape = (count: number): Shape => {
  let bits = 64;
  while (bits < 4 * count && bits < 65_536) bits *= 2;
  // The best number of hashes is found by trying.
  const wrong = (hashes: number) => (1 - Math.exp((-hashes * count) / bits)) ** hashes;
  let hashes = 1;
  while (hashes < 16 && wrong(hashes + 1) < wrong(hashes)) hashes += 1;
  return { bits, hashes };
};

export function fill(ids: readonly string[], salt: string): Filter {
  const empty = { salt, ...shape(ids.length) };
  const ones = new Set(ids.flatMap((id) => places(empty, id)));
  const data = Uint8Array.from({ length: empty.bits / 8 }, (_, byte) => {
    let value = 0;
    for (let bit = 0; bit < 8; bit++) if (ones.has(8 * byte + bit)) value += 2 ** bit;
    return value;
  });
  return { ...empty, data };
}

export function has(filter: Filter, id: string): boolean {
  for (const place of places(filter, id)) {
    const byte = filter.data[Math.floor(place / 8)]!;
    if (Math.floor(byte / 2 ** (place % 8)) % 2 === 0) return false;
  }
  return true;
}
