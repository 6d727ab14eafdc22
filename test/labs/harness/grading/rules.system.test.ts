/** Which rules of a failed check hold, whatever the code does with the inputs of the others. */
import { afterAll, expect, it } from 'vitest';
import type { Rule } from '#labs/checkpoint.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { checkpoint } from './fixture/checkpoint.ts';
import { lab, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

afterAll(stop);

const finding = { diagnosis: 'negative', headline: '', saw: '', expected: '', because: '' };

const rules: readonly Rule<{ left: number }, { total: number }>[] = [
  { name: 'zero', isTriedBy: ({ left }) => left === 0 },
  { name: 'large', isTriedBy: ({ left }) => left > 1 },
  { name: 'never tried', isTriedBy: ({ left }) => left < 0 },
  {
    name: 'sign',
    isTriedBy: () => true,
    judge: (_, { total }) => (total < 0 ? finding : undefined),
  },
];

const checks = checkpoint.checks.with(0, { ...checkpoint.checks[0]!, rules });

const gradeSum = (statement: string, withProgress = true) => {
  const sum = `export const add = (a: number, b: number) => { ${statement}; return a + b; };`;
  return grade({
    ...targetOf(makeFolder({ 'sum.ts': sum })),
    ...TERMS,
    lab: { ...lab, checkpoint: async () => ({ ...checkpoint, checks }) },
    withProgress,
  });
};

it.each([
  ['if (a === 0) return 7', { zero: false, large: true, sign: true }],
  ['if (a > 1) return -1', { zero: true, large: false, sign: false }],
  ['if (a === 0) throw new Error("zero")', { zero: undefined, large: true, sign: undefined }],
])('%s', async (statement, expected) => {
  const result = await gradeSum(statement);
  const { rules: found, ...rest } = result.checks[0]!;
  expect(found).toEqual(Object.entries(expected).map(([name, holds]) => ({ name, holds })));
  expect(await gradeSum(statement, false)).toEqual({
    ...result,
    checks: result.checks.with(0, rest),
  });
});

it.each([
  ['correct code', '', 'pass'],
  ['a failure that belongs to no rule', 'if (a === 1) return 7', 'fail'],
  ['an exception in every run', 'throw new Error("always")', 'fail'],
  ['an endless loop', 'while (a > 1)', 'fail'],
  ['an endless loop after the first failure', 'if (a === 0) return 7; while (a > 1)', 'fail'],
])('names no rules for %s', async (_, statement, verdict) => {
  const { checks: graded } = await gradeSum(statement);
  expect(graded.map((check) => check.verdict)).toEqual([verdict, 'pass', 'pass']);
  expect(graded[0]).not.toHaveProperty('rules');
});
