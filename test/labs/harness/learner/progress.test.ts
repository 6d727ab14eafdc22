/** The files are the truth: for the map, for the questions, and for the lab that a word means. */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findLab, LABS } from '#labs/catalog.ts';
import { reset, undo } from '#labs/harness/commands/files.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { remember } from '#labs/harness/learner/remember.ts';
import { labDefaults } from '#labs/harness/commands/last-lab.ts';
import { map } from '#labs/harness/commands/map.ts';
import { knownOf, stepOf } from '#labs/harness/commands/next-step.ts';
import { perform } from '#labs/harness/commands/perform.ts';
import { progressOf, statusOf } from '#labs/harness/learner/progress.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { keysFor, type Situation } from '#labs/harness/commands/watch/keys.ts';
import { NODE, othersOf } from '#labs/harness/commands/with-mine.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { classNotes, questionsOf } from '#labs/harness/context/questions.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { openContext, type TestContext } from '../commands/context.ts';

let context: TestContext;
let home: string;
beforeEach(() => {
  context = openContext();
  home = context.places.root;
  const places = placesFor({ MURMURATION_LABS: home, MURMURATION_STATE: context.places.state });
  context = { ...context, places };
});
afterEach(() => context.end());

const lab = (number: string) => findLab(number)!;
const folderOf = (number: string) => context.places.learners(lab(number));
const write = (number: string, text = '// work\n', file = lab(number).files[0]!) => {
  mkdirSync(folderOf(number), { recursive: true });
  writeFileSync(join(folderOf(number), file), text);
};
const pass = (number: string) => {
  restoreMissing(context.places, lab(number));
  write(number);
  const result = { code: number, checks: [{ id: 'a', verdict: 'pass' }], points: 100 };
  remember(lab(number), result as unknown as Result, context);
};
const standing = (number: string) => {
  const progress = progressOf(lab(number), context);
  return progress.isUngraded ? 'ungraded' : statusOf(progress);
};
const read = (text: string) => readRequest(text.split(' '), labDefaults(context));

describe('the map', () => {
  it('shows work that has arrived, with a standing that scripts know', async () => {
    write('09');
    await map(context, false);
    expect(context.said()).toMatch(/^ +09 .* not graded here /m);
    await map(context, true);
    expect(JSON.parse(context.said()).labs[8]).toMatchObject({ standing: 'begun', ungraded: true });
  });

  it.each([
    [['09'], 'lab 09'],
    [['01', '09'], 'grade'],
    [['01', '15'], 'grade 01 15'],
  ])('has one command for %j', (numbers, command) => {
    for (const number of numbers) write(number);
    expect(stepOf(knownOf(context)).next).toBe(`npm run ${command}`);
  });

  it.each([
    ['content.ts', 'ungraded'],
    ['helper.js', 'ungraded'],
    ['seed.txt', 'ungraded'],
    ['own.test.ts', 'yours'],
    ['notes.md', 'yours'],
  ])('after a pass and a new %s: %s', (file, expected) => {
    pass('01');
    write('01', 'other', file);
    expect(standing('01')).toBe(expected);
  });

  it('takes a stub with other line ends for no work', () => {
    const stub = readFileSync(join(context.places.stub(lab('01')), 'content.ts'), 'utf8');
    write('01', stub.replaceAll('\n', '\r\n'));
    expect(standing('01')).toBe('stub');
  });

  it('loses a deleted lab, also as a layer, and has it again when its files are back', () => {
    pass('01');
    renameSync(folderOf('01'), join(home, 'away'));
    expect([standing('01'), othersOf(lab('07'), NODE, context).length]).toEqual(['stub', 0]);
    renameSync(join(home, 'away'), folderOf('01'));
    expect([standing('01'), othersOf(lab('07'), NODE, context).length]).toEqual(['yours', 1]);
  });

  it('follows reset and undo', () => {
    pass('01');
    reset(lab('01'), context);
    expect(standing('01')).toBe('stub');
    undo(lab('01'), context);
    expect(standing('01')).toBe('yours');
  });
});

it('a hint trusts a pass only while its files are there', async () => {
  const hint = async () => {
    await perform(read('01 hint'), context);
    return context.said();
  };
  pass('01');
  const { checks } = await lab('01').checkpoint();
  context.state.update(lab('01').name, {
    verdicts: Object.fromEntries(checks.map(({ id }) => [id, 'pass'])),
  });
  expect(await hint()).toContain('there is no hint');
  write('01', '// other');
  expect(await hint()).toContain('grade it again');
  rmSync(folderOf('01'), { recursive: true });
  expect(await hint()).toContain('grade it again');
});

it('watch leads from a pass to the graft, the gate, the capstone and the elective', () => {
  const adviceAfter = (number: string) => {
    pass(number);
    const grading = { lab: lab(number), subject: { name: 'mine' } };
    const situation = { grading, verdict: { state: 'passed' }, known: knownOf(context) };
    return keysFor(situation as unknown as Situation, context).flatMap(({ advice = [] }) => advice);
  };
  expect(adviceAfter('01')).toEqual(['to run your code in a real node', 'for lab 02']);
  expect(adviceAfter('02')).toEqual(['for gate 1', 'for lab 03']);
  for (const { number } of LABS) pass(number);
  context.state.update('gate-4', { passed: true });
  expect(adviceAfter('13')).toEqual(['for the capstone', 'for lab 15']);
});

describe('on another computer', () => {
  const seedOf = (number: string) => questionsOf(context, lab(number)).ownSeed;
  const move = () => rmSync(context.places.state, { recursive: true });

  it('questions stay that were shown and never graded', async () => {
    await perform(read('01 questions'), context);
    const seed = seedOf('01');
    move();
    expect(seedOf('01')).toBe(seed);
  });

  it("a student's next lab has her questions, and labs that disagree ask for her name", async () => {
    const file = { schema: 'murmuration/class/1', class: 'c', seed: 'a'.repeat(32) };
    writeFileSync(join(home, 'class.json'), JSON.stringify(file));
    context.state.name('oda');
    await perform(read('01 questions'), context);
    const seed = seedOf('02');
    move();
    expect([seedOf('02'), classNotes(context)]).toEqual([seed, []]);
    write('03', 'b'.repeat(16), 'seed.txt');
    expect(classNotes(context)).toEqual([expect.stringContaining('lab name')]);
  });
});

describe('a word without a lab', () => {
  it('begins with the warm-up, if it is watch', () => {
    expect(read('watch').lab).toBe(lab('00'));
  });

  it('sends nobody with work back to the warm-up', () => {
    write('07');
    write('00');
    expect(read('watch').lab).toBe(lab('07'));
  });

  it.each([
    'watch',
    'hint',
    'case',
    'diff',
    'debug',
    'versus',
    'graft',
    'play',
    'all',
    'html',
    'seed 5',
    'test watch',
  ])('%s takes the lab that was worked on last', (text) => {
    pass('09');
    pass('05');
    expect(read(text)).toEqual({ ...read(`05 ${text}`), whyLab: 'you worked on it last' });
  });

  it.each(['reset', 'undo', 'give-up'])('%s only proposes it', (word) => {
    pass('09');
    expect(() => read(word)).toThrow(`type: npm run lab 09 ${word}`);
  });

  it.each(['json', 'test', 'read', 'help'])('%s stays without one', (word) => {
    pass('09');
    expect(read(word).lab).toBeUndefined();
  });

  it('follows the learner back to an unchanged lab, says so, and skips a deleted one', async () => {
    pass('01');
    pass('02');
    await perform(read('01 hint'), context);
    context.said();
    await perform(read('hint'), context);
    expect(context.said()).toMatch(/^lab 01, because you worked on it last\n/);
    rmSync(folderOf('01'), { recursive: true });
    expect(read('hint').lab).toBe(lab('02'));
  });

  it('takes the latest lab of work that has arrived', () => {
    write('03');
    write('01');
    expect(read('watch').lab).toBe(lab('03'));
  });
});
