/** Whose questions are asked: those of a student in a class, the same on every computer. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { gradingOf, refuseOthersToken } from '#labs/harness/commands/asked.ts';
import { questionsOf } from '#labs/harness/context/questions.ts';
import { seedIn } from '#labs/harness/context/seed.ts';
import { gradeOnce } from '#labs/harness/commands/grade-lab.ts';
import { perform } from '#labs/harness/commands/perform.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { seedFor } from '#labs/harness/context/seed.ts';
import { LAB, openContext, type TestContext } from './context.ts';
import { results } from './results.ts';

const CLASS = {
  schema: 'murmuration/class/1',
  class: 'icn-2027',
  seed: '0123456789abcdef0123456789abcdef',
  due: '2027-03-01T23:59:00+01:00',
};
const ANNA = questionsSeed(CLASS, 'anna');

let context: TestContext;
beforeEach(() => void (context = openContext()));
afterEach(() => context.end());

const hand = (text = JSON.stringify(CLASS)) =>
  writeFileSync(join(context.places.course, 'class.json'), text);
const request = (words: string) => readRequest(words.split(' '));
const type = async (words: string): Promise<string> => {
  await perform(request(words), context);
  return context.said();
};
/** The questions, without the paths below them. */
const asked = async (words: string): Promise<string> =>
  (await type(words)).replaceAll(/^ {5}(?:answer|next|all that) .*\n?/gm, '');
const grade = async (): Promise<string> => {
  const grader = { grade: async () => results['pass']!, prepare() {}, close: async () => {} };
  await gradeOnce(grader, gradingOf(LAB, request('07'), context), context);
  return context.said();
};

describe('the name of a student', () => {
  it('is stored, and explained where there is no class', async () => {
    expect(await type('name Anna Kovács')).toContain('matters only in a class');
    expect(context.state.read().student).toBe('Anna Kovács');
    hand();
    expect(await type('name anna')).toContain('Your questions in icn-2027');
    context.state.update('lab', { points: 1 });
    expect(context.state.read().student).toBe('anna');
  });

  it('is asked for in one line, and the questions are there without it', async () => {
    hand();
    const lines = (await type('07 questions 07.14')).split('\n');
    expect(lines[0]).toBe('To get your questions in icn-2027: npm run lab name YOUR.NAME');
    expect(lines.filter((line) => line.includes('lab name'))).toHaveLength(1);
    expect(lines[1]).toContain('07.14');
  });

  it('is shown by the map, with the class and when its work is due', async () => {
    const before = JSON.parse(await type('json'));
    expect(before).not.toHaveProperty('class');
    hand();
    await type('name anna');
    expect(await type('json').then(JSON.parse)).toEqual({
      ...before,
      class: 'icn-2027',
      due: CLASS.due,
      schedule: LABS.map(({ number }) => ({ lab: number, due: CLASS.due, weight: 1 })),
      student: 'anna',
    });
    expect((await type('json')) && (await perform(readRequest([]), context))).toBe(0);
    expect(context.said()).toMatch(/class +icn-2027; you are anna; due Mon, 1 Mar 2027/);
    await perform(readRequest([]), context);
    expect(context.said()).not.toContain('core path');
  });
});

describe('the questions of a student', () => {
  it('follow from class and name, whatever this computer or the folder had before', async () => {
    context.write('clock.ts', '');
    await grade();
    const own = seedIn(context.places.learners(LAB));
    writeFileSync(join(context.places.learners(LAB), 'answers.ts'), 'export const trace = 1;');
    hand();
    await type('name anna');
    expect(questionsOf(context, LAB)).toEqual({ ownSeed: ANNA, of: 'class' });
    expect(await type('07 questions 07.14')).toContain('the questions have changed');
    expect(await grade()).toContain('the questions have changed');
    expect(await grade()).toBe('');
    expect(seedIn(context.places.learners(LAB))).toBe(ANNA);
    expect(own).not.toBe(ANNA);
  });

  it('are the same in that folder elsewhere, also where it began with the earliest kit', async () => {
    hand();
    await type('name anna');
    mkdirSync(context.places.learners(LAB));
    writeFileSync(join(context.places.learners(LAB), 'questions.ts'), '');
    await grade();
    const mine = await asked('07 questions');
    expect(mine).toContain('Write at most 5 steps after which only');
    writeFileSync(join(context.places.state, 'labs.json'), '{"labs":{}}');
    hand('{');
    expect(await asked(`07 questions of ${context.places.learners(LAB)}`)).toBe(mine);
    hand();
    expect(await asked('07 questions as ANNA')).toBe(mine);
    expect(await asked('07 questions as ben')).not.toBe(mine);
  });

  it('stay as they are while the class file is damaged, which is said', async () => {
    hand();
    await type('name anna');
    await grade();
    hand('{');
    expect(questionsOf(context, LAB).ownSeed).toBe(ANNA);
    expect(await type('07 questions 07.14')).toMatch(
      /^class\.json: expected JSON.*\n?.*questions stay/,
    );
    await expect(type('07 questions as ben')).rejects.toThrow('class.json: expected JSON');
  });

  it('cannot be those of a named student without a class file', async () => {
    await expect(type('07 questions as ben')).rejects.toThrow('there is none');
  });
});

describe('a token', () => {
  const refusal = async (check: string, seed: string, words: string): Promise<void> =>
    refuseOthersToken({ check, seed }, gradingOf(LAB, request(words), context));

  it("is refused with another student's questions, and taken with its own", async () => {
    hand();
    await type('name teacher');
    const seed = seedFor(ANNA, LAB);
    await expect(refusal('07.13', seed, '07')).rejects.toThrow('as NAME');
    await expect(refusal('07.13', seed, '07 as ben')).rejects.toThrow('the questions of ben');
    await refusal('07.13', seed, '07 as anna');
    // The input of a check of code is in the token.
    await refusal('07.4', seed, '07');
  });
});
