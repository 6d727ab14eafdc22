/** The goal of 12.7 tells a committee that was chosen from one that is merely allowed. */
import { expect, it } from 'vitest';
import { committeeCheck } from '#labs/lab-12-swarm-consensus/checks/committee.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as solution from '#solutions/lab-12-swarm-consensus/quorum.ts';
import * as lazy from '#solutions/lab-12-swarm-consensus/wheats/honest-alone/quorum.ts';

const random = createRandom('goal');
const inputs = committeeCheck.inputs({ random, own: random });

const goalOf = (quorum: object) => {
  const sizes = inputs.map((input) => committeeCheck.observe({ quorum: { ...quorum } }, input));
  return committeeCheck.goal!(sizes, inputs);
};

it('is met by the smallest safe committee', () => {
  expect(goalOf(solution).isMet).toBe(true);
});

it('stays open for 500 members, and shows both sizes', () => {
  expect(goalOf(lazy)).toEqual({
    isMet: false,
    text: expect.stringMatching(/yours has 500 and the smallest \d\d$/),
  });
});
