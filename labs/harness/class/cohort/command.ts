/** `npm run grade cohort`: grades a class. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { isEnvelopeOpen, printJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLines } from '#reference/terminal/replaced.ts';
import { capital } from '#reference/terminal/words.ts';
import { counted, field } from '../../context/layout.ts';
import { shown } from '../../context/places.ts';
import { unreadFieldLines } from '../../context/schedule.ts';
import { findSandbox, SANDBOX_LIMITS } from '../../grading/node/sandbox.ts';
import type { Command } from '../command.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { changesSince, decidedOf } from './changes.ts';
import { DECISIONS_FILE, offerDecisions, readDecisions } from './decisions.ts';
import { takeAll } from './entrants.ts';
import { type Flag, strayText } from './flags.ts';
import {
  type Cohort,
  type GradedStudent,
  markMaxOf,
  markOf,
  notesOf,
  rawPointsOf,
} from './graded.ts';
import { readHistory, writeHistory } from './history.ts';
import { checkDecisionsFit, readLastRun } from './last-run.ts';
import {
  beginningLines,
  changeLines,
  leftOutLines,
  openLines,
  progressLine,
  unusedLines,
  whyNoTimes,
} from './lines.ts';
import { keptByEarlierRelease } from './punctual/earlier-release.ts';
import { withPunctualVersions } from './punctual/find.ts';
import { keepPunctual } from './punctual/kept.ts';
import { checkReport, writeReport } from './report.ts';
import { readRequest, type CohortRequest, optionSpec } from './request.ts';
import { gradeAll } from './run.ts';
import { checkTimesReadable } from './unknown-worksheet.ts';
import { emptyLabLines, uploadLines } from './upload/lines.ts';
import {
  layoutsFor,
  type Upload,
  uploadOf,
  writeUpload,
  writtenAfter,
  writtenBefore,
} from './upload/upload.ts';

const marksOf = (out: string, { students, strays = [], changes = [] }: Cohort) => ({
  report: path.join(out, 'index.html'),
  students: students.map((graded) => {
    const { student, complete } = graded.grade;
    const points = markOf(graded) ?? null;
    return {
      student,
      points,
      pointsMax: markMaxOf(graded),
      rawPoints: rawPointsOf(graded) ?? null,
      complete: complete && points !== null,
      notes: notesOf(graded),
    };
  }),
  strays,
  changes,
});

/** Reads the class, the teacher's decisions and the last run. Unclear input is refused before anything is written. */
const readClass = async (request: CohortRequest) => {
  const { out, platform } = request;
  checkTimesReadable(request.list, request.classFile);
  const taken = await takeAll(request, temporaryFolder());
  const students = taken.entrants.map(({ student }) => student);
  const names = students.map(({ name }) => name);
  const decisions = await readDecisions(out, students, taken.labs, taken.classFile);
  const entrants = {
    ...taken,
    entrants: taken.entrants.map((each) => ({
      ...each,
      decisions: decisions.of.get(each.student) ?? [],
    })),
  };
  const layouts = layoutsFor(out, platform, entrants);
  checkReport(out, names);
  const history = readHistory(out);
  const lastRun = await readLastRun(out, names, history);
  checkDecisionsFit(lastRun, entrants);
  const written = history?.written ?? layouts.flatMap((each) => writtenBefore(out, each, entrants));
  const before = { labs: taken.labs.map(({ number }) => number), written, decided: [], lastRun };
  return { entrants, decisions, layouts, before, kept: history?.punctual };
};

/** The same student, with flags for what the uploads have found on the platform. */
const withPlatformFlags = (graded: GradedStudent, uploads: readonly Upload[]): GradedStudent => {
  const flags = uploads.flatMap(({ layout, merged }) =>
    (merged.get(graded)?.notes ?? []).map((note): Flag => ({
      kind: 'platform',
      text: `in ${capital(layout.platform)}, ${note}`,
    })),
  );
  return { ...graded, flags: [...graded.flags, ...flags] };
};

const run: Command['run'] = async (args, { places, note, say }) => {
  const request = await readRequest(args, places);
  const { out, classFile, withSemicolon } = request;
  const { entrants: taken, decisions, layouts, kept, ...read } = await readClass(request);
  mkdirSync(path.join(out, 'students'), { recursive: true });
  const punctual = keepPunctual(out, taken, kept ?? (await keptByEarlierRelease(out, taken)));
  const before = { ...read.before, punctual };
  writeHistory(out, before);
  offerDecisions(out, withSemicolon);
  const entrants = await withPunctualVersions(taken, punctual, out, temporaryFolder());
  for (const line of beginningLines(request, entrants)) note(line);

  const sandbox = await findSandbox();
  note(`students' code ${SANDBOX_LIMITS}`);
  const replaced: string[] = [];
  const students = await gradeAll(entrants, {
    sandbox,
    out,
    onKept(count) {
      if (count > 0) note(`${counted(count, 'result')} of an earlier run did not change`);
    },
    onGraded: (progress) => note(progressLine(progress)),
    onReplaced: (file) => replaced.push(file),
  });
  const uploads = layouts.map((layout) => uploadOf(layout, students, before.written));
  const graded: Cohort = {
    ...(classFile && { class: classFile }),
    labs: entrants.labs,
    students: students.map((each) => withPlatformFlags(each, uploads)),
    changes: changesSince(before.lastRun, students, layouts),
    strays: entrants.strays.map((claim) => ({
      file: claim.delivery.files[0]!,
      text: strayText(claim),
    })),
    withSemicolon,
  };
  // A grade is written to `history.json` before it is written to a file that can be uploaded.
  const written = writtenAfter(before.written, uploads);
  writeHistory(out, { ...before, written });
  replaced.push(...(await writeReport(out, graded)));
  for (const upload of uploads) replaced.push(...(await writeUpload(out, upload)));

  const pathOf = (file: string): string => shown(places, path.join(out, file));
  const lines = [
    ...request.unreadFields.flatMap(unreadFieldLines),
    ...unusedLines(request, entrants, decisions, pathOf(DECISIONS_FILE)),
    ...leftOutLines(request, entrants),
    ...openLines(graded, whyNoTimes(entrants)),
    ...changeLines(graded),
    ...uploads.flatMap((upload) => uploadLines(upload, graded, pathOf, before.written.length > 0)),
    ...(uploads.length > 0 ? emptyLabLines(graded, args) : []),
  ];
  const result = { ...marksOf(out, graded), replaced: replaced.length > 0 };
  if (request.json) {
    for (const line of lines) note(line);
    printJson(isEnvelopeOpen() ? result : { ok: true, result }, say, 2);
  } else {
    const names = replaced.map((file) => shown(places, file));
    say(
      '',
      ...replacedLines(names, shown(places, out)).flatMap((line) => field('note', line)),
      ...lines,
      `     open      ${shown(places, result.report)}`,
    );
  }
  // The marks of the last run are removed from `history.json` only after the differences are printed.
  writeHistory(out, { labs: before.labs, punctual, written, decided: decidedOf(students) });
  return EXIT.ok;
};

export const cohort: Command = {
  usage: 'SUBMISSIONS OUT [PLATFORM]',
  summary:
    'grades a class. With `moodle` or `canvas` after OUT, it also writes the files that this platform imports',
  words: optionSpec,
  restMax: 3,
  run,
};
