/**
 * The states that the checks of lab 10 (snapshots) save, and helpers that shorten and print them. A state is a string,
 * such as a list of a node's topics.
 */
import { AWKWARD_STRINGS } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';

const TOPICS = ['garden', 'tools', 'bicycles', 'piano', 'firewood', 'bread'];

/** Draws a state with `count` topics. Their random numbers make two equal states unlikely. */
export const drawState = (random: Random, count: number): string => {
  const topics = Array.from(
    { length: count },
    () => `${random.pick(TOPICS)}:${random.integer(1_000)}`,
  );
  return `topics ${topics.join(' ')}`;
};

/** The form of every state in a real node: two lines of JSON, in ASCII. */
export const NODE_STATE = '{"magic":"a/b","length":3}\n{"topics":["garden:Plan-2_b"]}';

/** One state with all the characters at which careless code splits, trims or stops. */
export const AWKWARD_STATE = `\uFEFF 12 ${AWKWARD_STRINGS.join(' ')}\u2028\u2029\uFFFD$&\0\r\n`;

/** States that no node saves. A careless `load` mistakes them for a missing state, or for a part of its own format. */
export const UNUSUAL_STATES: readonly string[] = [
  '',
  'null',
  'undefined',
  '0',
  '\0',
  '\n',
  'ann\n',
  '{}',
  '"a"',
  '1 a',
  '1\na',
  AWKWARD_STATE,
];

/** A long state is given by its length. It repeats a pattern of a prime length, so that a shifted part differs. */
export type State = string | { readonly length: number; readonly pattern?: string };

export const textOf = (state: State): string =>
  typeof state === 'string'
    ? state
    : ''.padEnd(state.length, state.pattern ?? 'ann:5,ben:123').replace(/[\uD800-\uDBFF]$/, '.');

/** Shorter strings of the same kind. */
export const shorter = (state: State): readonly State[] => {
  if (typeof state !== 'string') {
    return [1, 3, 6].map((shift) => ({ ...state, length: state.length - (state.length >> shift) }));
  }
  const characters = Array.from(state);
  const half = characters.length >> 1;
  return half === 0
    ? []
    : [characters.slice(0, half), characters.slice(half)].map((part) => part.join(''));
};

const CODES = /[^ -~]/g;

/** The string with codes such as `\\u00fc` for what not every terminal can show. */
export const inAscii = (text: string): string =>
  text.replace(CODES, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Quotes a string in ASCII, and shortens it to fit on one line. */
export const shown = (text: string): string => {
  const whole = inAscii(JSON.stringify(text));
  return whole.length > 70 ? `${whole.slice(0, 40)}... (${text.length} characters)` : whole;
};

/** The beginning of a state, short enough for the single line of a remark. */
export const brief = (state: State): string => {
  const whole = shown(textOf(state));
  return whole.length > 22 ? `${whole.slice(0, 19).replace(/\\\w{0,4}$/, '')}...` : whole;
};
