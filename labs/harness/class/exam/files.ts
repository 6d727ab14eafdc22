/**
 * Recognises the three files of a paper exam (its record, sheets and answer key) by their content, even if they have
 * been renamed.
 */
import { textKind, type OutputKind } from '#reference/host/output-file.ts';

export const EXAM_FILE = 'exam.json';
/** The versions of the record. They have the same fields, but draw different questions from a seed. */
export const [SCHEMA_1, SCHEMA_2] = ['murmuration/exam/1', 'murmuration/exam/2'] as const;
export type Schema = typeof SCHEMA_1 | typeof SCHEMA_2;
export const EXAM_KIND: OutputKind = textKind(
  'the record of an exam',
  /"schema":\s*"murmuration\/exam\/\d+"/,
);

/** The beginning of the title of `sheets.html` and of `key.html`. */
export const TITLE = 'Murmuration exam';
export const PAGE_KIND: OutputKind = textKind('a page of an exam', new RegExp(`<title>${TITLE} `));

/** Whether a file is one of the three, or a PDF for which a browser has kept the title of a page. */
export const isOfExam = (bytes: Buffer): boolean =>
  bytes.includes(`/Title (${TITLE} `) ||
  [EXAM_KIND, PAGE_KIND].some(({ matches }) => matches(bytes));
