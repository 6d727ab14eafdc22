/** A check passes only if its law was tried. */
import { expect, it } from 'vitest';
import { queueChecks } from '#labs/lab-03-mailbox/checks/queue.ts';
import { createRandom } from '#reference/sim/random.ts';

const create = () => ({ post: () => 'full', done() {}, close() {}, next: () => [] });

it.each(queueChecks)('$id fails a mailbox that refuses every message', (check) => {
  const random = createRandom('1');
  const [story] = check.inputs({ random, own: random });
  expect(check.judge(story, check.observe({ mailbox: { create } }, story))).toBeDefined();
});
