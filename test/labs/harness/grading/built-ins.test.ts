/** The list of newer built-ins, against the Node.js that runs the test. */
import { expect, it } from 'vitest';
import { missingBuiltIns } from '#labs/harness/grading/child/built-ins.ts';

it('misses no built-in, so a learner may use all of them', () => {
  expect(missingBuiltIns()).toEqual([]);
});
