/** The grader turns the stack traces of a failing run into source lines, and names a line only if the run shows it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { resultSchema } from '#labs/harness/class/result-schema.ts';
import { grade, replay, stop } from '#labs/harness/grading/grade.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { explainCheck } from '#labs/harness/verdict/check.ts';

const lab = findLab('16')!;
const text = readFileSync(join(solutionOf(lab), 'register.ts'), 'utf8');
const storeLine = text.slice(0, text.indexOf('host.store(version);')).split('\n').length;

afterAll(stop);

it('shows source lines without stack traces, and the step that fits a run without a crash', async () => {
  const edits = [
    { file: 'register.ts', find: '2 * replies.size <= replicas.length', replace: 'false' },
  ];
  const target = { lab, folder: solutionOf(lab), subject: 'solution', edits, ownSeed: '1' };
  const result = await grade({ ...target, seed: '1', checks: ['16.5'] });
  const [check] = result.checks;
  const replayed = await replay(check.token, target);
  for (const lines of [check.finding.trace, replayed.events])
    expect(lines.find((line) => line.text.includes(' stores {value')).sources[0]).toEqual({
      file: 'register.ts',
      line: storeLine,
    });
  expect(JSON.stringify([result, replayed])).not.toMatch(/stack|parts-under-test/i);
  expect(check.where).toMatchObject({ line: expect.any(Number), isLineUnknown: true });
  expect(explainCheck(check, lab).step.number).toBe(2);
  expect(resultSchema.parse(result)).toEqual(result);
});
