/**
 * Writes the report files of `npm run grade`, during and after the grading. No file is ever half written, even if the
 * grader is killed.
 */
import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { checkOutput, writeOutput, type OutputKind } from '#reference/host/output-file.ts';
import type { Grade } from './document.ts';
import type { Format } from './formats/formats.ts';

/** Checks a file before the grading, as `checkOutput` does. Returns whether it is a regular file, or will be one. */
export const checkReportFile = (file: string, kind: OutputKind): boolean =>
  !existsSync(file) || checkOutput(file, { ...kind, failure: 'environment' }) !== undefined;

/** Writes a file as `writeOutput` does, and makes its folder first. Returns whether it has replaced one. */
export const writeReportFile = (
  file: string,
  kind: OutputKind,
  content: string | Uint8Array,
): boolean => {
  mkdirSync(path.dirname(file), { recursive: true });
  return writeOutput(file, { ...kind, failure: 'environment' }, content);
};

export interface Report {
  readonly path: string;
  readonly format: Format;
}

export interface Reports {
  /** Writes the reports that are due after a check. Throws if a file cannot be written. */
  readonly update: (grade: Grade) => void;
  /** Writes all reports at the end of the grading. */
  readonly finish: (grade: Grade) => void;
  /** The files from before this grading that were replaced. */
  readonly replaced: () => readonly string[];
}

/**
 * The time between updates of the slower reports. All formats together take a twentieth of a second, and there are more
 * than a hundred checks.
 */
const PAUSE_MS = 1_000;

export const createReports = (reports: readonly Report[]): Reports => {
  let writtenMs = Number.NEGATIVE_INFINITY;
  /** For each file, whether its first write replaced one. Later writes replace only the work of this grading. */
  const firstWrites = new Map<string, boolean>();
  const write = ({ path, format }: Report, grade: Grade): void => {
    const hasReplaced = writeReportFile(path, format.kind, format.write(grade));
    if (!firstWrites.has(path)) firstWrites.set(path, hasReplaced);
  };
  return {
    replaced: () => [...firstWrites.keys()].filter((path) => firstWrites.get(path)),
    finish: (grade) => reports.forEach((report) => write(report, grade)),
    update(grade) {
      const isDue = performance.now() - writtenMs >= PAUSE_MS;
      for (const report of reports) {
        const { path, format } = report;
        // Output to a pipe cannot be replaced, so a pipe gets only the final report.
        if ((isDue || format.isQuick) && checkReportFile(path, format.kind)) write(report, grade);
      }
      if (isDue) writtenMs = performance.now();
    },
  };
};
