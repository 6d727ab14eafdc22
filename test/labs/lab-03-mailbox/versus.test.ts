/** `versus` compares answers, not the order in which they are given at one moment. */
import { expect, it } from 'vitest';
import type { CreateQueue } from '#given/lab-03-mailbox';
import { checkpoint } from '#labs/lab-03-mailbox/checkpoint.ts';
import { createRandom } from '#reference/sim/random.ts';
import { create as solution } from '#solutions/lab-03-mailbox/mailbox.ts';

/** The same decisions, the last one first. */
const backwards: CreateQueue = (placesMax, patienceMs) => {
  const queue = solution(placesMax, patienceMs);
  return { ...queue, next: (now) => queue.next(now).toReversed() };
};

it('shows no difference if the answers of one moment come in another order', () => {
  const { versus, reference } = checkpoint;
  const random = createRandom('answers');
  for (const input of versus!.inputs({ random, own: random })) {
    const shown = (create: CreateQueue) =>
      versus!
        .observe({ mailbox: { create } }, input)
        .points.map(({ at, shows }) => ({ at, shows }));
    expect(shown(backwards)).toEqual(shown(reference['mailbox']!['create'] as CreateQueue));
  }
});
