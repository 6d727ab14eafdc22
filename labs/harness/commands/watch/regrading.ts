/**
 * The loop of `npm run lab watch`: grades a folder again at every save. The check that the last verdict showed in full
 * runs first.
 */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandContext } from '../../context/context.ts';
import type { FolderSubject } from '../../context/places.ts';
import { watchFolder } from '../../context/saves.ts';
import type { CheckResult, Result } from '../../grading/result.ts';
import { restoreMissing } from '../../learner/restore.ts';
import { gradeOnce, typeCheckOf } from '../grade-lab.ts';
import { UNTRIED } from '../../learner/remember.ts';
import { firstOpen } from '../../verdict/verdict.ts';
import type { Grading } from '../verdict/grader.ts';
import { openGrader } from '../verdict/open-grader.ts';
import { wantsTypes, type TypeCheck, type TypeFinding } from '../verdict/types.ts';

/** How long a file may be missing. Some editors save by removing the file and writing it again. */
const ABSENT_MS_MAX = 300;
const ABSENT_LOOK_MS = 15;

const untilThere = async (folder: string, files: readonly string[]): Promise<void> => {
  for (let waitedMs = 0; waitedMs < ABSENT_MS_MAX; waitedMs += ABSENT_LOOK_MS) {
    if (files.every((file) => existsSync(join(folder, file)))) return;
    await sleep(ABSENT_LOOK_MS);
  }
};

export type Watched = Grading & { readonly subject: FolderSubject };

/** Receives the parts of one grading, in this order. Any of them may be missing. */
export interface Report {
  /** Receives the result of the check that the last report showed in full. */
  first(check: CheckResult): void;
  verdict(result: Result, notes: readonly string[]): void;
  types(finding: TypeFinding): void;
}

/**
 * Grades at every save, until `ended` or an error. A save during a run ends that run without a verdict.
 *
 * @param openReport is called when a grading begins. `how` says how saves are noticed.
 */
export const gradeAtSaves = async (
  grading: Watched,
  context: CommandContext,
  openReport: (isFirst: boolean, how: () => string) => Report,
  ended?: AbortSignal,
): Promise<void> => {
  const { lab, subject } = grading;
  const grader = await openGrader({ ...grading, withProgress: true, showsOneFailure: true });
  let saved = new AbortController();
  const restored = subject.name === 'mine' ? restoreMissing(context.places, lab) : undefined;
  const notes = restored === undefined ? [] : [restored];
  const following = watchFolder(subject.folder, () => saved.abort(), context.note);
  ended?.addEventListener('abort', () => saved.abort());
  const noting: CommandContext = { ...context, note: (line) => notes.push(line) };
  let types: TypeCheck | undefined;
  /** The check that the last report showed in full. */
  let red: string | undefined;

  const gradeFor = async (report: Report, signal: AbortSignal): Promise<void> => {
    const onResult = (check: CheckResult): void => {
      if (!signal.aborted && !UNTRIED.includes(check.verdict)) report.first(check);
    };
    const first = red !== undefined && { first: { check: red, onResult } };
    const result = await gradeOnce(grader, grading, noting, { signal, ...first });
    report.verdict(result, notes.splice(0));
    if (!result.problem) red = firstOpen(result.checks)?.id;
    grader.prepare();
    // Nothing waits for the compiler here, so it leaves the cores to the checks.
    types = wantsTypes(result) ? typeCheckOf(grading, true) : undefined;
    void types?.problemOf(result).then((finding) => finding && report.types(finding));
  };

  try {
    for (let isFirst = true; ; isFirst = false) {
      if (ended?.aborted) return;
      const { signal } = saved;
      await gradeFor(openReport(isFirst, following.how), signal).catch((error: unknown) => {
        if (error !== signal.reason) throw error;
      });
      if (!signal.aborted) await once(signal, 'abort');
      saved = new AbortController();
      types?.stop();
      await untilThere(subject.folder, lab.files);
    }
  } finally {
    types?.stop();
    following.close();
    await grader.close();
  }
};
