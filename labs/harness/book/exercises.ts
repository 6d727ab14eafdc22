/**
 * Makes the exercise sheets of a term from the questions of the chapters. The plan in `modules/teaching.md` says which
 * questions a week gets: its column "sheet" has links such as `[2, 3](08-network-and-gossip.md#questions)`.
 */
import { posix } from 'node:path';
import { blocksOf, questionsIn, textUnder } from './chapter.ts';
import { TEACHING, withoutLab, type Page, type Part } from './contents.ts';

export interface Exercises {
  /** The parts of the book. In their copy of the teaching plan, each week links to its two sheets. */
  readonly parts: readonly Part[];
  /** For each week, a sheet without the answers and one with them. */
  readonly pages: readonly Page[];
  /** Each link to questions that do not exist, as `PAGE: LINK`. */
  readonly broken: readonly string[];
}

/** A row of the plan, with the week, its topic, and the cell that links to questions. */
const WEEK = /^\| *(\d+) *\| *([^|\n]+?) *\|(?:.*?\|)?? *(\[[^|\n]*#questions\)) *\|/gm;
const LINK = /\[(.*?)\]\((.*?)#questions\)/g;
const LINK_WITHIN_PAGE = /\]\(#(.*?)\)/g;

/** A sheet is printed, so a question that links to a section gets the pictures of that section. */
const withPictures = (question: string, chapter: Page): string => {
  const pictures = [...question.matchAll(LINK_WITHIN_PAGE)]
    .flatMap(([, id = '']) => blocksOf(textUnder(chapter.text, id) ?? ''))
    .filter(({ markdown }) => markdown.startsWith('!['));
  return [question, ...pictures.map(({ markdown }) => markdown)].join('\n\n');
};

/** Returns undefined if the chapter lacks one of the questions. `choice` is `all`, or a list of numbers. */
const sectionOf = (chapter: Page, choice: string, hasAnswers: boolean): string | undefined => {
  const { introduction, questions } = questionsIn(textUnder(chapter.text, 'questions') ?? '');
  const chosen = /^all$/i.test(choice)
    ? questions
    : choice.split(',').map((number) => questions[Number(number) - 1]);
  if (chosen.length === 0 || !chosen.every((question) => question !== undefined)) return undefined;
  const texts = chosen.map(({ text, answer }) => {
    const shown = `<details open>\n<summary>Answer</summary>${answer}</details>`;
    return `${withPictures(text, chapter)}\n\n${hasAnswers ? shown : ''}`;
  });
  const file = posix.basename(chapter.path);
  return [`## [${withoutLab(chapter.title)}](${file})`, introduction, ...texts]
    .join('\n\n')
    .replaceAll(LINK_WITHIN_PAGE, `](${file}#$1)`);
};

/** Makes the exercise sheets, and links to them from the plan. A kit without the page for teachers has no sheets. */
export const withExercises = (contents: readonly Part[]): Exercises => {
  const chapters = new Map(contents.flatMap((part) => part.pages).map((page) => [page.path, page]));
  const pages: Page[] = [];
  const broken = new Set<string>();

  /** Returns the name of the sheet's file, which exists only in the book. */
  const addSheet = (week: string, topic: string, cell: string, hasAnswers: boolean): string => {
    const sections = [...cell.matchAll(LINK)].map(([link, choice = '', file = '']) => {
      const chapter = chapters.get(`modules/${file}`);
      const section = chapter && sectionOf(chapter, choice, hasAnswers);
      if (section === undefined) broken.add(`${TEACHING}: ${link}`);
      return section;
    });
    const name = `week-${week.padStart(2, '0')}${hasAnswers ? '-answers' : ''}`;
    const title = `${hasAnswers ? 'Answers' : 'Exercises'} for Week ${week}`;
    const text = [`# ${title} — ${topic}`, ...sections].join('\n\n');
    pages.push({ path: `modules/${name}.md`, url: `teaching/${name}.html`, title, text });
    return `${name}.md`;
  };

  const withSheets = (row: string, week: string, topic: string, cell: string): string => {
    const [sheet, answers] = [
      addSheet(week, topic, cell, false),
      addSheet(week, topic, cell, true),
    ];
    return row.replace(cell, `[sheet](${sheet}), [answers](${answers})`);
  };

  const parts = contents.map((part) => ({
    ...part,
    pages: part.pages.map((page) =>
      page.path === TEACHING ? { ...page, text: page.text.replaceAll(WEEK, withSheets) } : page,
    ),
  }));
  return { parts, pages, broken: [...broken] };
};
