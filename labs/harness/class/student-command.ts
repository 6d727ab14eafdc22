/** `npm run grade`: grades every lab of one learner. */
import { statSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import { envelope, giveReason, printJson, wantsJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLines } from '#reference/terminal/replaced.ts';
import {
  withoutIdle,
  wordsBesides,
  type ParsedArgs,
  type OptionSpec,
  type Word,
} from '#reference/terminal/words.ts';
import { systemAdvice } from '#start/system-errors.mjs';
import { allLabs, LABS } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { COLUMNS_MAX, field } from '../context/layout.ts';
import { shown } from '../context/places.ts';
import { classNotes, classOf } from '../context/questions.ts';
import { signalsHandled } from '../context/signals.ts';
import { remember } from '../learner/remember.ts';
import { fingerprintOf } from '../learner/progress.ts';
import { reasonOf } from '../verdict/reason.ts';
import { noteUpgrade } from '../learner/upgrade.ts';
import { findSandbox, SANDBOX_LIMITS } from '../grading/node/sandbox.ts';
import { exitCodeOf } from '../grading/result.ts';
import { termsOf } from './asked.ts';
import type { Command } from './command.ts';
import { type Grade, gradeSchema } from './document.ts';
import { FORMATS } from './formats/formats.ts';
import { gradeStudent } from './grade-student.ts';
import { labsNamed, labsOfClass } from './labs.ts';
import { checkReportFile, createReports, type Report } from './reports.ts';
import { linesOf, progressOf } from './student-lines.ts';

const formatWords = Object.entries(FORMATS).map(([name, { summary }]): [string, Word] => [
  name,
  { value: 'FILE', summary },
]);

const optionSpec: OptionSpec = {
  of: { value: 'PATH', summary: 'grades that folder or zip file instead, or `solution`' },
  as: { value: 'NAME', summary: 'asks the questions of that student of your class' },
  to: { value: 'DIR', summary: 'writes all formats into that folder' },
  ...Object.fromEntries(formatWords),
  json: { summary: 'prints the result as JSON' },
  envelope,
  schema: { summary: 'prints the JSON Schema of the result' },
  help: { summary: 'these lines' },
};

/** The folder for the reports if the user names no file. */
const REPORTS = 'reports';
const BY_DEFAULT = [FORMATS.html, FORMATS.result];

interface Wanted {
  readonly reports: readonly Report[];
  /** Whether the user asked for these files. If so, a grading without them is of no use. */
  readonly isNamed: boolean;
}

const reportsFor = ({ values }: ParsedArgs, { places }: CommandContext): Wanted => {
  const folder = values.get('to');
  const all = folder === undefined ? [] : Object.values(FORMATS);
  const inFolder = all.map((format) => ({
    path: path.resolve(places.here, folder!, format.file),
    format,
  }));
  const single = Object.entries(FORMATS).flatMap(([name, format]) => {
    const file = values.get(name);
    return file === undefined ? [] : [{ path: path.resolve(places.here, file), format }];
  });
  const named = [...inFolder, ...single];
  if (
    folder !== undefined &&
    statSync(path.resolve(places.here, folder), { throwIfNoEntry: false })?.isFile()
  ) {
    throw new Fault('usage', `to: expected a folder, and ${folder} is a file`);
  }
  for (const { path, format } of named) checkReportFile(path, format.kind);
  if (named.length > 0) return { reports: named, isNamed: true };
  // A grading of somebody else's code must not overwrite the learner's own report.
  const own = values.has('of') ? [] : BY_DEFAULT;
  const reports = own.map((format) => ({
    path: path.join(places.course, REPORTS, format.file),
    format,
  }));
  return { reports, isNamed: false };
};

/** The line about replaced reports. It counts those that are in one folder. */
const aboutReplaced = (files: readonly string[], { places }: CommandContext): string[] => {
  const [folder, ...others] = new Set(files.map((file) => shown(places, path.dirname(file))));
  const names = files.map((file) => shown(places, file));
  return replacedLines(names, others.length === 0 ? folder : undefined);
};

/** Shows one line on a terminal, in place of the previous one. An empty text clears the line. */
const showProgress = (text: string): void => {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001B[2K${text.slice(0, COLUMNS_MAX - 1)}`);
};

const unwritten = (error: unknown): string =>
  error instanceof Fault
    ? error.message
    : (systemAdvice(error) ?? `a report cannot be written: ${(error as Error).message}`);

const run = async (args: ParsedArgs, context: CommandContext): Promise<number> => {
  const { values, rest } = args;
  if (values.has('schema')) {
    withoutIdle(args, wordsBesides(args, ['schema', 'json', 'envelope']), 'with "schema"');
    printJson(z.toJSONSchema(gradeSchema, { io: 'input' }), context.say, 2);
    return EXIT.ok;
  }
  const of = values.get('of');
  const { reports, isNamed } = reportsFor(args, context);
  const labs = rest.length > 0 ? labsNamed(...rest) : (labsOfClass(classOf(context)) ?? LABS);
  const asked = { labs, of, as: values.get('as') };
  if (of === undefined) for (const line of classNotes(context)) context.note(line);
  const terms = await termsOf(asked, context);
  const fingerprints = labs.map((lab) => fingerprintOf(context.places, lab));
  const sandbox = await findSandbox();
  if (of !== undefined) context.note(`this code ${SANDBOX_LIMITS}`);
  const files = createReports(reports);
  let problem: unknown;
  const tryToWrite = (write: () => void): void => {
    try {
      write();
      problem = undefined;
    } catch (error) {
      problem = error;
    }
  };

  let isBegun = false;
  const onChange = (grade: Grade): void => {
    tryToWrite(() => files.update(grade));
    if (!isBegun && isNamed && problem !== undefined) {
      throw problem instanceof Fault ? problem : new Fault('environment', unwritten(problem));
    }
    isBegun = true;
    showProgress(progressOf(grade));
  };
  const grade = await gradeStudent({ ...terms, sandbox, onChange });
  await signalsHandled();
  showProgress('');
  if (of === undefined && asked.as === undefined) {
    for (const [place, lab] of terms.labs.entries()) {
      if (terms.folderOf(lab) === undefined) continue;
      remember(lab, grade.labs[place]!, context, undefined, fingerprints[place]);
      noteUpgrade(lab, grade.labs[place]!, context);
    }
  }
  tryToWrite(() => files.finish(grade));

  const checks = grade.labs.flatMap((result) => result.checks);
  const loading = grade.labs.find((result) => result.problem)?.problem;
  const code = exitCodeOf({ checks, ...(loading && { problem: loading }) });
  giveReason(reasonOf({ checks, problem: loading }));
  // The files in `reports/` are the kit's own, and each grading replaces them.
  const replaced = isNamed ? aboutReplaced(files.replaced(), context) : [];
  if (wantsJson(args)) {
    // This document is also the report `result`: the same for each grading of the same code.
    printJson(grade, context.say, 2);
    for (const line of replaced) context.note(line);
  } else {
    const page = reports.find(({ format }) => format === FORMATS.html) ?? reports[0];
    const report = page && problem === undefined ? shown(context.places, page.path) : undefined;
    const { weights, penalty } = classOf(context) ?? {};
    const raw = 'these are raw points, before any weight or penalty of your class';
    const notes = [...((weights ?? penalty) ? [raw] : []), ...replaced];
    context.say(...linesOf(grade, { of, as: asked.as, report, notes, paint: context.paint }));
  }
  if (problem === undefined) return code;
  for (const line of field('no report', unwritten(problem))) context.note(line);
  if (!isNamed) return code;
  giveReason(unwritten(problem));
  return EXIT.environment;
};

export const student: Command = {
  usage: '[LABS] [OPTIONS]',
  summary: `grades your labs, or those you name, such as 07 gossip. The report is ${REPORTS}/${FORMATS.html.file}`,
  words: optionSpec,
  restMax: allLabs().length,
  run,
};
