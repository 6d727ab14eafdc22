/** `npm run lab 07 watch`: the verdict again at every save, until Ctrl-C. The check that was red comes first. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CheckResult } from '../grading/result.ts';
import type { CommandContext } from '../context/context.ts';
import { shown } from '../context/places.ts';
import { watchFolder } from '../context/saves.ts';
import { restoreMissing } from './files.ts';
import { gradeOnce, linesOf, rowsBelow, typeCheckOf, UNTRIED } from './grade-lab.ts';
import { firstOpen } from './verdict/feedback.ts';
import type { Grading, OpenGrader } from './verdict/grader.ts';
import { firstLines } from './verdict/headline.ts';
import { typeLines, wantsTypes, type TypeCheck } from './verdict/types.ts';

/** Some editors remove a file and write it anew: the time in which it may be absent. */
const ABSENT_MS_MAX = 300;
const ABSENT_LOOK_MS = 15;

const untilThere = async (folder: string, files: readonly string[]): Promise<void> => {
  for (let waitedMs = 0; waitedMs < ABSENT_MS_MAX; waitedMs += ABSENT_LOOK_MS) {
    if (files.every((file) => existsSync(join(folder, file)))) return;
    await sleep(ABSENT_LOOK_MS);
  }
};

interface Report extends Pick<CommandContext, 'say'> {
  /** The lines that stand above the next part. */
  above(): readonly string[];
}

/** Prints the parts of one report. The first part replaces the last report, and has `head` above it. */
const openReport = (context: CommandContext, head: () => string, isFirst: boolean): Report => {
  const said: string[] = [];
  return {
    above: () => [...((isFirst && context.noted) || []), head(), ...said],
    say(...lines) {
      const isBegun = said.length > 0;
      if (!isBegun && !isFirst) context.clear();
      context.say(...(isBegun ? [] : [context.paint.faint(head())]), ...lines);
      said.push(...lines);
    },
  };
};

/**
 * Grades at every save. A save during a run ends that run without a verdict: after an endless loop, the other checks
 * would take many seconds. Only an error ends the watch, or the signal that ends the process.
 */
export const watch = async (
  grading: Grading & { readonly subject: { readonly folder: string } },
  context: CommandContext,
  open: OpenGrader,
): Promise<never> => {
  const { lab, subject } = grading;
  const { folder } = subject;
  const grader = await open({ ...grading, withProgress: true });
  let saved = new AbortController();
  const restored = subject.name === 'mine' ? restoreMissing(context.places, lab) : undefined;
  const notes = restored === undefined ? [] : [restored];
  const following = watchFolder(folder, () => saved.abort(), context.note);
  const head = (): string => `${shown(context.places, folder)}: ${following.how()}; Ctrl-C ends it`;
  const noting: CommandContext = { ...context, note: (line) => notes.push(line) };
  let types: TypeCheck | undefined;
  /** The check that the last report showed in full. */
  let red: string | undefined;

  const gradeAndSay = async (report: Report, signal: AbortSignal): Promise<void> => {
    const onResult = (check: CheckResult): void => {
      if (signal.aborted || UNTRIED.includes(check.verdict)) return;
      report.say(...firstLines(check, context.paint));
    };
    const first = red !== undefined && { first: { check: red, onResult } };
    const result = await gradeOnce(grader, grading, noting, { signal, ...first });
    const noted = [...report.above(), ...notes];
    report.say(...notes.splice(0), ...linesOf(grading, result, { ...context, noted }, true));
    if (!result.problem) red = firstOpen(result.checks)?.id;
    grader.prepare();
    types = wantsTypes(result) ? typeCheckOf(grading, true) : undefined;
    void types?.problemOf(result).then((problem) => {
      const rowsMax = rowsBelow(grading, report.above());
      if (problem) report.say(...typeLines(problem, subject.pathOf, context.paint, rowsMax));
    });
  };

  try {
    for (let isFirst = true; ; isFirst = false) {
      const { signal } = saved;
      await gradeAndSay(openReport(context, head, isFirst), signal).catch((error: unknown) => {
        if (error !== signal.reason) throw error;
      });
      if (!signal.aborted) await once(signal, 'abort');
      saved = new AbortController();
      types?.stop();
      await untilThere(folder, lab.files);
    }
  } finally {
    types?.stop();
    following.close();
    await grader.close();
  }
};
