/** A teacher upgrades the kit, and grades a class again into the folder with the marks of a release. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeAll, describe, expect, it } from 'vitest';
import { readGrade } from '#labs/harness/class/document.ts';
import { clockAt } from '#test/support/clock.ts';
import { launch, temporary, type Ran } from '#test/support/command.ts';
import { RELEASED, releasesWith } from '#test/support/released.ts';
import { unpack } from './archive.ts';
import { lost, namesIn } from './json-names.ts';

type Row = { readonly [column: string]: string };

/** The columns of each table that keep their values. The others have sentences, which may be written better. */
const FACTS = {
  'marks.csv': /^(?!notes$)/,
  'checks.csv': /^(?!message$|place$)/,
  'misconceptions.csv': /^(?:check|diagnosis|students|names)$/,
};

const textIn = (folder: string, file: string): string =>
  readFileSync(join(folder, 'marks', file), 'utf8');
const rowsIn = (folder: string, table: string) =>
  parse<Row>(textIn(folder, table), { bom: true, columns: true });

/** Runs the command on a day when all labs of these classes are due. */
const grade = (...words: readonly string[]): Promise<Ran> =>
  launch(process.execPath, ['reference/start/start.mjs', 'labs/harness/class/cli.ts', ...words], {
    env: clockAt('2027-04-01'),
  }).ended;
const gradeCohort = (folder: string): Promise<Ran> =>
  grade('cohort', join(folder, 'submissions'), join(folder, 'marks'), 'json');

describe.each(releasesWith('class.tgz'))('a class that %s has graded', (version) => {
  /** Later classes have dates, weights, a penalty, decisions, a table for Moodle and an exam. */
  const isPlain = version === '80a13833';
  let then: string;
  let now: string;
  let ran: Ran;
  const unpacked = (): string => {
    const folder = temporary();
    unpack(join(RELEASED, version, 'class.tgz'), folder);
    return join(folder, 'class');
  };

  beforeAll(async () => {
    [then, now] = [unpacked(), unpacked()];
    ran = await gradeCohort(now);
    if (ran.code !== 0)
      throw new Error(`grade cohort ended with ${ran.code}:\n${ran.out}${ran.err}`);
  });

  it('gets the same marks, and no new note but about copies', () => {
    const students = rowsIn(then, 'marks.csv').map((row) => ({
      student: row['student'],
      points: Number(row['points']),
      pointsMax: Number(row['points max']),
      complete: true,
      notes: row['notes'] === '' ? [] : row['notes']!.split('; ').map(() => expect.any(String)),
    }));
    const result = {
      report: expect.any(String),
      students,
      strays: [],
      changes: [],
      replaced: true,
    };
    const isCopyNote = (note: string) => note.includes('the same structure');
    const printed = JSON.parse(ran.out, (key, value) =>
      key === 'notes' ? value.filter((note) => !isCopyNote(note)) : value,
    );
    expect(printed).toMatchObject({ ok: true, result });
  });

  it.each(Object.entries(FACTS))('keeps the columns and the facts of %s', (table, isFact) => {
    const rows = rowsIn(then, table).map((row) =>
      Object.fromEntries(
        Object.entries(row).map(([column, cell]) => [
          column,
          isFact.test(column) ? cell : expect.any(String),
        ]),
      ),
    );
    expect(rowsIn(now, table)).toMatchObject(rows);
  });

  it('has results that are read whole, and are written again with every field', () => {
    for (const { student } of rowsIn(then, 'marks.csv')) {
      const file = `students/${student}/grade.json`;
      const [old, fresh] = [then, now].map((folder) => JSON.parse(textIn(folder, file)));
      expect(readGrade(textIn(then, file))).toEqual(old);
      expect(fresh.kit.version).not.toBe(old.kit.version);
      expect(lost(namesIn(old), namesIn(fresh))).toEqual([]);
    }
  });

  it.runIf(!isPlain)('keeps the decisions, and what was written for the platform', () => {
    for (const file of ['decisions.csv', 'moodle.csv'])
      expect(textIn(now, file)).toBe(textIn(then, file));
    const [old, fresh] = [then, now].map((folder) => JSON.parse(textIn(folder, 'history.json')));
    expect(fresh.written).toMatchObject(old.written);
  });

  it.runIf(!isPlain)('gets the same exam again, with the same questions and answers', async () => {
    const pageOf = (folder: string, file: string) =>
      readFileSync(join(folder, 'exam', file), 'utf8');
    /** The page of the key has its content as JSON. */
    const answersIn = (folder: string) =>
      JSON.parse(/id="takes">(.*?)<\/script>/.exec(pageOf(folder, 'key.html'))![1]!)
        .sheets.flatMap(({ questions }) => questions)
        .flatMap(({ parts }) => parts.map(({ answer, points }) => ({ answer, points })));
    const again = await grade('exam', join(now, 'exam'), 'list', join(now, 'students.csv'));
    expect(again).toMatchObject({ code: 0, err: '' });
    expect(JSON.parse(pageOf(now, 'exam.json'))).toMatchObject(
      JSON.parse(pageOf(then, 'exam.json')),
    );
    expect(answersIn(then)).not.toEqual([]);
    expect(answersIn(now)).toEqual(answersIn(then));
  });

  it.runIf(isPlain)('goes on with dates, weights and a penalty', async () => {
    const folder = unpacked();
    const file = join(folder, 'class.json');
    const added = {
      Labs: [],
      dates: { '01': '2027-02-22T23:59:00+01:00' },
      weights: { '02': 0.5 },
      penalty: { percentPerDay: 10, percentMax: 50 },
    };
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...added }));
    const { out, err } = await gradeCohort(folder);
    expect(JSON.parse(out).result.students).toMatchObject(
      rowsIn(then, 'marks.csv').map((row) => ({
        rawPoints: Number(row['points']),
        points: Number(row['lab 01']) + Number(row['lab 02']) / 2,
        pointsMax: 150,
      })),
    );
    expect(err).toContain('the field "Labs" of class.json');
    expect(out).toContain('weights: now 0.5 for lab 02, before none');
  });
});
