/** `hint` after real gradings of a learner's files of lab 02. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findLab, type Lab } from '#labs/catalog.ts';
import { reset } from '#labs/harness/commands/files.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { gradeLab } from '#labs/harness/commands/grade-lab.ts';
import { hint } from '#labs/harness/commands/hints.ts';
import { openGrader } from '#labs/harness/commands/verdict/open-grader.ts';
import { subjectOf } from '#labs/harness/context/places.ts';
import { solutionOf, stubOf } from '#labs/harness/matrix/subjects.ts';
import { hints, hintsByDiagnosis } from '#labs/lab-02-frames/hints.ts';
import { hints as ofRegister } from '#labs/lab-16-register/hints.ts';
import { openContext, type TestContext } from './context.ts';

const LAB = findLab('02')!;
const SOLUTION = readFileSync(join(solutionOf(LAB), 'frames.ts'), 'utf8');

type Edit = readonly [find: string, replace: string];
const LITTLE_ENDIAN: Edit = ['(0, body.length)', '(0, body.length, true)'];
const CUT_LENGTH: Edit = ['(used < wanted)', '(used < wanted && bodyBytes > 0)'];
const CUT_BODY: Edit = ['wanted) break;', 'wanted) { if (bodyBytes > 0) used = 0; break; }'];
const inFrame = (code: string): Edit => ['return bytes;', `${code}; return bytes;`];

let context: TestContext;
beforeEach(() => {
  const opened = openContext();
  context = { ...opened, places: { ...opened.places, stub: stubOf } };
  restoreMissing(context.places, LAB);
});
afterEach(() => context.end());

const save = (name: string, text: string): void =>
  writeFileSync(join(context.places.learners(LAB), name), text);

const write = (...edits: readonly Edit[]): void =>
  save(
    'frames.ts',
    edits.reduce((text, edit) => text.replace(...edit), SOLUTION),
  );

const grade = async (check?: string): Promise<void> => {
  const subject = subjectOf(context.places, LAB, undefined);
  const grading = { lab: LAB, subject, seed: '1', ownSeed: context.state.ownSeed(), debug: false };
  await gradeLab({ ...grading, ...(check && { check }) }, context, true, openGrader);
};

/** What `hint` prints, on one line. */
const ask = async (id?: string, wantsGeneral = false, lab: Lab = LAB): Promise<string> => {
  context.said();
  await hint(lab, id, context, wantsGeneral ? 'general' : 'specific');
  return context.said().replaceAll(/\s+/g, ' ');
};

it('counts the hints of each diagnosis, and the general ones, separately', async () => {
  write(CUT_LENGTH);
  await grade('02.4');
  const first = await ask();
  expect(first).toContain(`a length prefix hint 1/2 ${hintsByDiagnosis['length-in-pieces']![0]}`);
  expect(first).not.toContain('hint 02.4 all');
  expect(await ask()).toMatch(/hint 2\/2 .*frames\.ts:\d+ push .*npm run lab 02 hint 02\.4 all/);
  expect(await ask('02.4', true)).toContain(`hint 1/3 ${hints['02.4']![0]}`);
  write(CUT_BODY);
  await grade('02.4');
  const other = await ask();
  expect(other).toContain(`hint 1/2 ${hintsByDiagnosis['body-in-pieces']![0]}`);
  expect(other).not.toContain('hint 2/2');
});

it('follows the check that was graded last, and goes on when that passes', async () => {
  write(LITTLE_ENDIAN, CUT_LENGTH);
  await grade();
  expect(await ask()).toMatch(/^02\.2 The bytes of the length/);
  await grade('02.4');
  expect(await ask()).toMatch(/^02\.4 /);
  expect(await ask('02.2')).toMatch(/^02\.2 The bytes of the length/);
  write(CUT_LENGTH);
  await grade('02.2');
  expect(await ask()).toMatch(/^02\.4 /);
});

it('warns if the code has changed since, and forgets the failure at a reset', async () => {
  write(LITTLE_ENDIAN);
  await grade('02.2');
  save('own.test.ts', '');
  expect(await ask()).not.toContain('have changed');
  write();
  expect(await ask()).toMatch(/frames\.ts frame note your files have changed/);
  reset(LAB, context);
  expect(await ask('02.2')).toContain('hint 1/3');
});

it('knows whether the files loaded at the last grading, also of one check', async () => {
  write(inFrame('('));
  await grade('02.2');
  expect(await ask()).toContain('did not load');
  await grade();
  write(LITTLE_ENDIAN);
  await grade('02.2');
  expect(await ask()).toContain('hint 1/1');
});

it.each<[string, ...Edit[]]>([
  ['the line that throws', inFrame('body.no.such')],
  ['The call stack is full', inFrame('frame(body)')],
  ['For each loop', inFrame('for (;;)')],
  [
    'at the top of a file',
    inFrame('if (++calls > 6) throw new Error()'),
    ['const LENGTH', 'let calls = 0; const LENGTH'],
  ],
])('has a hint for code that gives no result: %s', async (words, ...edits) => {
  write(...edits);
  await grade('02.2');
  expect(await ask()).toContain(words);
});

it('points at the todo that an unwritten check has reached', async () => {
  await grade('02.7');
  expect(await ask()).toMatch(/^02\.7 .* hint 1\/3 .*frames\.ts:\d+ (?:push|end) /);
});

it('prefers the hints for a function to those for a check, and needs neither', async () => {
  write(LITTLE_ENDIAN);
  await grade('02.2');
  const { hintsByDiagnosis: _, ...bare } = await LAB.checkpoint();
  const askWith = (more: object): Promise<string> =>
    ask('02.2', false, { ...LAB, checkpoint: async () => ({ ...bare, ...more }) });
  const forCheck = { 'little-endian': ['any'], 'little-endian in 02.2': ['check'] };
  const forBoth = { ...forCheck, 'little-endian in frame': ['function'] };
  expect(await askWith({ hintsByDiagnosis: forBoth })).toContain('1/1 function');
  expect(await askWith({ hintsByDiagnosis: forCheck })).toContain('1/1 check');
  expect(await askWith({})).toContain(`1/3 ${hints['02.2']![0]}`);
});

it('goes on from the state of an earlier release', async () => {
  context.state.update(LAB.name, { verdicts: { '02.2': 'fail' }, hints: { '02.2': 1 } });
  expect(await ask()).toMatch(/^02\.2 .* hint 2\/3 /);
});

it('gives the hints of the check that fits a failure, and names no line that is unknown', async () => {
  const lab = findLab('16')!;
  restoreMissing(context.places, lab);
  const solution = readFileSync(join(solutionOf(lab), 'register.ts'), 'utf8');
  const withoutQuorum = solution.replace('2 * replies.size <= replicas.length', 'false');
  writeFileSync(join(context.places.learners(lab), 'register.ts'), withoutQuorum);
  const subject = subjectOf(context.places, lab, undefined);
  const grading = { lab, subject, seed: '1', ownSeed: '1', debug: false, check: '16.5' };
  await gradeLab(grading, context, true, openGrader);
  const text = await ask('16.5', false, lab);
  expect(text).toContain(`16.5 The history is not linearizable hint 1/3 ${ofRegister['16.3']![0]}`);
  expect(text).toContain('register.ts client or replica');
});
