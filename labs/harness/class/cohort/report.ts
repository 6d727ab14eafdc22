/** Writes the report of `npm run grade cohort`: the pages and tables that a teacher reads after grading a class. */
import path from 'node:path';
import type { OutputKind } from '#reference/host/output-file.ts';
import { countChecks } from '../report/checks.ts';
import { concernsOf } from '../report/concerns.ts';
import { indexPage } from '../report/index-page.ts';
import { misconceptionsOf } from '../report/misconceptions.ts';
import { MISTAKES_FILE, mistakesPage } from '../report/mistakes-page.ts';
import { FORMATS } from '../formats/formats.ts';
import { html as studentPage } from '../formats/html.ts';
import { pageKind } from '../page.ts';
import type { SameText } from '../report/same-text.ts';
import { TABLE_KINDS, tablesOf } from '../report/tables.ts';
import { checkReportFile, writeReportFile } from '../reports.ts';
import { type Cohort, folderNameOf, pageOptionsOf } from './graded.ts';

/** The kind of each file about the whole class. */
const KINDS = {
  ...TABLE_KINDS,
  'index.html': pageKind('the page of a class', / students?/),
  [MISTAKES_FILE]: pageKind('the page of common mistakes', /Common mistakes/),
};

const fileOf = (folder: string, student: string, name: string): string =>
  path.join(folder, 'students', folderNameOf(student), name);

/** Refuses, before anybody is graded, a folder in which a file of the report would replace something else. */
export const checkReport = (folder: string, students: readonly string[]): void => {
  for (const [file, kind] of Object.entries(KINDS)) checkReportFile(path.join(folder, file), kind);
  for (const student of students) {
    checkReportFile(fileOf(folder, student, 'grade.json'), FORMATS.result.kind);
    checkReportFile(fileOf(folder, student, 'index.html'), FORMATS.html.kind);
  }
};

/** Writes the report into that folder, and returns the files that it has replaced. The same cohort gives the same bytes. */
export const writeReport = async (
  folder: string,
  cohort: Cohort,
  sameText: readonly SameText[],
): Promise<string[]> => {
  const [misconceptions, checks] = await Promise.all([
    misconceptionsOf(cohort),
    Promise.all(cohort.labs.map((lab) => countChecks(lab, cohort))),
  ]);
  const findings = { concerns: concernsOf(cohort), misconceptions, checks, sameText };
  const replaced: string[] = [];
  const write = (file: string, kind: OutputKind, text: string): void => {
    if (writeReportFile(file, kind, text)) replaced.push(file);
  };
  for (const graded of cohort.students) {
    const page = studentPage(graded.grade, pageOptionsOf(graded));
    write(fileOf(folder, graded.student.name, 'index.html'), FORMATS.html.kind, page);
  }
  const texts = {
    ...tablesOf(cohort, misconceptions, sameText),
    'index.html': indexPage(cohort, findings),
    [MISTAKES_FILE]: mistakesPage(cohort, misconceptions),
  };
  for (const file of Object.keys(KINDS) as (keyof typeof KINDS)[]) {
    write(path.join(folder, file), KINDS[file], texts[file]);
  }
  return replaced;
};
