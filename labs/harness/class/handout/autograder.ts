/**
 * Grades one submission on Gradescope: `autograder.ts /autograder 07,08`.
 *
 * The results are written after each check. If Gradescope stops the grading at its time limit, the checks so far have
 * their points.
 */
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as z from 'zod';
import { messageOf } from '#contracts/faults.ts';
import { ROOT } from '#start/built.mjs';
import { discardFolder } from '#start/busy-files.mjs';
import { findSandbox } from '../../grading/sandbox.ts';
import { readClassFile } from '#labs/harness/context/class-file.ts';
import { LIST_FILE, readClassList, type Listed } from '../cohort/list.ts';
import { ownerOf } from '../cohort/owners.ts';
import { termsOf } from '../cohort/terms.ts';
import { FORMATS } from '../formats/formats.ts';
import { gradeStudent } from '../grade-student.ts';
import { labsNamed } from '../labs.ts';
import { writeReportFile } from '../reports.ts';
import { takeSubmission } from '../submissions/submission.ts';

const METADATA = z.object({
  created_at: z.string(),
  users: z.array(z.object({ email: z.string(), name: z.string() })).min(1),
});

const [folder = '/autograder', labNumbers = ''] = process.argv.slice(2);

/** Without a class list, students are called by their e-mail addresses. */
const studentOf = (
  { users }: z.infer<typeof METADATA>,
  list: readonly Listed[] | undefined,
): { readonly student: Listed; readonly notes: readonly string[] } => {
  const [{ email }] = users as [(typeof users)[number]];
  const unlisted = { name: email, also: [] };
  if (!list) return { student: unlisted, notes: [] };
  const found = users.map((user) => ownerOf(list, { name: user.email, also: [user.name] }));
  const student = found.find((each) => each !== undefined);
  if (student) return { student, notes: [] };
  const note = `${email} is not on the class list, so the questions in answers.ts were not yours. Tell your teacher`;
  return { student: unlisted, notes: [note] };
};

const results = path.join(folder, 'results/results.json');
const { kind, write } = FORMATS.gradescope;

const clean = mkdtempSync(path.join(tmpdir(), 'murmuration-graded-'));
try {
  const text = readFileSync(path.join(folder, 'submission_metadata.json'), 'utf8');
  const metadata = METADATA.parse(JSON.parse(text));
  const file = path.join(folder, 'source', LIST_FILE);
  const list = existsSync(file) ? await readClassList(file) : undefined;
  const { student, notes } = studentOf(metadata, list);
  const labs = labsNamed(labNumbers);
  const submission = path.join(folder, 'submission');
  const taken = await takeSubmission([submission], clean, labs);
  const entrant = {
    student: { ...student, handedIn: metadata.created_at, places: [submission] },
    taken,
  };
  const terms = termsOf(entrant, { entrants: [entrant], labs }, readClassFile(ROOT));
  await gradeStudent({
    ...terms,
    submission: { ...terms.submission, notes: [...notes, ...terms.submission.notes] },
    sandbox: await findSandbox(),
    onChange: (grade) => writeReportFile(results, kind, write(grade)),
  });
} catch (error) {
  // Without this file, Gradescope says nothing that helps.
  const output = `Nothing was graded. Tell your teacher: ${messageOf(error)}`;
  if (!existsSync(results))
    writeReportFile(results, kind, `${JSON.stringify({ score: 0, output })}\n`);
  throw error;
} finally {
  discardFolder(clean);
}
