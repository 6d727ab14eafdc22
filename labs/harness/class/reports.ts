/** Files about a grading. Each is whole at every moment, also after the grader was killed. */
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { makeFolder } from '../context/make-folder.ts';
import type { Grade } from './document.ts';
import type { Format } from './formats/formats.ts';

/** Replaces a file in one step: a reader sees the old text or the new one. */
export const writeWhole = (file: string, text: string): void => {
  const draft = `${file}.${process.pid}.tmp`;
  makeFolder(path.dirname(file));
  try {
    writeFileSync(draft, text);
    renameSync(draft, file);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
};

export interface Report {
  readonly path: string;
  readonly format: Format;
}

export interface Reports {
  /** After a check. Throws the error of the system if a file cannot be written. */
  readonly update: (grade: Grade) => void;
  /** At the end. */
  readonly finish: (grade: Grade) => void;
}

/** All formats together take a twentieth of a second, and there are more than a hundred checks. */
const PAUSE_MS = 1_000;

export const createReports = (reports: readonly Report[]): Reports => {
  let writtenMs = Number.NEGATIVE_INFINITY;
  const finish = (grade: Grade): void => {
    for (const { path, format } of reports) writeWhole(path, format.write(grade));
    writtenMs = performance.now();
  };
  return {
    finish,
    update(grade) {
      if (performance.now() - writtenMs >= PAUSE_MS) return finish(grade);
      for (const { path, format } of reports) {
        if (format.isQuick) writeWhole(path, format.write(grade));
      }
    },
  };
};
