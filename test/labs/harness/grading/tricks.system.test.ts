/**
 * Programs that do not do their work, in the sandbox that this computer offers: no points, and one line that says why.
 */
import { expect, it } from 'vitest';
import { findSandbox } from '#labs/harness/grading/node/sandbox.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { checkOf, makeFolder, targetOf, TERMS } from './fixture/lab.ts';
import { TRICKS } from './fixture/tricks.ts';

const sandbox = await findSandbox();

it.each(TRICKS)('a program that $what', async ({ sum, reason }) => {
  const folder = makeFolder({ 'sum.ts': sum });
  const result = await grade({ ...targetOf(folder), ...TERMS, sandbox });
  const check = checkOf(result, '01.1');
  const line = check.reason ?? check.finding?.headline;
  expect(check).toMatchObject({ verdict: 'fail', points: 0 });
  expect(line).toMatch(reason);
  expect(line).toMatch(/^.{10,200}$/);
  // A file that cannot be loaded takes the points of the others with it.
  expect(result.points).toBe(result.problem ? 0 : 8);
});
