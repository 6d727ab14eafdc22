/** `versus` compares what is settled. Which conflicting entries count is the learner's decision, and no difference. */
import { expect, it } from 'vitest';
import type { Limits } from '#given/lab-09-merge-quarantine';
import { checkpoint } from '#labs/lab-09-merge-quarantine/checkpoint.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createInbox } from '#solutions/lab-09-merge-quarantine/inbox.ts';
import { merge } from '#solutions/lab-09-merge-quarantine/merge.ts';
import * as noRival from '#solutions/lab-09-merge-quarantine/wheats/no-rival/forks.ts';

const { versus, reference } = checkpoint;
const random = createRandom('alike');
const inputs = versus!.inputs({ random, own: random });
const pointsBy = (create: unknown) => {
  const parts = { forks: { ...noRival }, merge: { merge }, inbox: { createInbox: create } };
  return inputs.map((input) => versus!.observe(parts, input).points);
};
const expected = inputs.map((input) => versus!.observe(reference, input).points);

it('shows no difference if another conflicting entry counts', () => {
  expect(pointsBy(createInbox)).toEqual(expected);
});

it('shows an inbox that forgets everything at a restart', () => {
  const forgetful = (limits: Limits) => createInbox(limits);
  expect(pointsBy(forgetful)).not.toEqual(expected);
});
