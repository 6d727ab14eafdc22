/**
 * Writes and parses tokens. A token is a short string that identifies a failing input: `07.4-42-3a0-9f3c1b-k7`.
 *
 * Its five fields are the check's id, the seed, the input's index with the choice at each shrinking step, a prefix of
 * the code's hash, and a two-character checksum that detects typing errors. A token therefore needs neither a file nor
 * a server, and identifies the same input for any code.
 */
import { createHash } from 'node:crypto';
import { Fault } from '#contracts/faults.ts';

export interface Token {
  /** The id of the check: `07.4`. */
  readonly check: string;
  readonly seed: string;
  /**
   * The index of the input, followed by the index chosen at each shrinking step. A check with `kept` or `written`
   * stores its serialized answer or input here.
   */
  readonly choices: readonly number[];
  /** The first six digits of the hash of the code that failed. */
  readonly code: string;
  /**
   * Whether the lab is an elective. Its token has an extra last letter, as a teacher's lab may use the same check id.
   */
  readonly isElective?: boolean;
}

const CHARACTERS_MAX = 64;
/** The maximum length of a token that holds an input written by the learner. */
export const WRITTEN_CHARACTERS_MAX = 160;
const CODE_DIGITS = 6;
const CHECK = /^\d\d\.\d{1,2}$/;
/** Matches the seeds that can be part of a token. */
const SEED = /^[0-9A-Za-z_]{1,16}$/;
/** A base-32 alphabet without the letters that are easy to confuse. */
const LETTERS = '0123456789abcdefghjkmnpqrstvwxyz';

/** Encodes a number with variable length. Each character holds four bits, and its fifth bit means that more follow. */
const writeNumber = (value: number): string => {
  const low = LETTERS[(value % 16) + (value < 16 ? 0 : 16)]!;
  return value < 16 ? low : low + writeNumber(Math.floor(value / 16) - 1);
};

const readNumbers = (text: string): readonly number[] | undefined => {
  const numbers: number[] = [];
  let value = 0;
  let weight = 1;
  for (const letter of text) {
    const digit = LETTERS.indexOf(letter);
    if (digit < 0) return undefined;
    value += (digit % 16) * weight + (digit < 16 ? 0 : weight * 16);
    weight *= 16;
    if (digit >= 16) continue;
    numbers.push(value);
    value = 0;
    weight = 1;
  }
  return weight === 1 && numbers.length > 0 ? numbers : undefined;
};

const sumOf = (text: string, isElective: boolean): string => {
  const mark = isElective ? 'e' : '';
  const [first, second] = createHash('sha256').update(`${text}${mark}`).digest();
  return LETTERS[first! % 32]! + LETTERS[second! % 32]! + mark;
};

const usage = (message: string) => new Fault('usage', message);

/** Throws Fault `usage` if the seed cannot be part of a token. */
export const checkSeed = (seed: string): void => {
  if (SEED.test(seed)) return;
  throw usage(`a seed is 1 to 16 letters, digits or _: ${JSON.stringify(seed)} is not`);
};

/** Serializes a token. Returns undefined if the text would be longer than `charactersMax`. */
export const writeToken = (
  { check, seed, choices, code, isElective = false }: Token,
  charactersMax = CHARACTERS_MAX,
): string | undefined => {
  const parts = [check, seed, choices.map(writeNumber).join(''), code.slice(0, CODE_DIGITS)];
  const text = parts.join('-');
  const token = `${text}-${sumOf(text, isElective)}`;
  return token.length > charactersMax ? undefined : token;
};

/** Parses a token. Throws Fault `usage`, with the reason, if the token is invalid. */
export const readToken = (token: string): Token => {
  const refuse = (why: string) =>
    usage(`${JSON.stringify(token.slice(0, 80))} is not a replay token: ${why}`);
  if (token.length > WRITTEN_CHARACTERS_MAX) {
    throw refuse(`it is longer than ${WRITTEN_CHARACTERS_MAX} characters`);
  }
  const pieces = token.split('-');
  if (pieces.length !== 5)
    throw refuse('copy it from the failure; it looks like 07.4-42-3a0-9f3c1b-k7');
  const [check, seed, choices, code, sum] = pieces as [string, string, string, string, string];
  const isElective = sum.length > 2;
  if (sum !== sumOf(pieces.slice(0, -1).join('-'), isElective)) {
    throw refuse('a letter is wrong or missing');
  }
  const numbers = readNumbers(choices);
  const isWhole = CHECK.test(check) && SEED.test(seed) && /^[0-9a-f]{6}$/.test(code);
  if (!isWhole || !numbers) throw refuse('one of its parts is invalid');
  return { check, seed, choices: numbers, code, ...(isElective && { isElective }) };
};
