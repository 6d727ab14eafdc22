/** The price of a rule, and the harder goal: a careful rule meets it, and none of the three plain ones does. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-09-merge-quarantine/checkpoint.ts';
import {
  priceOf,
  REFERENCE_PRICE,
  referenceNode,
} from '#labs/lab-09-merge-quarantine/checks/price.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as smallestId from '#solutions/lab-09-merge-quarantine/forks.ts';
import * as accidents from '#solutions/lab-09-merge-quarantine/wheats/by-hints-2/forks.ts';
import * as all from '#solutions/lab-09-merge-quarantine/wheats/every-rival/forks.ts';
import * as none from '#solutions/lab-09-merge-quarantine/wheats/no-rival/forks.ts';

it('shows the price that the reference has', () => {
  expect(REFERENCE_PRICE).toEqual(priceOf(referenceNode));
});

it.each([
  ['the smallest id counts', smallestId, false],
  ['none counts', none, false],
  ['all count', all, false],
  ['one of two counts, and none of more', accidents, true],
])('judges the goal if %s', (_, forks, isMet) => {
  const check = checkpoint.checks.find(({ id }) => id === '09.4')!;
  const random = createRandom('goal');
  const inputs = check.inputs({ random, own: random }).slice(-1);
  const observations = inputs.map((input) => check.observe({ forks: { ...forks } }, input));
  expect(check.goal!(observations, inputs).isMet).toBe(isMet);
});
