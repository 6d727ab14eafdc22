/**
 * Stores and finds the results of single labs in the folder of the marks, so that `npm run grade cohort` does not grade
 * the same files with the same questions twice.
 */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Lab } from '#labs/catalog.ts';
import { hashOf } from '../../context/released-stubs.ts';
import { seedFor } from '../../context/seed.ts';
import { needsNewerNode, type Result } from '../../grading/result.ts';
import { type Grade, type Submission, writtenGrade } from '../document.ts';
import { FORMATS } from '../formats/formats.ts';
import type { StudentTerms } from '../grade-student.ts';
import { writeReportFile } from '../reports.ts';
import { storedGrade } from './last-run.ts';
import { keptFolderOf } from './versions/kept.ts';

const keyOfLab = ({ files }: Submission, lab: Lab, seed: string): string => {
  const ofLab = Object.entries(files).filter(([file]) => file.startsWith(`${lab.name}/`));
  return hashOf([lab.name, seed, ...ofLab.map(String).sort()].join('\n')).slice(0, 16);
};

/** A hash of what decides the result of terms with one lab, apart from the kit: the files and the questions. */
export const gradingKeyOf = ({ labs: [lab], submission, ownSeedOf }: StudentTerms): string =>
  keyOfLab(submission, lab!, seedFor(ownSeedOf(lab!), lab!));

const fileOf = (out: string, terms: StudentTerms): string =>
  path.join(keptFolderOf(out, terms.student), `${gradingKeyOf(terms)}.json`);

/** A check that was not tried, that met a defect of the kit, or that needed a later Node.js, is tried again. */
const isFinal = ({ checks }: Result): boolean =>
  checks.every(
    (check) =>
      check.verdict !== 'environment' && check.verdict !== 'defect' && !needsNewerNode(check),
  );

/** Finds the result that grading would give now for terms with one lab, if this document has it. */
export const resultIn = (
  grade: Grade | undefined,
  terms: StudentTerms,
  kit: Grade['kit'],
): Result | undefined => {
  const lab = terms.labs[0]!;
  if (!grade || !isDeepStrictEqual(grade.kit, kit)) return undefined;
  return grade.labs.find(
    (result) =>
      result.lab === lab.number &&
      keyOfLab(grade.submission, lab, result.seed) === gradingKeyOf(terms) &&
      isFinal(result),
  );
};

/** Reads the document that `storeSideResult` wrote for the same files and questions. */
export const sideResultOf = (out: string, terms: StudentTerms): Grade | undefined =>
  storedGrade(fileOf(out, terms));

/** Stores the result of one lab that may not be part of the student's `grade.json`, because it may not count. */
export const storeSideResult = (out: string, terms: StudentTerms, grade: Grade): void => {
  writeReportFile(fileOf(out, terms), FORMATS.result.kind, writtenGrade(grade));
};
