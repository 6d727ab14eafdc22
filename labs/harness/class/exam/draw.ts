/**
 * Generates the sheets of a paper exam at random. Sheet N depends on the seed, the labs and N, but not on names or on
 * later sheets.
 */
import { createHash } from 'node:crypto';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { pointsOf, type Sheet, type SolvedQuestion } from './content.ts';
import type { Page } from './questions/questions.ts';
import type { Drawer, Drawn, Solver } from './questions/template.ts';

/**
 * The largest number of sheets in an exam. In version 1, lab 07 has the fewest different pages, about three times as
 * many as this.
 */
export const SHEETS_MAX = 500;

/**
 * The answer to a question's first part differs from the answers on this number of preceding sheets, which a student's
 * neighbours may get.
 */
const NEIGHBOURS = 3;

export interface ExamLab {
  readonly name: string;
  readonly page: Page;
  readonly solve: Solver;
}

const answerOf = ({ question }: Drawn): string => JSON.stringify(question.parts[0]!.answer);

/**
 * Generates one lab's page for each sheet. A page has a trace question, in which the student follows a protocol by
 * hand, and a question about flaws. No two pages are the same.
 */
export const drawPages = (
  seed: string,
  { name, page: drawersOf, solve }: ExamLab,
  count: number,
): readonly (readonly Drawn[])[] => {
  const random = createRandom(seed).fork('exam').fork(name);
  const drawers = drawersOf(random);
  const drawOne = (draw: Drawer, own: Random, taken: readonly string[]): Drawn => {
    for (;;) {
      const drawn = draw(own, solve);
      if (drawn && !taken.includes(answerOf(drawn))) return drawn;
    }
  };
  const pages: (readonly Drawn[])[] = [];
  const seen = new Set<string>();
  for (let attempt = 0; pages.length < count; attempt++) {
    // Each page has its own stream of random numbers, so that one sheet does not reveal the next.
    const own = random.fork(`${attempt}`);
    const taken = pages.slice(-NEIGHBOURS).flat().map(answerOf);
    const page = drawers.map((draw) => drawOne(draw, own, taken));
    const text = JSON.stringify(page.map(({ question }) => question));
    if (!seen.has(text)) pages.push(page);
    seen.add(text);
  }
  return pages;
};

/**
 * The characters of a sheet's code. There are no vowels, which could spell a word, and no characters that look alike.
 */
const CODE_CHARACTERS = 'CDFHJKMNPRTVWX34679';

/** The checksum leaves out the wording, so that a corrected sentence does not change the code of a printed sheet. */
const codeOf = (number: number, drawn: readonly Drawn[]): string => {
  const asked = drawn.map(({ input, question }) => [input, pointsOf([question])]);
  const hash = createHash('sha256').update(JSON.stringify(asked)).digest();
  const characters = Array.from(
    hash.subarray(0, 4),
    (byte) => CODE_CHARACTERS[byte % CODE_CHARACTERS.length],
  );
  return `${number}-${characters.join('')}`;
};

export const drawSheets = (
  seed: string,
  labs: readonly ExamLab[],
  count: number,
): readonly Sheet<SolvedQuestion>[] => {
  const byLab = labs.map((lab) => drawPages(seed, lab, count));
  return Array.from({ length: count }, (_, place) => {
    const drawn = byLab.flatMap((pages) => pages[place]!);
    return { code: codeOf(place + 1, drawn), questions: drawn.map(({ question }) => question) };
  });
};
