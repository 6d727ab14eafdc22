/**
 * Builds and writes the files that a teacher uploads to Moodle or Canvas after `npm run grade cohort`.
 *
 * A table has no row for a student without a mark or a submission. Importers take an empty cell as an order to erase,
 * and a 0 would replace what the teacher has entered by hand.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { OutputKind } from '#reference/host/output-file.ts';
import { MARK, sheetOf } from '#reference/terminal/sheet.ts';
import { checkReportFile, writeReportFile } from '../../reports.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import { type GradedStudent, isOverridden, markMaxOf, markOf } from '../graded.ts';
import type { Written } from '../history.ts';
import { gradeFileOf, storedGrade } from '../last-run.ts';
import { commentOf, survivesUpload } from './comment.ts';
import {
  GRADEBOOK_KIND,
  gradeOf,
  type Layout,
  layoutFor,
  type Platform,
  PLATFORMS,
  type Row,
} from './layouts.ts';
import { merge, type Merged, type Ours } from './merge.ts';
import { type Pages, PAGES_KIND, pagesOf, zipOf } from './pages.ts';

export const tableFile = (platform: Platform): string => `${platform}.csv`;
export const GRADES_ONLY_FILE = 'moodle-grades-only.csv';
export const PAGES_FILE = 'moodle-feedback.zip';

export interface Upload {
  readonly layout: Layout;
  readonly merged: ReadonlyMap<GradedStudent, Merged>;
  readonly heading: readonly Row[];
  readonly rows: readonly Row[];
  /**
   * The new grades of students whose comment on the platform would be damaged by any cell in the column of comments.
   * They need a table without that column.
   */
  readonly gradesOnly: readonly Row[];
  readonly pages: Pages;
  /** Students with a mark whom the importer could not find. */
  readonly keyless: readonly GradedStudent[];
}

const hasTable = (out: string, platform: Platform): boolean => {
  const file = path.join(out, tableFile(platform));
  return existsSync(file) && GRADEBOOK_KIND.matches(readFileSync(file));
};

/**
 * Returns the layout of the platform that was asked for, and that of an earlier run's platform, whose table must not
 * keep old marks. Throws Fault `usage` if one of their files would replace something else.
 */
export const layoutsFor = (
  out: string,
  asked: Platform | undefined,
  entrants: Entrants,
): readonly Layout[] =>
  PLATFORMS.filter((platform) => platform === asked || hasTable(out, platform)).map((platform) => {
    checkReportFile(path.join(out, tableFile(platform)), GRADEBOOK_KIND);
    if (platform === 'moodle') {
      checkReportFile(path.join(out, GRADES_ONLY_FILE), GRADEBOOK_KIND);
      checkReportFile(path.join(out, PAGES_FILE), PAGES_KIND);
    }
    return layoutFor(platform, entrants);
  });

const historyKey = (layout: Layout, entrant: Entrant): string =>
  `${layout.platform} ${layout.idOf(entrant)}`;

/**
 * The grades that the last run wrote into a folder that has no history. They are computed from the results, because the
 * teacher may have edited the table.
 */
export const writtenBefore = (out: string, layout: Layout, { entrants }: Entrants): Written[] =>
  (hasTable(out, layout.platform) ? entrants.filter(layout.idOf) : []).flatMap((entrant) => {
    const stored = storedGrade(gradeFileOf(out, entrant.student.name));
    if (!stored || Object.keys(stored.submission.files).length === 0) return [];
    const rows = [{ grade: gradeOf(layout, stored), comment: '' }];
    return [{ key: historyKey(layout, entrant), rows, seen: 0 }];
  });

/** Whether a student has work to grade. A grade for a reopened attempt would mark work that is not handed in yet. */
const hasWork = ({ own, student }: GradedStudent): boolean =>
  own.length > 0 && student.worksheet?.state !== 'reopened';

const isUploaded = (graded: GradedStudent): boolean =>
  markOf(graded) !== undefined && (hasWork(graded) || isOverridden(graded));

const oursOf = (layout: Layout, graded: GradedStudent): Ours => ({
  grade: gradeOf(layout, { points: markOf(graded)!, pointsMax: markMaxOf(graded) }),
  comment: commentOf(graded),
  isOverride: isOverridden(graded),
});

export const uploadOf = (
  layout: Layout,
  students: readonly GradedStudent[],
  history: readonly Written[],
): Upload => {
  const earlier = new Map(history.map((written) => [written.key, written]));
  const pointsMax = markMaxOf(students[0]!);
  const marked = students.filter(isUploaded);
  const merged = new Map<GradedStudent, Merged>();
  const [rows, gradesOnly]: [Row[], Row[]] = [[], []];
  for (const graded of students.filter(layout.idOf)) {
    const ours = isUploaded(graded) ? oursOf(layout, graded) : undefined;
    const theirs = layout.theirsOf(graded) ?? { grade: '' };
    const key = historyKey(layout, graded);
    const result = merge(ours, theirs, earlier.get(key) ?? { key, rows: [], seen: 0 });
    merged.set(graded, result);
    if (!ours || result.writes === 'nothing') continue;
    const row = layout.rowOf(graded, String(ours.grade));
    if (theirs.comment === undefined) rows.push(row);
    else if (result.writes === 'both') rows.push([...row, ours.comment]);
    else if (survivesUpload(theirs.comment)) rows.push([...row, theirs.comment]);
    else gradesOnly.push(row);
  }
  const readers = layout.platform === 'moodle' ? marked.filter(hasWork) : [];
  return {
    layout,
    merged,
    heading: layout.heading(pointsMax),
    rows,
    gradesOnly,
    pages: pagesOf(readers, (graded) => merged.get(graded)?.keepsGrade ?? false),
    keyless: marked.filter((graded) => !layout.idOf(graded)),
  };
};

/** The upload before any lab is due. It has no rows, and replaces the files of an earlier run. */
export const emptyUploadOf = (layout: Layout, students: readonly GradedStudent[]): Upload => ({
  layout,
  merged: new Map(),
  heading: layout.heading(markMaxOf(students[0]!)),
  rows: [],
  gradesOnly: [],
  pages: { files: new Map(), withheld: [] },
  keyless: [],
});

/** The history with the rows of these uploads. Students who are not in them keep theirs. */
export const writtenAfter = (
  history: readonly Written[],
  uploads: readonly Upload[],
): Written[] => {
  const fresh = uploads.flatMap(({ merged }) => [...merged.values()].map(({ written }) => written));
  const byKey = new Map([...history, ...fresh].map((written) => [written.key, written]));
  return [...byKey.values()].filter(({ rows }) => rows.length > 0);
};

/** Formats a table, always with commas, which both importers expect by default. */
const tableOf = (rows: readonly Row[]): string => MARK + sheetOf(rows);

/** Writes the files, removes those that only an earlier run needed, and returns the replaced ones. */
export const writeUpload = async (out: string, upload: Upload): Promise<readonly string[]> => {
  const { layout, heading, rows, gradesOnly, pages } = upload;
  const replaced: string[] = [];
  const write = (name: string, kind: OutputKind, content: string | Buffer | false): void => {
    const file = path.join(out, name);
    if (content === false) rmSync(file, { force: true });
    else if (writeReportFile(file, kind, content)) replaced.push(file);
  };
  const withComments = heading.map((row) => row.concat(layout.commentHeading ?? []));
  write(tableFile(layout.platform), GRADEBOOK_KIND, tableOf([...withComments, ...rows]));
  if (layout.platform === 'moodle') {
    write(
      GRADES_ONLY_FILE,
      GRADEBOOK_KIND,
      gradesOnly.length > 0 && tableOf([...heading, ...gradesOnly]),
    );
    write(PAGES_FILE, PAGES_KIND, pages.files.size > 0 && (await zipOf(pages)));
  }
  return replaced;
};
