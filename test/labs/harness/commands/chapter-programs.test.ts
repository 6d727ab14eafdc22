/** The programs of the chapters in a course folder, and what another project is told. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { placesFor } from '#labs/harness/context/places.ts';
import { filesOf } from '#labs/harness/course/folder.ts';
import { addPrograms } from '#labs/harness/commands/chapter-programs.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** What a command says that is typed in that folder. */
const notesIn = (course: string): readonly string[] => {
  const notes: string[] = [];
  const places = { ...placesFor({}), course, here: course, state: join(course, '.state') };
  addPrograms(places, (line) => notes.push(line));
  return notes;
};

it('a course folder gets the programs that it lacks, and keeps those that it has', () => {
  const course = temporary();
  writeFileSync(join(course, 'package.json'), filesOf('^1.2.3')['package.json']!);
  const folder = join(course, 'modules/run');
  const all = readdirSync(join(ROOT, 'modules/run'));
  expect(notesIn(course)).toEqual([
    'modules/run created with the example programs of the chapters, for you to run and change',
  ]);
  expect(readdirSync(folder)).toEqual(all);
  expect(notesIn(course)).toEqual([]);

  writeFileSync(join(folder, '02-names.ts'), 'mine');
  rmSync(join(folder, '03-errors.ts'));
  expect(notesIn(course)).toEqual(['added to modules/run: 03-errors.ts']);
  expect(readdirSync(folder)).toEqual(all);
  expect(readFileSync(join(folder, '02-names.ts'), 'utf8')).toBe('mine');
});

it('a clone has them', () => {
  expect(notesIn(ROOT)).toEqual([]);
});

it('another project gets none; before a lab is begun there, a course folder is proposed', () => {
  const project = temporary();
  writeFileSync(join(project, 'package.json'), '{}');
  expect(notesIn(project).at(-1)).toBe('npx murmuration-kit new my-course');
  mkdirSync(join(project, '.state'));
  expect(notesIn(project)).toEqual([]);
  expect(readdirSync(project).sort()).toEqual(['.state', 'package.json']);
});
