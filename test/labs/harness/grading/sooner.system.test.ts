/** A learner who waits gets a failure sooner, with the points and the shown failure of a full grading. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { withDrawnFailureShrunk } from '#labs/harness/commands/watch/drawn-failure.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { gradeOn } from '#labs/harness/grading/grader.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';
import { verdictOf } from '#labs/harness/verdict/verdict.ts';
import { cleanUp, launch, temporary } from '#test/support/command.ts';
import { VARIANT } from '#test/support/variants.ts';
import { checkpoint } from './fixture/loops.ts';
import { checkOf, lab as sums, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

afterAll(stop);
afterAll(cleanUp);

/** Grades in real children, and lists each timeout and each reported loop in their order. */
const gradeCounting = async (request) => {
  const events = [];
  const startChild = (options) => {
    const child = nodeHost.startChild(options);
    const next = async (limit) => {
      const message = await child.next(limit);
      if (message.how === 'time') events.push('timeout');
      return message;
    };
    return { ...child, next };
  };
  const onLoop = (loop) => void events.push(loop);
  const result = await gradeOn({ ...nodeHost, startChild }, { ...request, onLoop });
  return { result, events, timeouts: events.filter((event) => event === 'timeout').length };
};

const withAdd = (body: string) => ({
  ...targetOf(
    makeFolder({
      'sum.ts': `import { todo } from '#checkpoint';\nexport const add = (n, m) => { ${body} };`,
    }),
  ),
  ...TERMS,
  lab: { ...sums, checkpoint: () => Promise.resolve(checkpoint) },
  checkpoint: 'test/labs/harness/grading/fixture/loops.ts',
  children: 1,
});

const gradeBothWays = async (request, more) => [
  await gradeCounting(request),
  await gradeCounting({ ...request, ...more }),
];

describe('a grading that shows one failure', () => {
  const gradeBriefly = async (body: string, more = {}) =>
    (await gradeBothWays({ ...withAdd(body), ...more }, { showsOneFailure: true })).map(
      ({ result }) => result,
    );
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

describe('an endless loop', () => {
  it('is reported after its first timeout, and later checks do not wait for it', async () => {
    const request = withAdd('while (n < 100); return n + m;');
    const [mark, live] = await gradeBothWays(request, { withProgress: true });
    expect(live.result).toEqual(mark.result);
    expect(mark.events).toEqual(Array(5).fill('timeout'));
    const where = { file: 'sum.ts', line: 2, symbol: 'add' };
    const loop = { reason: 'was still running after 1 s', where };
    expect(live.events).toEqual(['timeout', loop, 'timeout', 'timeout']);
  });

  it('earns no points for a check that reaches a todo', async () => {
    const request = withAdd("if (n === 2) todo('01.2'); while (n < 100); return n + m;");
    const { result } = await gradeCounting({ ...request, withProgress: true });
    expect(result.checks.map(({ verdict }) => verdict)).toEqual([
      'fail',
      'unfinished',
      'pass',
      'pass',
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
  const LOOP = { ...MERGED, replace: `while (left.size >= 0); ${MERGED.find}` };

  it('takes at most 8 timeouts for a loop in merge', VARIANT, async () => {
    const request = { ...TERMS, lab, subject: 'mine', folder: solvedWith([LOOP]) };
    const { result, timeouts } = await gradeCounting({ ...request, withProgress: true });
    expect([result.points, checkOf(result, '07.1').verdict]).toEqual([85, 'fail']);
    expect(timeouts).toBeLessThanOrEqual(8);
  });

  it('prints the loop before the verdict', async () => {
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
    expect(out).toMatch(/^merge.* still running[^]*clock\.ts:\d+ +merge\nlab 07[^]*\n07\.1 FAIL/);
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
