/** `fill` makes no filter smaller than that for 32 ids, so its size is not always the one that `shape` gives. */
import { places, type Filter, type Shape } from '#given/lab-08-pull-protocol';

export const shape = (count: number): Shape => {
  let bits = 64;
  while (bits < 8 * count && bits < 65_536) bits *= 2;
  return { bits, hashes: Math.min(16, Math.ceil((Math.LN2 * bits) / count)) };
};

export const fill = (ids: readonly string[], salt: string): Filter => {
  const size = shape(Math.max(32, ids.length));
  const filter = { ...size, salt, data: new Uint8Array(size.bits / 8) };
  for (const id of ids) {
    for (const place of places(filter, id)) filter.data[place >> 3]! |= 1 << (place & 7);
  }
  return filter;
};

export const has = (filter: Filter, id: string): boolean =>
  places(filter, id).every((place) => (filter.data[place >> 3]! >> (place & 7)) & 1);
