/** What `watch` asks of a grader: one check before all others, an early end, and the same inputs again. */
import { afterAll, describe, expect, it } from 'vitest';
import { createGrader, grade, stop } from '#labs/harness/grading/grade.ts';
import type { CheckResult } from '#labs/harness/grading/result.ts';
import { checkOf, lab, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

afterAll(stop);

const WRONG = { 'sum.ts': 'export const add = (a: number, b: number) => Math.min(99, a + b);' };

/** The result, and the checks in the order in which they were reported. */
const gradeFirst = async (folder: string, check: string) => {
  const heard: CheckResult[] = [];
  const hear = (result: CheckResult): void => void heard.push(result);
  const target = { ...targetOf(folder), children: 1 };
  const first = { check, onResult: hear };
  return { heard, result: await grade({ ...target, ...TERMS, first, onCheck: hear }) };
};

describe('the first check', () => {
  it('is reported before all others, and changes no result', async () => {
    const folder = makeFolder(WRONG);
    const { heard, result } = await gradeFirst(folder, '01.1');
    expect(result).toEqual(await grade({ ...targetOf(folder), ...TERMS }));
    expect(heard.map(({ id }) => id)).toEqual(['01.1', '01.3', '01.2', '01.1']);
    expect(heard[0]).toEqual(checkOf(result, '01.1'));
  });
});

it('begins no check after its signal, and gives no result', async () => {
  const saved = new AbortController();
  const heard: string[] = [];
  const onCheck = ({ id }: CheckResult): void => {
    heard.push(id);
    saved.abort('saved again');
  };
  const target = { ...targetOf(makeFolder()), children: 1 };
  const grading = grade({ ...target, ...TERMS, signal: saved.signal, onCheck });
  await expect(grading).rejects.toBe('saved again');
  expect(heard).toEqual(['01.3']);
});

it('a grader that stays draws inputs again only for other seeds', async () => {
  const checkpoint = await lab.checkpoint();
  const sums = checkpoint.checks[0]!;
  let draws = 0;
  const inputs: typeof sums.inputs = (draw) => {
    draws++;
    return sums.inputs(draw);
  };
  const counting = { ...checkpoint, checks: [{ ...sums, inputs }] };
  const target = targetOf(makeFolder(WRONG));
  const grader = createGrader({ ...target, lab: { ...lab, checkpoint: async () => counting } });
  try {
    expect(await grader.grade(TERMS)).toEqual(await grader.grade(TERMS));
    expect(draws).toBe(1);
    await grader.grade({ ...TERMS, seed: '43' });
    await grader.grade({ seed: '43', ownSeed: 'yours' });
    expect(draws).toBe(3);
  } finally {
    await grader.close();
  }
});
