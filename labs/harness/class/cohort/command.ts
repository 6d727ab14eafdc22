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
import { zonesText } from './deadline.ts';
import { DECISIONS_FILE, offerDecisions, readDecisions } from './decisions.ts';
import { withEarlyLabs, withoutEarlyLabs } from './early-labs.ts';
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
  waitingLines,
  whyNoTimes,
  zoneLines,
} from './lines.ts';
import { withReadings } from './readings.ts';
import { checkReport, writeReport } from './report.ts';
import { readRequest, type CohortRequest, optionSpec } from './request.ts';
import { gradeAll } from './run.ts';
import { withSimilarFlags } from './similar.ts';
import { checkTimesReadable } from './unknown-worksheet.ts';
import { emptyLabLines, uploadLines } from './upload/lines.ts';
import {
  emptyUploadOf,
  layoutsFor,
  type Upload,
  uploadOf,
  writeUpload,
  writtenAfter,
  writtenBefore,
} from './upload/upload.ts';
import { keptBefore } from './versions/earlier-release.ts';
import { withCandidates } from './versions/find.ts';
import { keepVersions } from './versions/kept.ts';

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
  const taken = withEarlyLabs(await takeAll(request, temporaryFolder()), request.areLabsNamed);
  const students = taken.entrants.map(({ student }) => student);
  const names = students.map(({ name }) => name);
  const { labs } = withoutEarlyLabs(taken);
  const decisions = await readDecisions(out, students, labs, taken.classFile, taken.earlyLabs);
  const entrants = {
    ...taken,
    entrants: taken.entrants.map((each) => ({
      ...each,
      decisions: decisions.of.get(each.student) ?? [],
    })),
  };
  const counting = withoutEarlyLabs(entrants);
  const layouts = layoutsFor(out, platform, counting);
  checkReport(out, names);
  const history = readHistory(out);
  const lastRun = await readLastRun(out, names, history);
  const hasSameLabs = history?.labs?.join() === taken.labs.map(({ number }) => number).join();
  checkDecisionsFit(lastRun, counting, hasSameLabs);
  const written = history?.written ?? layouts.flatMap((each) => writtenBefore(out, each, counting));
  return { entrants, decisions, layouts, history, lastRun, written };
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
  const { out, classFile, withSemicolon, areLabsNamed } = request;
  const { decisions, layouts, history, lastRun, ...read } = await readClass(request);
  mkdirSync(path.join(out, 'students'), { recursive: true });
  const { entrants: taken, readings } = await withReadings(read.entrants, history?.readings ?? []);
  const kept = keepVersions(out, taken, await keptBefore(out, taken, history));
  const lasting = { labs: taken.labs.map(({ number }) => number), areLabsNamed, ...kept, readings };
  const before = {
    ...lasting,
    ...(history?.zones && { zones: history.zones }),
    written: read.written,
    decided: [],
    lastRun,
  };
  writeHistory(out, before);
  offerDecisions(out, withSemicolon);
  const records = [...kept.punctual, ...kept.late];
  const entrants = await withCandidates(taken, records, out, temporaryFolder());
  const counting = withoutEarlyLabs(entrants);
  for (const line of beginningLines(request, counting)) note(line);

  const sandbox = await findSandbox();
  note(`students' code ${SANDBOX_LIMITS}`);
  const replaced: string[] = [];
  const results = await gradeAll(entrants, {
    sandbox,
    out,
    onKept(count) {
      if (count > 0) note(`${counted(count, 'result')} of an earlier run did not change`);
    },
    onGraded: (progress) => note(progressLine(progress)),
    onReplaced: (file) => replaced.push(file),
  });
  // The import is lazy, because this module loads a compiler, which `help` does not need.
  const { sameText } = await import('../report/same-text.ts');
  const groups = await sameText({ labs: counting.labs, students: results });
  const students = withSimilarFlags(results, groups);
  const uploads = layouts.map((layout) =>
    entrants.isPreview ? emptyUploadOf(layout, students) : uploadOf(layout, students, read.written),
  );
  const zones = zonesText(classFile, entrants.labs);
  const graded: Cohort = {
    ...(classFile && { class: classFile }),
    labs: counting.labs,
    earlyLabs: entrants.earlyLabs ?? [],
    students: students.map((each) => withPlatformFlags(each, uploads)),
    changes: changesSince(lastRun, students, layouts, zones === history?.zones ? undefined : zones),
    strays: entrants.strays.map((claim) => ({
      file: claim.delivery.files[0]!,
      text: strayText(claim),
    })),
    withSemicolon,
  };
  // A grade is written to `history.json` before it is written to a file that can be uploaded.
  const written = writtenAfter(read.written, uploads);
  writeHistory(out, { ...before, written });
  replaced.push(...(await writeReport(out, graded, groups)));
  for (const upload of uploads) replaced.push(...(await writeUpload(out, upload)));

  const pathOf = (file: string): string => shown(places, path.join(out, file));
  const offered = entrants.isPreview ? [] : uploads;
  const lines = [
    ...request.unreadFields.flatMap(unreadFieldLines),
    ...unusedLines(request, counting, decisions, pathOf(DECISIONS_FILE)),
    ...leftOutLines(request, entrants),
    ...waitingLines(entrants),
    ...zoneLines(counting),
    ...openLines(graded, whyNoTimes(counting)),
    ...changeLines(graded),
    ...offered.flatMap((upload) => uploadLines(upload, graded, pathOf, read.written.length > 0)),
    ...(offered.length > 0 ? emptyLabLines(graded, args) : []),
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
  writeHistory(out, { ...lasting, zones, written, decided: decidedOf(students) });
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
