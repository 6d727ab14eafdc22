/**
 * Tests that no verdict in lab 06 (signed record) depends on earlier calls. Each input is judged twice, and a forgery
 * once more after the genuine input that it imitates.
 */
import { TOP, type Finding } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';

/** The results of up to four calls on one copy of the code, in this order. */
export interface Repeated {
  readonly first: string;
  readonly second?: string;
  /** The result for the genuine input, if the first input is a forgery. */
  readonly genuine?: string;
  /** The result for the first input, after the genuine one. */
  readonly last?: string;
}

/** The name of the call with which each input begins. */
export const FIRST_CALL = 'call 1';

export const repeat = <Input>(
  ask: (input: Input) => string,
  input: Input,
  genuine?: Input,
): Repeated => ({
  first: named(FIRST_CALL, () => ask(input)),
  second: named('call 2', () => ask(input)),
  ...(genuine && {
    genuine: named('call 3', () => ask(genuine)),
    last: named('call 4', () => ask(input)),
  }),
});

interface Terms {
  readonly symbol: string;
  readonly diagnosis: string;
  /** The first input, in words. */
  readonly story: string;
  /** The result that the genuine input must get. */
  readonly accepted: string;
}

/** Returns a finding if a later call is wrong. The caller must have checked that the first call was right. */
export const judgeRepeated = (
  { first, second = first, genuine, last = first }: Repeated,
  { symbol, diagnosis, story, accepted }: Terms,
): Finding | undefined => {
  const calls = [
    { saw: second, expected: first, words: 'the same again' },
    { saw: genuine ?? accepted, expected: accepted, words: 'what ann really signed' },
    { saw: last, expected: first, words: 'the same as call 1' },
  ];
  const wrong = calls.findIndex(({ saw, expected }) => saw !== expected);
  if (wrong === -1) return undefined;
  const { saw, expected } = calls[wrong]!;
  const later = calls.slice(0, wrong + 1).map(({ words }, index) => `call ${index + 2}: ${words}`);
  const call = `call ${wrong + 2}`;
  return {
    diagnosis,
    headline: `The result of ${symbol} depends on earlier calls`,
    input: [`${FIRST_CALL}: ${story}`, ...later].join('; '),
    saw: `${saw} from ${call}`,
    expected,
    because:
      'genuine and forged copies come in any order, and each is judged by its own arguments; a cache needs all of them in its key',
    call,
    place: { file: 'record.ts', symbol: TOP },
  };
};
