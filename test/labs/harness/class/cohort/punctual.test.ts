/** Which files of an earlier run count as a student's punctual version, and which version is the better one. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { adjustmentsOf } from '#labs/harness/class/cohort/adjustments.ts';
import { takeAll } from '#labs/harness/class/cohort/entrants.ts';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { labsOfFolder } from '#labs/harness/class/cohort/last-run.ts';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import { betterOf } from '#labs/harness/class/cohort/punctual/better.ts';
import { keptByEarlierRelease } from '#labs/harness/class/cohort/punctual/earlier-release.ts';
import { withPunctualVersions } from '#labs/harness/class/cohort/punctual/find.ts';
import { keepPunctual } from '#labs/harness/class/cohort/punctual/kept.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { CLASS, writeFiles } from '../classes.ts';

afterAll(cleanUp);

const [LAB] = labsNamed('02');
const at = (day: number) => new Date(2027, 2, day, 9).toISOString().replace('.000', '');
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
  status = day > 5 ? 'Submitted for grading - 2 days late' : 'Submitted for grading',
): Run => [
  `${HEADING}\nParticipant 1,ann,${status},,"${day} March 2027, 9:00 AM",-\n`,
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
    records = keepPunctual(out, entrants, records ?? (await keptByEarlierRelease(out, entrants)));
  }
  return withPunctualVersions(entrants, records, out, temporary());
};

/** The text of ann's punctual version, or else the penalty of her only one. */
const outcomeOf = (all) => {
  const [ann] = all.entrants;
  const folder = ann.punctual.get(LAB)?.folderOf(LAB);
  if (folder) return readFileSync(join(folder, 'frames.ts'), 'utf8');
  return adjustmentsOf(ann, all)[0].penaltyPercent;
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
  ['no punctual one', [moodle(6, 'a'), moodle(LATE, 'b')], 20],
  ['a late upload without the lab', [moodle(EARLY, 'a'), moodle(LATE, '')], 'a'],
  ['the same files again', [moodle(EARLY, 'a'), moodle(LATE, 'a')], 0],
  ['an old worksheet', [moodle(EARLY, 'a'), moodle(EARLY, 'b'), moodle(LATE, 'b')], 'a'],
  ['a reopened attempt', [moodle(EARLY, 'a'), moodle(LATE, 'b', 'Reopened')], 0],
  ['a later date in Moodle', [moodle(6, 'a', 'Submitted for grading'), moodle(LATE, 'b')], 'a'],
  ["the teacher's times", [listed(EARLY, 'a'), listed(LATE, 'b')], 'a'],
  ['a corrected time', [listed(EARLY, 'a'), listed(LATE, 'a'), listed(LATE, 'b')], 20],
  ['a time that was not known', [listed(undefined, 'a'), listed(LATE, 'b')], 20],
  ['a date that was too late', [withDue(9, listed(6, 'a')), listed(LATE, 'b')], 20],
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
  const flags = flagsIn(all)(all.entrants[0], { labs: [{ checks: [] }] });
  expect(flags).toContainEqual({ kind: 'files', text, empties: [LAB] });
});

describe('a folder of an earlier release', () => {
  const folderWith = async (notes: string, also = '') => {
    const out = temporary();
    const { submission } = (await entrantsOf(moodle(EARLY, 'a'))).entrants[0].taken;
    const sum = { points: 0, pointsMax: 0, labs: [], complete: true, questions: 'class' };
    const grade = { schema: 'murmuration/grade/1', kit: { version: '', checks: '' }, ...sum };
    writeFiles(out, {
      'marks.csv': `student,also,points,lab 02,notes,platform id\nann,${also},80,80,${notes},Participant 1\n`,
      'students/ann/grade.json': JSON.stringify({ ...grade, student: 'ann', submission }),
      [`students/ann/${LAB.name}/frames.ts`]: 'a',
    });
    return out;
  };

  it('keeps its labs', async () => {
    expect(await labsOfFolder(await folderWith(''))).toEqual([LAB]);
    expect(await labsOfFolder(temporary())).toBeUndefined();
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
  [90, 100, 'pass', 90, 0],
  [70, 100, 'pass', 100, 20],
  [80, 100, 'pass', 100, 20],
  [0, 100, 'environment', 0, 0],
])(
  'of %d punctual and %d late points (%s), %d count, less %d%%',
  async (early, late, verdict, points, penalty) => {
    const all = await after([moodle(EARLY, 'a'), moodle(LATE, 'b')]);
    const gradeOf = (each: number, checks = []) => ({
      labs: [{ lab: '02', points: each, pointsMax: 100, checks }],
    });
    const { entrant, grade } = betterOf(
      all.entrants[0],
      all,
      gradeOf(late),
      gradeOf(early, [{ verdict }]),
    );
    expect([grade.points, adjustmentsOf(entrant, all)[0].penaltyPercent]).toEqual([
      points,
      penalty,
    ]);
    const text = readFileSync(join(entrant.taken.folderOf(LAB), 'frames.ts'), 'utf8');
    expect(text).toBe(penalty === 0 ? 'a' : 'b');
  },
);
