/** A learner who waits gets a failure sooner, with the points and the shown failure of a full grading. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { withDrawnFailureShrunk } from '#labs/harness/commands/watch/drawn-failure.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';
import { verdictOf } from '#labs/harness/verdict/verdict.ts';
import { cleanUp, launch, temporary } from '#test/support/command.ts';
import { checkpoint } from './fixture/stand-in.ts';
import { checkOf, lab as sums, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

afterAll(stop);
afterAll(cleanUp);

const withAdd = (body: string) => ({
  ...targetOf(
    makeFolder({
      'sum.ts': `export const add = (n, m) => { ${body} };`,
    }),
  ),
  ...TERMS,
  lab: { ...sums, checkpoint: () => Promise.resolve(checkpoint) },
  checkpoint: 'test/labs/harness/grading/fixture/stand-in.ts',
  children: 1,
});

describe('a grading that shows one failure', () => {
  const gradeBriefly = async (body: string, more = {}) => {
    const request = { ...withAdd(body), ...more };
    return [await grade(request), await grade({ ...request, showsOneFailure: true })];
  };
  const headlinesOf = ({ checks }) => checks.map(({ finding }) => finding?.headline);

  it.each([1, 2])('shrinks only that one, with %i children', async (children) => {
    const more = { children, checks: ['01.3', '01.4'] };
    const [full, brief] = await gradeBriefly('return n <= 1 ? n + 1 : 0;', more);
    expect(headlinesOf(full)).toEqual(['2', '2']);
    expect(headlinesOf(brief)).toEqual(['2', '4']);
    expect(brief.checks[0]).toEqual(full.checks[0]);
  });

  it('also shrinks a failure whose console output is shown, and the check that comes first', async () => {
    const [full, brief] = await gradeBriefly('console.log(n); return 0;');
    expect(brief).toEqual(full);
    const first = { check: '01.3', onResult() {} };
    expect(headlinesOf((await gradeBriefly('return 0;', { first }))[1])).toEqual([
      '0',
      '2',
      '0',
      '4',
    ]);
  });
});

describe('lab 07', () => {
  const lab = findLab('07');
  const solvedWith = (edits) => {
    const folder = temporary();
    for (const file of lab.files) cpSync(join(solutionOf(lab), file), join(folder, file));
    for (const { file, find, replace } of edits) {
      const text = readFileSync(join(folder, file), 'utf8');
      writeFileSync(
        join(folder, file),
        text.replace(find, () => replace),
      );
    }
    return folder;
  };
  const MERGED = { file: 'clock.ts', find: 'const merged = new Map(left);' };

  it('names the line of an endless loop, and charges for it once', async () => {
    const replace = `while (right.size === 0); ${MERGED.find}`;
    const words = [
      'reference/start/start.mjs',
      'labs/cli.ts',
      '07',
      'of',
      solvedWith([{ ...MERGED, replace }]),
    ];
    const { code, out } = await launch(process.execPath, words).ended;
    expect(code).toBe(1);
    expect(out).toMatch(
      / 96 of 100[^]*\n07\.1 FAIL +clock\.ts:(\d+) is a loop[^]*clock\.ts:\1 +merge/,
    );
  });

  it('draws the smallest run in watch, also of a failure that is not shown', async () => {
    const mutant = (await mutantsOf(lab)).find(({ name }) => name === 'pull-not-taken');
    const slip = { ...MERGED, replace: `if (right.size === 0) return new Map(); ${MERGED.find}` };
    const folder = solvedWith([...mutant.edits, slip]);
    const request = { ...TERMS, lab, subject: 'mine', folder, checks: ['07.1', '07.9'] };
    const verdict = verdictOf(await grade({ ...request, showsOneFailure: true }), lab);
    const { token } = checkOf(await grade(request), '07.9');
    expect(checkOf(verdict, '07.9').token).not.toBe(token);
    const grading = { ...TERMS, lab, subject: { name: 'mine', folder } };
    expect(checkOf(await withDrawnFailureShrunk(grading, verdict), '07.9').token).toBe(token);
  });
});
