/** The list of newer built-ins, against the Node.js that runs the test. */
import { expect, it } from 'vitest';
import { missingBuiltIns } from '#labs/harness/grading/child/built-ins.ts';

it('misses only built-ins of a later Node.js', () => {
  const version = Number.parseInt(process.versions.node);
  const missing = missingBuiltIns();
  expect(missing.filter(({ since }) => since <= version)).toEqual([]);
  expect(missing.some(({ member }) => member === 'union')).toBe(version < 22);
});
