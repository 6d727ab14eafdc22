/** Encodes and decodes the base32 of RFC 4648, in lower case and without padding. Invitations use it. */

const DIGITS = 'abcdefghijklmnopqrstuvwxyz234567';

/** The same bits in groups of another size. Zeros fill the last group. */
const regroup = (groups: Iterable<number>, fromBits: number, toBits: number): number[] => {
  const result: number[] = [];
  let [rest, restBits] = [0, 0];
  for (const group of groups) {
    rest = (rest << fromBits) | group;
    restBits += fromBits;
    while (restBits >= toBits) {
      restBits -= toBits;
      result.push(rest >> restBits);
      rest &= (1 << restBits) - 1;
    }
  }
  if (restBits > 0) result.push(rest << (toBits - restBits));
  return result;
};

export const toBase32 = (bytes: Uint8Array): string =>
  regroup(bytes, 8, 5)
    .map((value) => DIGITS[value])
    .join('');

/** Decodes a text. Returns undefined if `toBase32` cannot produce that text. */
export const fromBase32 = (text: string): Buffer | undefined => {
  const values = Array.from(text, (digit) => DIGITS.indexOf(digit));
  const bytes = Buffer.from(regroup(values, 5, 8)).subarray(0, Math.floor((text.length * 5) / 8));
  return toBase32(bytes) === text ? bytes : undefined;
};
