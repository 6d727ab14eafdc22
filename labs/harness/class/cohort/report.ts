/** Everything that a teacher reads after grading a class: pages and tables. */
import path from 'node:path';
import { countChecks } from '../report/checks.ts';
import { concernsOf } from '../report/concerns.ts';
import { indexPage } from '../report/index-page.ts';
import { misconceptionsOf } from '../report/misconceptions.ts';
import { html } from '../formats/html.ts';
import { tablesOf } from '../report/tables.ts';
import { writeWhole } from '../reports.ts';
import { type Cohort, folderNameOf } from './graded.ts';

/** Writes the report into that folder. The same cohort gives the same bytes. */
export const writeReport = async (folder: string, cohort: Cohort): Promise<void> => {
  // It loads a compiler, which the help does not need.
  const { sameText: sameTextOf } = await import('../report/same-text.ts');
  const [misconceptions, sameText, checks] = await Promise.all([
    misconceptionsOf(cohort),
    sameTextOf(cohort),
    Promise.all(cohort.labs.map((lab) => countChecks(lab, cohort))),
  ]);
  const findings = { concerns: concernsOf(cohort), misconceptions, checks, sameText };
  const files = {
    ...tablesOf(cohort, misconceptions, sameText),
    ...Object.fromEntries(
      cohort.students.map(({ student, grade }) => [
        `students/${folderNameOf(student.name)}/index.html`,
        html(grade),
      ]),
    ),
    'index.html': indexPage(cohort, findings),
  };
  for (const [file, text] of Object.entries(files)) writeWhole(path.join(folder, file), text);
};
