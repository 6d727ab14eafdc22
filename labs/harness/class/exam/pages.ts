/**
 * Builds `sheets.html` and `key.html` of a paper exam. Both have the same script, and only the key has answers in its
 * data.
 */
import { fileURLToPath } from 'node:url';
import { bundlePage, scriptedDocument } from '#reference/picture/document.ts';
import { capital } from '#reference/terminal/words.ts';
import { unsolved, type ExamContent, type Sheet, type SolvedQuestion } from './content.ts';
import { TITLE } from './files.ts';

const MAIN = fileURLToPath(new URL('./page/main.tsx', import.meta.url));

/**
 * Capitalises the names of people. The labs write them in lower case, which on paper would hide where a sentence
 * begins.
 */
const withProperNames = (question: SolvedQuestion): SolvedQuestion =>
  JSON.parse(
    JSON.stringify(question).replaceAll(/\b(?:ann|ben|cleo|dan|dora|eli|mallory)\b/g, capital),
  ) as SolvedQuestion;

export const examPages = async (
  title: string,
  drawn: readonly Sheet<SolvedQuestion>[],
): Promise<Record<ExamContent['kind'], string>> => {
  const bundle = await bundlePage(MAIN);
  // The data are not compressed, so that the page is whole when it has loaded, and a print can begin at once.
  const pageOf = (content: ExamContent): string =>
    scriptedDocument(
      bundle,
      `${TITLE} ${content.kind}`,
      JSON.stringify(content).replaceAll('<', '\\u003c'),
      TITLE,
    );
  const solved = drawn.map((sheet) => ({
    ...sheet,
    questions: sheet.questions.map(withProperNames),
  }));
  const sheets = solved.map((sheet) => ({ ...sheet, questions: sheet.questions.map(unsolved) }));
  return {
    sheets: pageOf({ kind: 'sheets', title, sheets }),
    key: pageOf({ kind: 'key', title, sheets: solved }),
  };
};
