/**
 * Grades one submission on Gradescope. The arguments are a folder and the labs: `autograder.ts /autograder 07,08`.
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
import { listed } from '../../context/layout.ts';
import { findSandbox } from '../../grading/node/sandbox.ts';
import { readClassFile } from '#labs/harness/context/class-file.ts';
import { LIST_FILE, readClassList, type Listed } from '../cohort/list.ts';
import { gradescopeSender } from '../cohort/owners/gradescope-export.ts';
import { matchOf } from '../cohort/owners/match.ts';
import { createRoster } from '../cohort/owners/roster.ts';
import { gradeOnTerms, termsOf } from '../cohort/terms.ts';
import { FORMATS } from '../formats/formats.ts';
import { labsNamed } from '../labs.ts';
import { writeReportFile } from '../reports.ts';
import { takeSubmission } from '../submissions/submission.ts';

const METADATA = z.object({
  created_at: z.string(),
  users: z
    .array(z.object({ email: z.string(), name: z.string(), sid: z.coerce.string().nullish() }))
    .min(1),
});

const [folder = '/autograder', labNumbers = ''] = process.argv.slice(2);

type User = z.infer<typeof METADATA>['users'][number];

/**
 * The students who handed in the submission. A student without a row in the class list gets the e-mail address as a
 * name.
 */
const teamOf = (
  users: readonly User[],
  list: readonly Listed[] | undefined,
): { readonly team: readonly Listed[]; readonly notes: readonly string[] } => {
  const roster = createRoster(list ?? [], undefined);
  const clues = { files: [], isFolder: true, seeds: [] };
  const team = users.map(({ name, email, sid }): Listed => {
    const { student } = matchOf(roster, gradescopeSender(name, [email, sid]), clues);
    return student ?? { name: email, also: [], fullName: name };
  });
  const unlisted = team.filter((student) => list && !list.includes(student));
  const notes = unlisted.map(
    ({ name }) =>
      `${name} is not on the class list, so the questions in answers.ts may not be yours. Tell your teacher`,
  );
  const partners = team.slice(1).map(({ name }) => name);
  if (partners.length > 0) notes.push(`handed in with ${listed(partners)}`);
  return { team, notes };
};

const results = path.join(folder, 'results/results.json');
const { kind, write } = FORMATS.gradescope;

const clean = mkdtempSync(path.join(tmpdir(), 'murmuration-graded-'));
try {
  const text = readFileSync(path.join(folder, 'submission_metadata.json'), 'utf8');
  const metadata = METADATA.parse(JSON.parse(text));
  const file = path.join(folder, 'source', LIST_FILE);
  const list = existsSync(file) ? await readClassList(file) : undefined;
  const { team, notes } = teamOf(metadata.users, list);
  const labs = labsNamed(labNumbers);
  const submission = path.join(folder, 'submission');
  const taken = await takeSubmission([submission], clean, labs);
  const [first, ...partners] = team as [Listed, ...Listed[]];
  const student = { ...first, handedIn: metadata.created_at };
  const classFile = readClassFile(ROOT);
  const classmates = (list ?? []).filter((each) => !team.includes(each));
  const roster = createRoster([student, ...partners, ...classmates], classFile);
  const entrant = { student, partners, taken, own: [], disputed: [] };
  const terms = termsOf(entrant, { labs, roster, classFile });
  await gradeOnTerms({
    ...terms,
    submission: { ...terms.submission, notes: [...notes, ...terms.submission.notes] },
    sandbox: await findSandbox(),
    onChange: (grade) => writeReportFile(results, kind, write(grade)),
  });
} catch (error) {
  // Without a results file, Gradescope shows no helpful message.
  const output = `Nothing was graded. Tell your teacher: ${messageOf(error)}`;
  if (!existsSync(results))
    writeReportFile(results, kind, `${JSON.stringify({ score: 0, output })}\n`);
  throw error;
} finally {
  discardFolder(clean);
}
