/** The pages on grading, marking and their JSON agree with the code. */
import { createHmac } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { questionsSeed, type ClassFile } from '#labs/harness/context/class-file.ts';
import { gradeSchema } from '#labs/harness/class/document.ts';
import { FORMATS } from '#labs/harness/class/formats/formats.ts';
import { resultSchema } from '#labs/harness/class/result-schema.ts';
import { student } from '#labs/harness/class/student-command.ts';
import { TEACHERS } from '#labs/harness/class/teachers.ts';
import { optionSpec } from '#labs/harness/commands/grammar.ts';
import { exitCodeOf, type Replay } from '#labs/harness/grading/result.ts';
import { BACKSTOP_FACTOR, LIMITS } from '#labs/harness/grading/wire.ts';
import { textOf } from '#test/support/text.ts';
import {
  code,
  hasTables,
  listOf,
  namesUnder,
  rowsUnder,
  sectionOf,
  table,
  wordsOf,
} from './page.ts';
import { shortWordsOf } from './words.ts';

const teachers = await Promise.all(
  Object.entries(TEACHERS).map(async ([name, load]) => [name, await load()] as const),
);

const gradeCommands = (): string =>
  listOf(teachers.map(([name, { usage, summary }]) => [`grade ${name} ${usage}`, summary]));

const otherWords = Object.entries(student.words).filter(([word]) => !Object.hasOwn(FORMATS, word));

const formats = (): string =>
  table(
    ['word', 'format', 'file'],
    Object.entries(FORMATS).map(([name, { summary, file }]) => [
      code(`${name} FILE`),
      summary,
      code(file),
    ]),
  );

describe('the page on labs', () => {
  hasTables('grading', {
    'lab words': () =>
      shortWordsOf('lab', optionSpec, 'hint diff test debug stay as case json envelope help'),
  });
});

hasTables('marking', {
  'grade words': () => wordsOf(Object.fromEntries(otherWords)),
  formats,
  'grade commands': gradeCommands,
});

const check = resultSchema.shape.checks.element;

/** The compiler holds these names against the type. */
const namesOf = <Type>(fields: Record<keyof Type, 0>): string[] => Object.keys(fields);

/** The fields of the object that a command gives to `printJson` last. To run a gate or the capstone takes too long. */
const printedBy = (file: string): string[] => {
  const calls = [...textOf(`labs/harness/commands/${file}`).matchAll(/printJson\(\s*\{ (.*) \}/g)];
  return calls
    .at(-1)![1]!
    .split(', ')
    .map((field) => field.split(':')[0]!);
};

/** @typeTest */
describe('its tables of fields', () => {
  const ofMap = printedBy('map.ts').flatMap((name) =>
    name === '...more' ? ['warmUp', 'class', 'due', 'schedule', 'penalty', 'student'] : name,
  );
  it.each([
    ['Fields of a grade report', Object.keys(gradeSchema.unwrap().shape)],
    [
      'The class file',
      namesOf<ClassFile>({
        schema: 0,
        class: 0,
        seed: 0,
        due: 0,
        labs: 0,
        dates: 0,
        weights: 0,
        penalty: 0,
        timeZone: 0,
      }),
    ],
    ['Fields of a lab', Object.keys(resultSchema.shape)],
    ['Fields of a check', Object.keys(check.shape)],
    [
      'Fields of a replay',
      namesOf<Replay>({
        check: 0,
        law: 0,
        verdict: 0,
        sameCode: 0,
        isKept: 0,
        reportedBy: 0,
        standIns: 0,
        finding: 0,
        reason: 0,
        input: 0,
        where: 0,
        printed: 0,
        printedByNodes: 0,
        events: 0,
      }),
    ],
    ['Fields of the map', ofMap],
    ['Fields of a gate', printedBy('gate.ts')],
    ['Fields of the capstone', printedBy('capstone.ts')],
  ])('%s', (heading, fields) => {
    const page = heading === 'The class file' ? 'marking' : 'json';
    expect(namesUnder(page, heading).sort()).toEqual(fields.toSorted());
  });
});

it('lists every verdict with its exit code, in the order in which they decide', () => {
  const verdicts = namesUnder('grading', 'Exit codes').map((name) =>
    check.shape.verdict.parse(name),
  );
  expect(verdicts.toSorted()).toEqual(check.shape.verdict.options.toSorted());
  const checks = verdicts.map((verdict) => ({ verdict }));
  expect(rowsUnder('grading', 'Exit codes').map(([, , exit]) => Number(exit))).toEqual(
    checks.map((_, first) => exitCodeOf({ checks: checks.slice(first) })),
  );
});

it('has the limits of the sandbox', () => {
  expect(sectionOf('marking', 'The sandbox')).toContain(`${LIMITS.memoryMB} MB`);
  expect(sectionOf('marking', 'The sandbox')).toContain(
    `after ${(BACKSTOP_FACTOR * LIMITS.replyMs) / 1_000} s`,
  );
});

it('says how the seed of a student is made', () => {
  const [, digits, purpose] =
    /first (\d+) hex[^]*HMAC-SHA256\(seed, JSON.stringify\(\["(.+)", name/.exec(
      sectionOf('marking', 'The class file'),
    )!;
  const seed = 'ab'.repeat(16);
  const mac = createHmac('sha256', seed).update(JSON.stringify([purpose, 'anna fink']));
  expect(questionsSeed({ seed }, 'Anna  \uFB01nk')).toBe(
    mac.digest('hex').slice(0, Number(digits)),
  );
});
