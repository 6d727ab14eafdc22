/** Every format of a student's results: each is a function of the document, and has the same total. */
import { writtenGrade, type Grade } from '../document.ts';
import { classroom50 } from './classroom50.ts';
import { csv } from './csv.ts';
import { ctrf } from './ctrf.ts';
import { exercism } from './exercism.ts';
import { github } from './github.ts';
import { gradescope } from './gradescope.ts';
import { html } from './html.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';
import { tap } from './tap.ts';

export interface Format {
  /** The name of its file in a folder with all of them. */
  readonly file: string;
  readonly summary: string;
  readonly write: (grade: Grade) => string;
  /** It costs next to nothing, so it is written after each check. */
  readonly isQuick?: boolean;
}

/** By the word that names each on the command line. */
export const FORMATS = {
  html: { file: 'grade.html', summary: 'a page to read', write: html },
  markdown: { file: 'grade.md', summary: 'the summary of a run on GitHub', write: markdown },
  csv: { file: 'grade.csv', summary: 'a spreadsheet, a row for each check', write: csv },
  junit: { file: 'junit.xml', summary: 'JUnit XML, for most CI servers', write: junit },
  gradescope: { file: 'gradescope.json', summary: 'results.json of Gradescope', write: gradescope },
  github: { file: 'github.env', summary: 'variables for the reporter of GitHub Classroom', write: github }, // prettier-ignore
  classroom50: {
    file: 'classroom50.json',
    summary: 'result.json of Classroom 50',
    write: (grade) => classroom50(grade, process.env),
  },
  exercism: { file: 'exercism.json', summary: 'results.json of Exercism', write: exercism },
  ctrf: { file: 'ctrf.json', summary: 'Common Test Report Format', write: ctrf },
  tap: { file: 'grade.tap', summary: 'Test Anything Protocol', write: tap },
  result: {
    file: 'grade.json',
    summary: 'the result as JSON, from which all other formats are made',
    write: writtenGrade,
    isQuick: true,
  },
} satisfies { readonly [name: string]: Format };
