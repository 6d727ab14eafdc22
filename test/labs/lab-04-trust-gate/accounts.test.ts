/** The account of a peer is sure where the laws are, and open where correct limiters differ. */
import { expect, it } from 'vitest';
import { createAccount } from '#labs/lab-04-trust-gate/checks/accounts.ts';

const WORDS = new Map([
  [true, 'heard'],
  [false, 'refused'],
  [undefined, 'open'],
]);

/** The expected answers to messages at these times. A message for which both are right is heard. */
const expected = (times: readonly number[], isOld = false): string => {
  const account = createAccount('Isolated', isOld);
  const answers = times.map((now) => {
    const answer = account.expects(now);
    account.note(answer ?? true);
    return WORDS.get(answer);
  });
  return answers.join(' ');
};

it('expects a burst, and then one message in 100 ms', () => {
  expect(expected([0, 0, 0, 50, 101, 150, 202])).toBe(
    'heard heard refused refused heard refused heard',
  );
});

it('expects one burst after a pause', () => {
  expect(expected([0, 0, 9_000, 9_000, 9_000])).toBe('heard heard heard heard refused');
});

it('leaves open what the last digit of a fraction decides', () => {
  expect(expected([0, 0, 100])).toBe('heard heard open');
});

it('leaves open how much is left after the clock was set back, and expects the rate again', () => {
  expect(expected([5_000, 5_000, 1_000, 1_000, 1_000, 1_101])).toBe(
    'heard heard open open refused heard',
  );
});

it('knows nothing of a peer that has sent something before', () => {
  expect(expected([0, 0, 0, 101], true)).toBe('open open refused heard');
});
