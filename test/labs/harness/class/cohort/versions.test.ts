/** Which earlier versions of a lab may count, which of them are graded, and which is the best. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { adjustmentsOf } from '#labs/harness/class/cohort/adjustments.ts';
import { takeAll } from '#labs/harness/class/cohort/entrants.ts';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { labsOfFolder } from '#labs/harness/class/cohort/last-run.ts';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import { bestVersionOf } from '#labs/harness/class/cohort/versions/best.ts';
import { keptBefore } from '#labs/harness/class/cohort/versions/earlier-release.ts';
import { withCandidates } from '#labs/harness/class/cohort/versions/find.ts';
import { keepVersions } from '#labs/harness/class/cohort/versions/kept.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { CLASS, writeFiles } from '../classes.ts';

afterAll(cleanUp);

const [LAB] = labsNamed('02');
const at = (day: number) => `2026-03-${String(day).padStart(2, '0')}T09:00:00Z`;
const TERM = { ...CLASS, due: at(5), penalty: { percentPerDay: 10 } };
const [EARLY, LATE] = [3, 7];

/** A run's list, the text of frames.ts in each folder of its download, and its class. */
type Run = [list: string, work: { [folder: string]: string }, classFile?: object];

const listed = (day: number | undefined, text: string, folder = 'ann'): Run => [
  `name,handedIn\nann,${day ? at(day) : ''}\nben,\n`,
  { [folder]: text },
];

const HEADING =
  'Identifier,Full name,Status,Grade,Last modified (submission),Last modified (grade)';
const moodle = (
  day: number,
  text: string,
  status = day > 5 ? `Submitted for grading - ${day - 5} days late` : 'Submitted for grading',
): Run => [
  `${HEADING}\nParticipant 1,ann,${status},,"${day} March 2026, 9:00 AM",-\n`,
  { ann_1_assignsubmission_file: text },
];

const entrantsOf = async ([list, work, classFile = TERM]: Run) => {
  const place = temporary();
  writeFiles(place, { 'students.csv': list });
  for (const [folder, text] of Object.entries(work))
    writeFiles(join(place, 'in', folder), text ? { 'frames.ts': text } : { 'notes.txt': 'none' });
  const students = await readClassList(join(place, 'students.csv'), () => {});
  const download = { folder: { path: join(place, 'in') }, labs: [LAB], list: students, classFile };
  return takeAll(download, temporary());
};

/** The class after these runs into one folder. */
const after = async (runs: Run[], out = temporary(), between = () => {}) => {
  let [records, entrants] = [undefined, undefined];
  for (const run of runs) {
    between();
    entrants = await entrantsOf(run);
    records = keepVersions(out, entrants, await keptBefore(out, entrants, records));
  }
  return withCandidates(entrants, [...records.punctual, ...records.late], out, temporary());
};

const framesOf = (taken) => readFileSync(join(taken.folderOf(LAB), 'frames.ts'), 'utf8');

/** The texts of ann's earlier versions, each with its late day if it has one, or else the penalty of her only one. */
const outcomeOf = (all) => {
  const [ann] = all.entrants;
  const earlier = ann.candidates
    .get(LAB)
    .map(({ taken, lateness }) => framesOf(taken) + (lateness.lateMinutes / 1440 || ''));
  return earlier.join(' ') || adjustmentsOf(ann, all)[0].penaltyPercent;
};

/** ann's best version if each text earns these points, and the texts in the order of their grading. */
const bestOf = async (all, points: { [text: string]: number }, verdict = 'pass') => {
  const graded = [];
  const { entrant } = await bestVersionOf(all.entrants[0], LAB, all.classFile.penalty, (each) => {
    graded.push(framesOf(each.taken));
    const checks = [{ verdict }];
    return Promise.resolve({ points: points[graded.at(-1)], pointsMax: 100, checks });
  });
  return { entrant, graded: graded.join(' '), text: framesOf(entrant.taken) };
};

const assigned = (owner: string, day: number, work: Run[1]): Run => [
  `name,also,handedIn\n${['ann', 'ben'].map((name) => `${name},${name === owner ? 'x/' : ''},${at(day)}`).join('\n')}`,
  work,
];
const withDue = (day: number, [list, work]: Run): Run => [list, work, { ...TERM, due: at(day) }];

it.each<[string, Run[], string | number]>([
  ['a late upload', [moodle(EARLY, 'a'), moodle(LATE, 'b')], 'a'],
  ['two late uploads', [moodle(EARLY, 'a'), moodle(LATE, 'b'), moodle(LATE, 'c')], 'a'],
  ['two punctual ones', [moodle(EARLY, 'a'), moodle(4, 'b'), moodle(LATE, 'c')], 'b'],
  ['no late one', [moodle(EARLY, 'a'), moodle(4, 'b')], 0],
  ['no punctual one', [moodle(6, 'a'), moodle(LATE, 'b')], 'a1'],
  ['three days', [moodle(EARLY, 'a'), moodle(6, 'b'), moodle(7, 'c'), moodle(9, 'd')], 'a b1 c2'],
  ['the same late files again', [moodle(6, 'a'), moodle(9, 'a')], 10],
  ['an old worksheet of late work', [moodle(6, 'a'), moodle(6, 'b'), moodle(9, 'c')], 'a1'],
  ['a later date', [moodle(4, 'a'), moodle(6, 'b'), withDue(6, moodle(9, 'c'))], 'b'],
  ['a corrected late time', [listed(6, 'a'), listed(8, 'a'), listed(9, 'b')], 'a3'],
  [
    'a date that only Moodle has',
    [moodle(6, 'a'), moodle(9, 'b')].map(([list, work]) => [
      list,
      work,
      { ...TERM, due: undefined },
    ]),
    'a1',
  ],
  ['a late upload without the lab', [moodle(EARLY, 'a'), moodle(LATE, '')], 'a'],
  ['the same files again', [moodle(EARLY, 'a'), moodle(LATE, 'a')], 0],
  ['an old worksheet', [moodle(EARLY, 'a'), moodle(EARLY, 'b'), moodle(LATE, 'b')], 'a'],
  ['a reopened attempt', [moodle(EARLY, 'a'), moodle(LATE, 'b', 'Reopened')], 0],
  ['a later date in Moodle', [moodle(6, 'a', 'Submitted for grading'), moodle(LATE, 'b')], 'a'],
  ["the teacher's times", [listed(EARLY, 'a'), listed(LATE, 'b')], 'a'],
  ['a corrected time', [listed(EARLY, 'a'), listed(LATE, 'a'), listed(LATE, 'b')], 20],
  ['a time that was not known', [listed(undefined, 'a'), listed(LATE, 'b')], 20],
  ['a date that was too late', [withDue(9, listed(6, 'a')), listed(LATE, 'b')], 'a1'],
  ['another name of the file', [listed(EARLY, 'a'), listed(LATE, 'b', 'ann (1)')], 'a'],
  [
    "Canvas's mark",
    [listed(undefined, 'a', 'ann_47_90_mine'), listed(undefined, 'b', 'ann_LATE_47_91_mine')],
    'a',
  ],
  [
    'an assigned file',
    [assigned('ann', EARLY, { x: 'a' }), assigned('ann', LATE, { ann: 'b' })],
    'a',
  ],
  [
    "a file that is ben's now",
    [assigned('ann', EARLY, { x: 'a' }), assigned('ben', LATE, { x: 'a', ann: 'b' })],
    20,
  ],
  [
    "a file that is gone, and was not ann's",
    [assigned('ann', EARLY, { x: 'a' }), assigned('nobody', LATE, { ann: 'b' })],
    20,
  ],
])('after %s', async (_, runs, outcome) => {
  expect(outcomeOf(await after(runs))).toBe(outcome);
});

it('leaves the mark empty if the copy is gone', async () => {
  const out = temporary();
  const remove = () => rmSync(join(out, 'punctual'), { recursive: true, force: true });
  const all = await after([moodle(EARLY, 'a'), moodle(LATE, 'b')], out, remove);
  const text = expect.stringMatching(/punctual\/ann\/.* changed or deleted/);
  const { entrant } = await bestOf(all, { b: 100 });
  const flags = flagsIn(all)(entrant, { labs: [{ checks: [] }] });
  expect(flags).toContainEqual({ kind: 'files', text, empties: [LAB] });
});

describe('a folder of an earlier release', () => {
  const folderWith = async (notes: string, also = '', minutesLate = '') => {
    const out = temporary();
    const { submission } = (await entrantsOf(moodle(EARLY, 'a'))).entrants[0].taken;
    const sum = { points: 0, pointsMax: 0, labs: [], complete: true, questions: 'class' };
    const grade = { schema: 'murmuration/grade/1', kit: { version: '', checks: '' }, ...sum };
    writeFiles(out, {
      'marks.csv': `student,also,points,lab 02,notes,platform id,lab 02 minutes late\nann,${also},80,80,${notes},Participant 1,${minutesLate}\n`,
      'students/ann/grade.json': JSON.stringify({ ...grade, student: 'ann', submission }),
      [`students/ann/${LAB.name}/frames.ts`]: 'a',
    });
    return out;
  };

  it('keeps its labs', async () => {
    expect(await labsOfFolder(await folderWith(''))).toEqual([LAB]);
    expect(await labsOfFolder(temporary())).toBeUndefined();
  });

  it('keeps the late version of its last run', async () => {
    const out = await folderWith('1 day late', '', '1440');
    expect(outcomeOf(await after([moodle(9, 'b')], out))).toBe('a1');
  });

  it.each([
    ['', '', 'b', 'a'],
    ['', '', 'a', 20],
    ['1 day late', '', 'b', 20],
    ['the time is not known', '', 'b', 20],
    ['handed in with ben', '', 'b', 20],
    ['', 'x/', 'b', 20],
  ])('with the notes "%s" and the file "%s", before %s', async (notes, also, text, outcome) => {
    expect(outcomeOf(await after([moodle(LATE, text)], await folderWith(notes, also)))).toBe(
      outcome,
    );
  });
});

it.each([
  [{ a: 90 }, 'a', 'a', 0],
  [{ a: 50, b: 100 }, 'a b', 'b', 10],
  [{ a: 85, b: 90 }, 'a b', 'a', 0],
  [{ a: 70, b: 0, c: 100 }, 'a b c', 'c', 20],
  [{ a: 72, b: 80, c: 90 }, 'a b c', 'a', 0],
])('with the points %j, "%s" are graded, and %s counts', async (points, order, best, penalty) => {
  const all = await after([moodle(EARLY, 'a'), moodle(6, 'b'), moodle(LATE, 'c')]);
  const { entrant, graded, text } = await bestOf(all, points);
  const [{ penaltyPercent }] = adjustmentsOf(entrant, all);
  expect([graded, text, penaltyPercent]).toEqual([order, best, penalty]);
});

it('grades the newest version first if lateness costs nothing', async () => {
  const free = ([list, work]: Run): Run => [list, work, { ...TERM, penalty: undefined }];
  const all = await after([moodle(EARLY, 'a'), moodle(6, 'b'), moodle(LATE, 'c')].map(free));
  expect(await bestOf(all, { c: 100 })).toMatchObject({ graded: 'c', text: 'c' });
  expect(await bestOf(all, { c: 0, b: 100 })).toMatchObject({ graded: 'c b', text: 'b' });
});

it('chooses a version that was not graded to the end, so that the mark stays empty', async () => {
  const all = await after([moodle(EARLY, 'a'), moodle(LATE, 'b')]);
  expect(await bestOf(all, { a: 0 }, 'environment')).toMatchObject({ graded: 'a', text: 'a' });
});
