/**
 * An example of your own tests. In a terminal, `npm run lab 04 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { RATES } from '#given/lab-04-trust-gate';
import { classOf, createLimiter, mayEnter } from './trust.ts';

test('a score of 0.5 opens a topic for partners', () => {
  const trust = classOf(0.5);
  expect(trust).toBe('Partner');
  expect(
    mayEnter(
      { access: 'TrustGated', minTrust: 'Partner' },
      'ann',
      trust,
    ),
  ).toBe(true);
});

test('a peer gets its burst, and more after a pause', () => {
  const admits = createLimiter(64); // memory for 64 peers
  // The test is the clock: the first argument is the time
  // in milliseconds.
  for (let sent = 0; sent < RATES.Known.burst; sent++) {
    expect(admits(0, 'ann', 'Known')).toBe(true);
  }
  expect(admits(0, 'ann', 'Known')).toBe(false);
  expect(admits(1_000, 'ann', 'Known')).toBe(true);
});
