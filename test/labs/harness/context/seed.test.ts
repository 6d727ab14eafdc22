/** The seed of the questions: kept with the code, so the same folder is asked the same everywhere. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SEED_FILE, keepSeed, seedIn } from '#labs/harness/context/seed.ts';
import { gradeOnce, linesOf } from '#labs/harness/commands/grade-lab.ts';
import { perform } from '#labs/harness/commands/perform.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import type { Grading } from '#labs/harness/commands/verdict/grader.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { LAB, openContext, type TestContext } from '../commands/context.ts';
import { results } from '../commands/results.ts';

let context: TestContext;
let folder: string;
beforeEach(() => {
  context = openContext();
  folder = context.places.learners(LAB);
  mkdirSync(folder);
});
afterEach(() => context.end());

const put = (text: string, encoding: BufferEncoding = 'utf8'): void =>
  writeFileSync(join(folder, SEED_FILE), text, encoding);
/** The questions, without the paths below them. */
const asked = async (...words: readonly string[]): Promise<string> => {
  await perform(readRequest(['07', 'case', ...words]), context);
  return context.said().replaceAll(/^ {5}(?:answer|next|all that) .*\n?/gm, '');
};
const gradingOf = (name: string): Grading => ({
  lab: LAB,
  subject: { name, folder, words: '', pathOf: (file) => file },
  seed: 'a',
  ownSeed: '0123456789ab',
  debug: false,
});

describe('seed.txt', () => {
  it('begins with the seed, says what it is, and is written once', () => {
    keepSeed(folder, '0123456789ab', context.note);
    keepSeed(folder, 'another', context.note);
    const text = readFileSync(join(folder, SEED_FILE), 'utf8');
    expect(text).toMatch(/^0123456789ab is the seed .*Keep this file with your code.*\n$/);
    expect(seedIn(folder)).toBe('0123456789ab');
  });

  it.each([
    ['0123456789ab', 'utf8'],
    ['0123456789AB is the seed\r\n', 'utf8'],
    ['\uFEFF\r\n 0123456789ab\tis the seed', 'utf8'],
    ['\uFEFF0123456789ab is the seed\r\n', 'utf16le'],
  ] as const)('%j is read as an editor left it', (text, encoding) => {
    put(text, encoding);
    expect(seedIn(folder)).toBe('0123456789ab');
  });

  it('is written anew where it is empty', () => {
    put('\r\n');
    keepSeed(folder, 'ab', context.note);
    expect(seedIn(folder)).toBe('ab');
  });

  it('is written when the folder is first graded', async () => {
    const grader = { grade: async () => results['pass']!, prepare() {}, close: async () => {} };
    await gradeOnce(grader, gradingOf('../ann'), context);
    expect(seedIn(folder)).toBeUndefined();
    await gradeOnce(grader, gradingOf('mine'), context);
    expect(seedIn(folder)).toBe('0123456789ab');
  });
});

describe('the questions', () => {
  it('are those of the folder, on a second computer and for a teacher', async () => {
    const first = await asked();
    keepSeed(folder, context.state.ownSeed(), context.note);
    expect(await asked()).toBe(first);
    const state = join(context.places.state, 'labs.json');
    writeFileSync(state, JSON.stringify({ ownSeed: 'ffffffffffff', labs: {} }));
    expect(await asked()).toBe(first);
    expect(await asked('of', folder)).toBe(first);
    put('');
    expect(await asked()).not.toBe(first);
    expect(await asked('of', folder)).not.toBe(first);
  });

  const wrong: Result = {
    ...results['fails']!,
    checks: results['fails']!.checks.map((check) => ({ ...check, asks: true })),
  };
  const says = (name: string, result = wrong): number =>
    linesOf(gradingOf(name), result, context, false).filter((line) =>
      line.includes("may be another learner's"),
    ).length;

  it("may be another learner's where a folder without a seed fails them: one line says so", () => {
    expect(says('../ann')).toBe(1);
    expect(linesOf(gradingOf('../ann'), wrong, context, false).at(-1)).toMatch(/^ {5}next /);
    expect([says('mine'), says('solution'), says('../ann', results['fails'])]).toEqual([0, 0, 0]);
    put('ab');
    expect(says('../ann')).toBe(0);
  });
});
