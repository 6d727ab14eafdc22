/** Formats the lines that `npm run grade cohort` prints before, during and after the grading. */
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { printable } from '#reference/terminal/printable.ts';
import type { Lab } from '#labs/catalog.ts';
import { counted, field, hanging, listed } from '../../context/layout.ts';
import { timeText } from '../../context/schedule-text.ts';
import { dueOf, hasMarkingRules, scheduleLines } from '../../context/schedule.ts';
import { grouped } from '../report/grouped.ts';
import { changeText } from './changes.ts';
import { deadlineOf, hasLocalTime, zonesText } from './deadline.ts';
import type { Decisions } from './decisions.ts';
import type { Entrants } from './entrants.ts';
import { type Flag, TO_ASSIGN } from './flags.ts';
import { type Cohort, markMaxOf, markOf, whyEmpty } from './graded.ts';
import { isTimedByGit } from './lateness.ts';
import { OWN_COLUMNS } from './list.ts';
import { decisionsNextTo } from './other-folders.ts';
import type { CohortRequest } from './request.ts';
import type { CohortProgress } from './run.ts';
import { unreadWorksheetText } from './unknown-worksheet.ts';

const MINUTE_MS = 60_000;

const line = (name: string, text: string): string[] => field(name, printable(text));

const REASONS_MAX = 3;

const numbersOf = (labs: readonly Lab[]): readonly string[] => labs.map(({ number }) => number);

/**
 * Returns the first few reasons why git gave no time, if the times of this class should come from git and it gave none.
 */
export const whyNoTimes = (all: Entrants): readonly string[] => {
  const times = all.entrants.flatMap((entrant) =>
    all.labs
      .filter((lab) => deadlineOf(entrant, all.classFile, lab) && isTimedByGit(entrant, all, lab))
      .flatMap((lab) => entrant.taken.commitTimes?.get(lab) ?? []),
  );
  const reasons = times.flatMap((time) => ('whyUnknown' in time ? time.whyUnknown : []));
  return reasons.length === times.length ? [...new Set(reasons)].slice(0, REASONS_MAX) : [];
};

/** Returns the lines that are printed before the grading begins. */
export const beginningLines = (
  { classFile, list, labs: named, areLabsKept }: CohortRequest,
  everybody: Entrants,
): readonly string[] => {
  const { entrants, labs } = everybody;
  const numbers = listed(numbersOf(labs));
  const all = areLabsKept ? ', as in the last run' : named ? '' : ': all that somebody worked on';
  const of = classFile ? ` of ${printable(classFile.class)}` : '';
  const lines = [
    `${counted(entrants.length, 'student')}${of}, lab${labs.length === 1 ? '' : 's'} ${numbers}${all}`,
    !list && 'There is no class list, so the names of the submissions are the students.',
    !classFile &&
      'There is no class.json, so each student is asked the questions of the seed.txt that was handed in.',
  ].flatMap((text) => (text === false ? [] : hanging('', text)));
  const reasons = whyNoTimes(everybody).join('; ');
  return [
    ...lines,
    ...(classFile && hasMarkingRules(classFile) ? scheduleLines(classFile, labs) : []),
    ...(reasons ? line('warning', `no clone has a time, so none counts as late: ${reasons}`) : []),
  ];
};

/** Says how times without a zone are read, if a deadline depends on that and the class names no zone. */
export const zoneLines = ({ entrants, labs, classFile }: Entrants): readonly string[] => {
  const isNeeded = entrants.some(
    (each) => hasLocalTime(each) && labs.some((lab) => deadlineOf(each, classFile, lab)),
  );
  if (classFile?.timeZone || !isNeeded) return [];
  const advice = classFile
    ? 'If that is wrong, add the zone of your class to class.json, such as "timeZone": "Europe/Berlin".'
    : 'If that is wrong, write them like 2027-03-01T23:59+01:00.';
  return line('zone', `times without a zone are read in ${zonesText(classFile, labs)}. ${advice}`);
};

/** Reports the labs that wait for their dates, and how to count them now. */
export const waitingLines = (all: Entrants): readonly string[] => {
  const { labs, earlyLabs = [], isPreview, classFile } = all;
  const waiting = isPreview ? labs : earlyLabs;
  if (waiting.length === 0) return [];
  const dates = [...Map.groupBy(waiting, (lab) => dueOf(classFile, lab)!)].map(
    ([due, same]) =>
      `lab ${listed(numbersOf(same))}, which is not due before ${timeText(due, classFile?.timeZone)}`,
  );
  const effect = isPreview
    ? 'These marks show early work, and nothing goes to a platform.'
    : 'The marks are those of the other labs.';
  const advice = `Repeat this command after the date. To count early work now, add the words: labs ${numbersOf(labs).join()}`;
  return line('left out', `${dates.join('; ')}. ${effect} ${advice}`);
};

/** Reports the labs that would count in a new folder, and do not count in this one. */
export const leftOutLines = (
  { areLabsKept }: CohortRequest,
  { labs, labsLeftOut = [] }: Entrants,
): readonly string[] => {
  if (labsLeftOut.length === 0) return [];
  const [own, others] = [numbersOf(labs), numbersOf(labsLeftOut)];
  const fact = `lab ${listed(others)}, because this folder is for lab ${listed(own)}`;
  const advice = `For another assignment, name a new folder, and add the words: labs ${others.join()}. To count all in this one, add: labs ${[...own, ...others].sort().join()}`;
  return line('left out', areLabsKept ? `${fact}. ${advice}` : fact);
};

/** Formats the progress: `12/40   95 of 100  Anna Kovács  about 2 minutes left`. */
export const progressLine = ({ graded, done, total, leftMs }: CohortProgress): string => {
  const { student } = graded.grade;
  const pointsMax = markMaxOf(graded);
  const [count, sum] = [String(total).length, String(pointsMax).length];
  const head = `${String(done).padStart(count)}/${total}  ${String(markOf(graded) ?? '?').padStart(sum)} of ${pointsMax}`;
  const minutes = Math.round((leftMs ?? 0) / MINUTE_MS);
  const left = minutes > 0 ? `  about ${counted(minutes, 'minute')} left` : '';
  return `${head}  ${printable(student)}${left}`;
};

/**
 * Lists each distinct flag of a kind with its students. A flag that ends with one of the texts in `said` is left out.
 */
const flagLines = (
  students: Cohort['students'],
  kind: Flag['kind'],
  said: readonly string[] = [],
): string[] => {
  const byText = grouped(students, ({ flags }) =>
    flags
      .filter((flag) => flag.kind === kind && !said.some((text) => flag.text.endsWith(text)))
      .map(({ text }) => text),
  );
  return [...byText].flatMap(([text, same]) =>
    line(kind, `${listed(same.map(({ student }) => student.name))}: ${text}`),
  );
};

/**
 * Lists every late or similar lab, every empty mark, every submission without a student, and every student without a
 * submission.
 *
 * @param reasons The reasons for unknown times that were already printed before the marks.
 */
export const openLines = (
  { students, strays = [] }: Cohort,
  reasons: readonly string[],
): readonly string[] => {
  const empty = students.filter((graded) => markOf(graded) === undefined);
  const marked = students.filter((graded) => markOf(graded) !== undefined);
  const missing = marked.filter(({ own }) => own.length === 0).map(({ student }) => student.name);
  const flagged = marked.filter(({ flags }) => flags.some(({ kind }) => kind !== 'early')).length;
  const said = new Set(empty.flatMap(whyEmpty));
  return [
    ...marked.flatMap(({ student, own, taken }) =>
      own.length > 0 && taken.submission.notes.length > 0
        ? line('note', `${student.name}: ${taken.submission.notes.join('; ')}`)
        : [],
    ),
    ...marked.flatMap(({ student, flags }) =>
      flags.flatMap(({ kind, text }) =>
        kind === 'status' ? line('status', `${student.name}: ${text}`) : [],
      ),
    ),
    ...flagLines(marked, 'late'),
    ...flagLines(marked, 'time', reasons),
    ...flagLines(students, 'early'),
    ...flagLines(students, 'similar'),
    ...flagLines(students, 'team'),
    ...[...Map.groupBy(empty, (each) => whyEmpty(each).join('; '))].flatMap(([text, same]) =>
      line('no mark', `${listed(same.map(({ student }) => student.name))}: ${text}`),
    ),
    ...strays.filter(({ text }) => !said.has(text)).flatMap(({ text }) => line('no owner', text)),
    ...(strays.length > 0 ? line('fix', TO_ASSIGN) : []),
    ...(missing.length > 0 ? line('missing', `${listed(missing)} handed in nothing`) : []),
    ...(flagged > 0 ? line('flagged', `${counted(flagged, 'mark')}: see "Who needs a look"`) : []),
  ];
};

/** Every mark that differs from the last run. */
export const changeLines = ({ changes = [] }: Cohort): readonly string[] =>
  [...Map.groupBy(changes, (change) => changeText(change))].flatMap(([text, same]) =>
    line('changed', `${listed(same.map(({ student }) => student))}: ${text}`),
  );

/**
 * Lists the columns, rows and files that the teacher has written and that the kit does not use.
 *
 * @param table The path of the table of decisions, as it is shown to the teacher.
 */
export const unusedLines = (
  { out, list, unreadColumns, misplacedTables }: CohortRequest,
  all: Entrants,
  { unused }: Decisions,
  table: string,
): readonly string[] => {
  const { entrants } = all;
  const hasIdleGroups =
    entrants.some(({ student }) => student.worksheet?.group) &&
    !entrants.some(({ own }) => own.some(({ evidence }) => evidence.includes('group')));
  return [
    unreadColumns.length > 0 &&
      `the list's column${unreadColumns.length > 1 ? 's' : ''} ${listed(unreadColumns.map(asTyped))}. You can add ${listed(OWN_COLUMNS.map(asTyped))}. Overrides and extensions go into ${table}.`,
    unreadWorksheetText(list),
    hasIdleGroups && "the list's column of groups: no submission was matched by it",
    ...misplacedTables.map((file) => `${file}. Move its rows into ${table}.`),
    ...decisionsNextTo(out, all).map(
      (text) => `${text}. If they still hold, copy the rows into ${table}, each with its lab.`,
    ),
    ...unused,
  ].flatMap((text) => (text === false ? [] : line('not used', text)));
};
