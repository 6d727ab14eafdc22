/** Whatever code does with the input of a probe, it gets a remark and keeps its points. */
import { afterAll, expect, it } from 'vitest';
import { resultSchema } from '#labs/harness/class/result-schema.ts';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { exitCodeOf } from '#labs/harness/grading/result.ts';
import { context as ofLab07 } from '../commands/results.ts';
import { gradeFiles, lab } from './fixture/lab.ts';

afterAll(stop);

const context = { ...ofLab07, lab };

const ifNegative = (statement: string) => ({
  'sum.ts': `export const add = (a: number, b: number) => { if (a < 0) ${statement}; return a + b; };`,
});

it.each(['return 0', 'throw new Error("negative")', 'for (;;)'])('%s', async (statement) => {
  const result = await gradeFiles(ifNegative(statement));
  expect([exitCodeOf(result), result.points]).toEqual([0, 12]);
  expect(result.remarks).toMatchObject([
    {
      check: '01.1',
      name: 'negative',
      input: expect.stringContaining('-1'),
      where: { file: 'sum.ts' },
    },
  ]);
  expect(resultSchema.parse(result)).toEqual(result);
  expect(feedback(result, context).join('\n')).toContain(
    'PASS  3 checks\n     remark    01.1 add fails for -1 and 3\n',
  );
});

it('gives none to correct code, and none beside the failure of its check', async () => {
  expect((await gradeFiles({})).remarks).toEqual([]);
  expect((await gradeFiles({ 'sum.ts': 'export const add = () => 0;' })).remarks).toEqual([]);
});

it('shows it in the long verdict while another check fails, and in full for its check alone', async () => {
  const files = { ...ifNegative('return 0'), 'answers.ts': 'export const total = 3;' };
  const all = feedback(await gradeFiles(files), { ...context, all: true }).join('\n');
  expect(all).toMatch(/remark {4}01\.1 .*\n.*details: npm run lab 01\.1\n\n01\.3 FAIL/);
  const alone = feedback(await gradeFiles(files, { checks: ['01.1'] }), context).join('\n');
  expect(alone).toMatch(/remark .*\n +input +-1 3\n +saw +0\n +expected +2\n/);
});
