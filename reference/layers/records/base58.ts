/**
 * Encodes and decodes Base58 with Bitcoin's alphabet, as in did:key. It omits 0, O, I and l, which are easy to confuse.
 */

const ALPHABET = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

/** Encodes bytes. Each leading zero byte becomes a leading `1`. The time grows with the square of the length. */
export const encodeBase58 = (bytes: Iterable<number>): string => {
  const digits = convert({ numerals: [...bytes], from: 256, to: 58 });
  return digits.map((digit) => ALPHABET.charAt(digit)).join('');
};

/** Decodes a text. Returns undefined if a character is not in the alphabet. Different texts give different bytes. */
export const decodeBase58 = (text: string): Uint8Array | undefined => {
  const digits = Array.from(text, (character) => ALPHABET.indexOf(character));
  if (digits.includes(-1)) return undefined;
  return Uint8Array.from(convert({ numerals: digits, from: 58, to: 256 }));
};

interface Conversion {
  /** The digits of the number, the most significant first. */
  readonly numerals: readonly number[];
  readonly from: number;
  readonly to: number;
}

/** Converts a number from one base to another by long multiplication. Each leading zero stays a leading zero. */
const convert = ({ numerals, from, to }: Conversion): number[] => {
  const result: number[] = []; // The least significant digit comes first.
  for (const numeral of numerals) {
    let carry = numeral;
    for (let place = 0; place < result.length; place++) {
      carry += (result[place] ?? 0) * from;
      result[place] = carry % to;
      carry = Math.floor(carry / to);
    }
    for (; carry > 0; carry = Math.floor(carry / to)) result.push(carry % to);
  }
  const significant = numerals.findIndex((numeral) => numeral !== 0);
  const zeros = significant === -1 ? numerals.length : significant;
  return [...Array<number>(zeros).fill(0), ...result.reverse()];
};
