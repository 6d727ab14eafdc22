/** Draws the sheets of an exam. Sheet N depends on the seed, the labs and N, but not on names or on later sheets. */
import { createHash } from 'node:crypto';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { pointsOf, type Sheet, type SolvedQuestion } from './content.ts';
import type { Page } from './questions/questions.ts';
import type { Drawer, Drawn, Solver } from './questions/template.ts';

/** In version 1, lab 07 has the fewest different pages, about three times as many as this. */
export const SHEETS_MAX = 500;

/** A question's first part has another answer than on so many sheets before it, which neighbours may get. */
const NEIGHBOURS = 3;

export interface ExamLab {
  readonly name: string;
  readonly page: Page;
  readonly solve: Solver;
}

const answerOf = ({ question }: Drawn): string => JSON.stringify(question.parts[0]!.answer);

/** One lab's page of each sheet: a trace, and a question about flaws. No two pages are the same. */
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
    // Each page has its own stream, so that one sheet does not reveal the next.
    const own = random.fork(`${attempt}`);
    const taken = pages.slice(-NEIGHBOURS).flat().map(answerOf);
    const page = drawers.map((draw) => drawOne(draw, own, taken));
    const text = JSON.stringify(page.map(({ question }) => question));
    if (!seen.has(text)) pages.push(page);
    seen.add(text);
  }
  return pages;
};

/** Without vowels, which could spell a word, and without characters that look alike. */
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
