/** The rule for slips: stand-ins with programs of lab 13, and causes with a checkpoint of their own. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { resultSchema } from '#labs/harness/class/result-schema.ts';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import { grade, replay, stop } from '#labs/harness/grading/grade.ts';
import { illustrate } from '#labs/harness/grading/illustration.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { inputOf } from '#labs/harness/grading/replay.ts';
import { readToken } from '#labs/harness/grading/token.ts';
import { withLoaded } from '#labs/harness/grading/with-loaded.ts';
import { survey } from '#labs/harness/graft/survey.ts';
import { context } from '../commands/results.ts';
import { checkpoint } from './fixture/causes.ts';
import { checkOf, lab as sums, makeFolder, TERMS } from './fixture/lab.ts';

afterAll(stop);

describe('stand-ins', () => {
  const lab = findLab('13')!;
  const SOLUTION = readFileSync(`solutions/${lab.name}/overlay.ts`, 'utf8');
  const REST = SOLUTION.slice(SOLUTION.indexOf('export const ambassadors'));
  const ROUNDS_DOWN = `Array.from({ length: Math.floor(list.length / size) },
    (_, at) => list.slice(at * size, (at + 1) * size))`;
  const SLIP = `export const groups = (list, size) => ${ROUNDS_DOWN};`;
  const STAND_INS = [{ file: 'overlay.ts', symbol: 'groups', fails: '13.1' }];

  const termsOf = (overlay: string, more = {}) => ({
    ...TERMS,
    lab,
    subject: 'mine',
    folder: makeFolder({ 'overlay.ts': overlay, ...more }),
    checks: ['13.3'],
  });

  it.each([
    ['a declaration', `export function groups(list, size) { return ${ROUNDS_DOWN}; }`, {}],
    [
      'a renamed export of another file',
      "import { stücke as groups } from './cut.ts'; export { groups };",
      { 'cut.ts': SLIP.replace('groups', 'stücke') },
    ],
    ['a file that the answers import', SLIP, { 'answers.ts': "export * from './overlay.ts';" }],
  ])('replace %s, also in a check that is graded alone', async (_, groups, more) => {
    const { checks } = await grade(termsOf(groups + REST, more));
    expect(checks).toMatchObject([{ verdict: 'pass', points: 16, standIns: STAND_INS }]);
  });

  it('are named by the pass, in the long verdict and in a stored result', async () => {
    const result = await grade({ ...termsOf(SLIP + REST), checks: ['13.1', '13.3'] });
    const words = "with the reference's groups in overlay.ts, because yours fails 13.1";
    expect(checkOf(result, '13.3').proved).toContain(words);
    const text = feedback(result, { ...context, lab, all: true }).join(' ');
    expect(text.replaceAll(/ +/g, ' ')).toContain(`note 13.3 passes ${words}`);
    expect(resultSchema.parse(result)).toEqual(result);
  });

  it.each([
    ['a constant function', `export const groups = () => [[0]];${REST}`],
    [
      'a function whose caller needs more than its contract',
      `${SLIP} groups.again = groups; ${REST.replace('groups(everybody', 'groups.again(everybody')}`,
    ],
  ])('do not help %s, which sees its own failure', async (_, overlay) => {
    const [check] = (await grade(termsOf(overlay))).checks;
    expect(check!.finding).toBeDefined();
    expect(check).not.toHaveProperty('standIns');
  });

  it('leave a second mistake to fail, and its replay and picture have them too', async () => {
    const wrong = REST.replace('groups(everybody, size)', 'groups(everybody, 100)');
    const terms = termsOf(SLIP + wrong);
    const { token, finding, standIns } = (await grade(terms)).checks[0]!;
    expect([finding!.diagnosis, standIns]).toEqual(['lowest-group-too-large', STAND_INS]);
    expect(await replay(token!, terms)).toMatchObject({ finding, standIns });

    const check = (await lab.checkpoint()).checks[2]!;
    const scene = { check, ...inputOf(diskFiles, check, readToken(token!), terms) };
    const picture = (await lab.pictures!()).checks['13.3']!;
    const drawn = await withLoaded(nodeHost, terms, (loaded) =>
      illustrate(loaded, scene, picture, String),
    );
    expect(drawn).toMatchObject({ value: { finding, standIns } });

    const repaired = await replay(token!, termsOf(SOLUTION));
    expect([repaired.verdict, repaired.standIns]).toEqual(['pass', undefined]);
  });
});

describe('causes', () => {
  const wrongIf = (condition: string) => ({
    ...TERMS,
    lab: { ...sums, checkpoint: () => Promise.resolve(checkpoint) },
    checkpoint: 'test/labs/harness/grading/fixture/causes.ts',
    subject: 'mine',
    folder: makeFolder({ 'sum.ts': `export const add = (n, m) => (${condition} ? 0.5 : n + m);` }),
  });

  it('leave out an input, and the pass says so; but no check passes on nothing', async () => {
    const result = await grade(wrongIf('n < 0'));
    expect(checkOf(result, '01.2')).toMatchObject({
      verdict: 'pass',
      leftOut: { inputs: 1, reportedBy: ['01.1'] },
      proved: '2 of 3 inputs; with 1 failing input left out, whose cause is reported by 01.1',
    });
    expect(checkOf(result, '01.3').verdict).toBe('fail');
    expect(resultSchema.parse(result)).toEqual(result);
  });

  it.each([
    ['the other check passes', 'n === -21', '-21'],
    ['the other check fails in another way', 'n === -21 || n === 1', '-21'],
    ['the control fails too', 'n < 0 || n === 21', '-21'],
    [
      'a later input shows a second mistake, which does not shrink to the first',
      'n < 0 || n === 22',
      '22',
    ],
  ])('do not count if %s', async (_, condition, input) => {
    const { checks } = await grade({ ...wrongIf(condition), checks: ['01.2'] });
    expect(checks).toMatchObject([{ verdict: 'fail', finding: { headline: input } }]);
  });

  it('are named by the replay of an input that is left out now', async () => {
    const { token } = checkOf(await grade(wrongIf('n === -21')), '01.2');
    expect(await replay(token!, wrongIf('n < 0'))).toMatchObject({
      verdict: 'fail',
      reportedBy: '01.1',
    });
  });

  it('count in the survey before a graft as in a verdict', async () => {
    const terms = wrongIf('n < 0');
    const surveyed = await withLoaded(nodeHost, terms, (loaded) => survey(terms.lab, loaded));
    expect(surveyed).toMatchObject({ value: { failing: ['01.1', '01.3'] } });
  });

  it('cannot make two checks excuse each other', async () => {
    const { checks } = await grade({ ...wrongIf('n > 99'), checks: ['01.4', '01.5'] });
    expect(checks.map(({ verdict }) => verdict)).toEqual(['fail', 'fail']);
  });
});
