/**
 * Reads `decisions.csv`, the table in which a teacher overrides points and grants extensions for
 * `npm run grade cohort`. It is in the folder of the marks, because it belongs to one assignment. The kit writes its
 * heading once, and then only reads it.
 */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { visible } from '#reference/terminal/printable.ts';
import { cellOf, readTable, readTableText } from '#reference/terminal/read-table.ts';
import { MARK, sheetOf, tableKind } from '#reference/terminal/sheet.ts';
import type { Lab } from '#labs/catalog.ts';
import { type ClassFile, normalName } from '../../context/class-file.ts';
import { listed } from '../../context/layout.ts';
import { weightOf } from '../../context/schedule.ts';
import { readDue } from '../handout/due.ts';
import { labsNamed } from '../labs.ts';
import { grouped } from '../report/grouped.ts';
import { writeReportFile } from '../reports.ts';
import type { Listed } from './list.ts';
import { listedNames } from './owners/roster.ts';
import { isReadable, savedDay } from './saved-day.ts';

export const DECISIONS_FILE = 'decisions.csv';
const COLUMNS = ['student', 'lab', 'points', 'due', 'reason'];
/** The file names that a spreadsheet or an editor may give to the table when it saves it. */
const SAVED_AS = /^decisions.*\.(?:csv|txt|xlsx?|ods|numbers)$/;

/** One row of the table. */
export interface Decision {
  readonly line: number;
  /** The labs that the row names, or else all labs that count. */
  readonly labs: readonly Lab[];
  /** An override: the points of these labs together, or the whole weighted mark if the row names no lab. */
  readonly points?: number;
  /** Whether the row gives the maximum too, as in `12 of 15`. */
  readonly hasScale: boolean;
  /** The extended deadline for these labs, in ISO 8601. It has an offset only if the row gives one. */
  readonly due?: string;
  /** The row in words. Only the teacher reads it, because the reason may name other students. */
  readonly text: string;
  readonly namesLabs: boolean;
}

export interface Decisions {
  readonly of: ReadonlyMap<Listed, readonly Decision[]>;
  /** A sentence for each part of the table that has no effect. */
  readonly unused: readonly string[];
}

/** Rounds to two decimals, because platforms show grades that way. */
export const rounded = (points: number): number => Math.round(100 * points) / 100;

/**
 * Returns the maximum points of these labs together.
 *
 * @param classFile The class file with the weights, or undefined if weights do not apply.
 */
const pointsMaxOf = async (
  labs: readonly Lab[],
  classFile: ClassFile | undefined,
): Promise<number> => {
  let sum = 0;
  for (const lab of labs) {
    for (const { points } of (await lab.checkpoint()).checks)
      sum += weightOf(classFile, lab) * points;
  }
  return rounded(sum);
};

/** Parses a cell with points, such as `80`, or with a grade on the platform's scale, such as `12 of 15`. */
const pointsIn = (cell: string, pointsMax: number): number => {
  const [, points, scale = pointsMax] =
    /^(\d+(?:\.\d\d?)?)(?: of ([1-9]\d*(?:\.\d\d?)?))?$/i.exec(cell.replaceAll(',', '.')) ?? [];
  if (Number(points) <= Number(scale)) return rounded((Number(points) * pointsMax) / Number(scale));
  throw new Error(
    `points: expected a number from 0 to ${pointsMax}, or a grade such as "12 of 15", got ${asTyped(cell)}`,
  );
};

const dayIn = (cell: string): string => {
  try {
    return cell && savedDay(cell);
  } catch (error) {
    throw new Error(`due: ${messageOf(error)}`, { cause: error });
  }
};

const decisionIn = async (
  line: number,
  [lab = '', points = '', saved = '', reason = '']: readonly string[],
  counting: readonly Lab[],
  classFile: ClassFile | undefined,
): Promise<Decision> => {
  if (points === '' && saved === '')
    throw new Error('fill in "points" or "due", or delete the line');
  if (reason === '') throw new Error('the reason is missing');
  const named = labsNamed(
    ...lab
      .replace(/^labs? /i, '')
      .split(/[ ,]/)
      .filter(Boolean),
  );
  const labs = named.length > 0 ? named : counting;
  const pointsMax = await pointsMaxOf(labs, named.length > 0 ? undefined : classFile);
  const day = dayIn(saved);
  const due = day && readDue(day);
  const what = listed([points && `${points} points`, due && `due ${day}`].filter(Boolean));
  const where = named.length > 0 ? ` for lab ${listed(named.map(({ number }) => number))}` : '';
  return {
    line,
    labs,
    ...(points && { points: pointsIn(points, pointsMax) }),
    hasScale: / of /i.test(points),
    ...(due && { due }),
    text: `${what}${where} (${reason})`,
    namesLabs: named.length > 0,
  };
};

/** The points and the day with which the text of a decision begins. */
const DECIDED = /^(?:([\d.,]+(?: of [\d.,]+)?) points(?: and )?)?(?:due (.+?)(?= for lab | \())?/i;

const meaningOf = (text: string): string =>
  text.replace(DECIDED, (_, points = '', day = '') => {
    const numbers = String(points).replaceAll(',', '.').split(/ of /i).map(Number);
    return `${points && numbers.join()} ${isReadable(day) ? readDue(day) : day}`;
  });

/** Whether one of these texts is about the same decision. A spreadsheet may have rewritten its numbers or its day. */
export const hasDecision = (texts: readonly string[], text: string): boolean =>
  texts.map(meaningOf).includes(meaningOf(text));

/** Makes the function that finds one student, or the members of a group. A similar name is not enough for a mark. */
const finderOf = (students: readonly Listed[]): ((name: string) => readonly Listed[]) => {
  const index = (namesOf: (student: Listed) => readonly (string | undefined)[]) =>
    grouped(students, (student) => [
      ...new Set(namesOf(student).flatMap((name) => (name ? normalName(name) : []))),
    ]);
  const byName = index(({ name }) => [name]);
  const byAlias = index((student) => [...listedNames(student), student.worksheet?.identifier]);
  const byGroup = index(({ worksheet }) => [worksheet?.group]);
  return (name) => {
    const key = normalName(name);
    const found = byName.get(key) ?? byAlias.get(key) ?? [];
    if (found.length === 1) return found;
    if (byGroup.has(key)) return byGroup.get(key)!;
    const fits = listed(found.map((student) => student.name)) || 'nobody on the class list';
    throw new Error(
      `${asTyped(name)} fits ${fits}. Copy the name from the first column of marks.csv, or delete the line`,
    );
  };
};

/** The labs whose points a decision replaces. */
export const labsOverridden = ({ points, labs }: Decision): readonly Lab[] =>
  points === undefined ? [] : labs;

const contradict = (left: Decision, right: Decision): boolean =>
  labsOverridden(left).some((lab) => labsOverridden(right).includes(lab));

const decisionsIn = async (
  text: string,
  students: readonly Listed[],
  labs: readonly Lab[],
  classFile: ClassFile | undefined,
  earlyLabs: readonly Lab[],
): Promise<Decisions> => {
  const of = new Map<Listed, readonly Decision[]>();
  if (visible(text) === '') return { of, unused: [] };
  const table = readTable(text, {
    needed: ['student', 'reason'],
    isRow: (cell) => cell('student') !== '' && /^\d/.test(cell('points') + cell('due')),
  });
  if (!table) throw new Error(`its heading must be ${COLUMNS.join(',')}`);
  const columns = table.columns.map((column) => (column === 'labs' ? 'lab' : column));
  const unused = columns
    .filter((column, at) => column && (!COLUMNS.includes(column) || columns.indexOf(column) < at))
    .map((column) => `the column ${asTyped(column)} of ${DECISIONS_FILE}`);
  const find = finderOf(students);
  for (const { line, cells } of table.rows) {
    try {
      const [name = '', ...rest] = COLUMNS.map((column) =>
        visible(cellOf({ ...table, columns }, cells, column)),
      );
      const decision = await decisionIn(line, rest, labs, classFile);
      const others = decision.labs.filter((lab) => !labs.includes(lab));
      const foreign = others.find((lab) => !earlyLabs.includes(lab));
      if (foreign || others.length === decision.labs.length) {
        const why = `lab ${(foreign ?? others[0]!).number} does not count${foreign ? '' : ' yet'}`;
        unused.push(`line ${line} of ${DECISIONS_FILE}: ${why}`);
        continue;
      }
      for (const student of find(name)) {
        const earlier = of.get(student) ?? [];
        const rival = earlier.find((each) => contradict(each, decision));
        if (rival) throw new Error(`line ${rival.line} sets these points of ${student.name} too`);
        of.set(student, [...earlier, decision]);
      }
    } catch (error) {
      throw new Error(`line ${line}: ${messageOf(error)}`, { cause: error });
    }
  }
  return { of, unused };
};

/**
 * Reads the decisions in a folder of marks. Throws Fault `usage` with the line number if a row is unclear.
 *
 * @param labs The labs that count.
 * @param earlyLabs The labs that will count after their dates.
 */
export const readDecisions = async (
  out: string,
  students: readonly Listed[],
  labs: readonly Lab[],
  classFile?: ClassFile,
  earlyLabs: readonly Lab[] = [],
): Promise<Decisions> => {
  const file = path.join(out, DECISIONS_FILE);
  try {
    const text = existsSync(file) ? await readTableText(file) : '';
    const { of, unused } = await decisionsIn(text, students, labs, classFile, earlyLabs);
    const copies = (existsSync(out) ? readdirSync(out) : [])
      .filter((name) => name !== DECISIONS_FILE && SAVED_AS.test(name))
      .map((name) => `${name}. Save it as ${DECISIONS_FILE}, in the format "CSV UTF-8"`);
    return { of, unused: [...unused, ...copies] };
  } catch (error) {
    throw new Fault('usage', `${DECISIONS_FILE}: ${messageOf(error)}`, { cause: error });
  }
};

/** Writes a table without rows, unless the folder has one. */
export const offerDecisions = (out: string, withSemicolon: boolean): void => {
  const file = path.join(out, DECISIONS_FILE);
  if (existsSync(file)) return;
  writeReportFile(file, tableKind(COLUMNS), MARK + sheetOf([COLUMNS], withSemicolon));
};
