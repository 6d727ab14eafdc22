/** The goal of 07.5 tells a push to a few listeners from a push to all of them. */
import { expect, it } from 'vitest';
import { gossipChecks } from '#labs/lab-07-gossip-sync/checks/gossip.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as solution from '#solutions/lab-07-gossip-sync/gossip.ts';
import * as slow from '#solutions/lab-07-gossip-sync/wheats/slow/gossip.ts';

const check = gossipChecks.find(({ id }) => id === '07.5')!;

it.each([
  ['the solution', true, solution],
  ['a node that pushes to every listener', false, slow],
])('is met by %s: %s', (_, isMet, gossip) => {
  const random = createRandom('goal');
  const input = check.inputs({ random, own: random }).at(-1);
  const run = check.observe({ gossip: { ...gossip } }, input);
  expect(check.judge(input, run)).toBeUndefined();
  expect(check.goal!([run], [input]).isMet).toBe(isMet);
});
