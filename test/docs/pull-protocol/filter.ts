/**
 * The filter of the pull protocol, written from its page in the manual and from nothing else.
 */
export interface Filter {
  readonly salt: string;
  readonly bits: number;
  readonly hashes: number;
  readonly count: number;
  readonly data: string;
}

export const bytesOf = (text: string): Buffer => Buffer.from(text, 'base64url');

const rotate = (word: number, by: number): number => (word << by) | (word >>> (32 - by));

/** `first` and `second` of a salted hash, of the first 16 bytes of 64 hex digits. */
export const saltedHash = (salt: string, hex: string): readonly [first: number, second: number] => {
  const key = bytesOf(salt);
  const [k0, k1] = [key.readInt32LE(0), key.readInt32LE(4)];
  const input = Buffer.from(hex, 'hex');
  const words = [0, 4, 8, 12].map((place) => input.readInt32LE(place));
  let [v0, v1, v2, v3] = [k0, k1 ^ 0xee, k0 ^ 0x6c796765, k1 ^ 0x74656462];
  const rounds = (count: number): void => {
    for (let round = 0; round < count; round++) {
      v0 = (v0 + v1) | 0;
      v1 = rotate(v1, 5) ^ v0;
      v0 = rotate(v0, 16);
      v2 = (v2 + v3) | 0;
      v3 = rotate(v3, 8) ^ v2;
      v0 = (v0 + v3) | 0;
      v3 = rotate(v3, 7) ^ v0;
      v2 = (v2 + v1) | 0;
      v1 = rotate(v1, 13) ^ v2;
      v2 = rotate(v2, 16);
    }
  };
  for (const word of [...words, 0x10000000]) {
    v3 ^= word;
    rounds(2);
    v0 ^= word;
  }
  v2 ^= 0xee;
  rounds(4);
  const first = (v1 ^ v3) >>> 0;
  v1 ^= 0xdd;
  rounds(4);
  return [first, (v1 ^ v3) >>> 0];
};

export const placesOf = (
  { salt, bits, hashes }: Omit<Filter, 'data' | 'count'>,
  id: string,
): number[] => {
  const [first, second] = saltedHash(salt, id);
  const step = ((second | 1) >>> 0) % bits;
  return Array.from({ length: hashes }, (_, index) => ((first % bits) + index * step) % bits);
};

const clamp = (value: number, least: number, most: number): number =>
  Math.min(most, Math.max(least, value));

/** A filter of the same size as that of the reference. */
export const filterOf = (ids: readonly string[], salt: string): Filter => {
  const count = ids.length;
  let bits = 64;
  while (bits < 8 * count && bits < 65_536) bits *= 2;
  const hashes = count === 0 ? 16 : clamp(Math.round((bits / count) * Math.LN2), 1, 16);
  const data = Array.from({ length: bits / 8 }, () => 0);
  for (const place of ids.flatMap((id) => placesOf({ salt, bits, hashes }, id))) {
    data[Math.floor(place / 8)]! |= 2 ** (place % 8);
  }
  return { salt, bits, hashes, count, data: Buffer.from(data).toString('base64url') };
};

export const isSet = (data: Uint8Array, place: number): boolean =>
  Math.floor(data[Math.floor(place / 8)]! / 2 ** (place % 8)) % 2 === 1;

/** Whether a filter must be refused. */
export const isRefused = ({ bits, hashes, count, data }: Filter): boolean => {
  const isPower = bits >= 64 && bits <= 65_536 && Number.isInteger(Math.log2(bits));
  const bytes = bytesOf(data);
  if (!isPower || !(hashes >= 1 && hashes <= 16) || bytes.length !== bits / 8) return true;
  const set = Array.from({ length: bits }, (_, place) => place).filter((p) => isSet(bytes, p));
  if (set.length === bits) return true;
  const likely = (-bits / hashes) * Math.log(1 - set.length / bits);
  return likely > 2 * count + 4 || count > 2 * likely + 4;
};
