/**
 * Lists the report formats of `npm run grade`. Each is computed from a student's grade document, and has the same
 * total.
 */
import { textKind, type OutputKind } from '#reference/host/output-file.ts';
import { tableKind } from '#reference/terminal/sheet.ts';
import { writtenGrade, type Grade } from '../document.ts';
import { pageKind } from '../page.ts';
import { classroom50 } from './classroom50.ts';
import { csv, HEADINGS } from './csv.ts';
import { ctrf } from './ctrf.ts';
import { exercism } from './exercism.ts';
import { github } from './github.ts';
import { gradescope } from './gradescope.ts';
import { html } from './html.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';
import { tap } from './tap.ts';

export interface Format {
  /** The name of the report's file in a folder that has a report in every format. */
  readonly file: string;
  readonly summary: string;
  /** Recognises an earlier report in this format. */
  readonly kind: OutputKind;
  readonly write: (grade: Grade) => string;
  /** Whether the report is so cheap to make that it is written after each check. */
  readonly isQuick?: boolean;
}

/** The formats, by their names on the command line. */
export const FORMATS = {
  html: {
    file: 'grade.html',
    summary: 'a page to read',
    kind: pageKind('the page of a grading', / points/),
    write: html,
  },
  markdown: {
    file: 'grade.md',
    summary: 'the summary of a run on GitHub',
    kind: textKind('the summary of a grading', /^# [\d.]+ of [\d.]+ points\n/),
    write: markdown,
  },
  csv: {
    file: 'grade.csv',
    summary: 'a spreadsheet, a row for each check',
    kind: tableKind(HEADINGS),
    write: csv,
  },
  junit: {
    file: 'junit.xml',
    summary: 'JUnit XML, for most CI servers',
    kind: textKind('a grading in JUnit XML', /^<\?xml .*\n<testsuites>.* package="murmuration"/),
    write: junit,
  },
  gradescope: {
    file: 'gradescope.json',
    summary: 'results.json of Gradescope',
    kind: textKind('a result for Gradescope', /^\{\s*"score": ?[\d.]+,\s*"output":/),
    write: gradescope,
  },
  github: {
    file: 'github.env',
    summary: "variables for GitHub's autograding reporter",
    kind: textKind('a result for GitHub Classroom', /^LAB\d+_RESULTS=/),
    write: github,
  },
  classroom50: {
    file: 'classroom50.json',
    summary: 'result.json of Classroom 50',
    kind: textKind('a result for Classroom 50', /^\{\s*"schema": "classroom50\/result\//),
    write: (grade) => classroom50(grade, process.env),
  },
  exercism: {
    file: 'exercism.json',
    summary: 'results.json of Exercism',
    kind: textKind('a result for Exercism', /^\{\s*"version": 3,\s*"status": "(pass|fail|error)"/),
    write: exercism,
  },
  ctrf: {
    file: 'ctrf.json',
    summary: 'Common Test Report Format',
    kind: textKind('a grading in CTRF', /^\{\s*"reportFormat": "CTRF",[^}]*"murmuration-kit"/),
    write: ctrf,
  },
  tap: {
    file: 'grade.tap',
    summary: 'Test Anything Protocol',
    kind: textKind('a grading in TAP', /^TAP version 14\n.*\n.*\n {2}---\n {2}verdict: /),
    write: tap,
  },
  result: {
    file: 'grade.json',
    summary: 'the result as JSON, from which all other formats are made',
    kind: textKind('the result of a grading', /^\{\s*"schema": ?"murmuration\/grade\//),
    write: writtenGrade,
    isQuick: true,
  },
} satisfies { readonly [name: string]: Format };
