/** The exercise sheets that the book makes from the plan of fourteen weeks. */
import { expect, it } from 'vitest';
import { questionsIn, textUnder } from '#labs/harness/book/chapter.ts';
import { linksOf, readContents, TEACHING } from '#labs/harness/book/contents.ts';
import { withExercises } from '#labs/harness/book/exercises.ts';
import { ROOT } from '#start/built.mjs';

const contents = readContents(ROOT);
const { parts, pages, broken } = withExercises(contents);
const pageAt = (path: string, from = contents) =>
  from.flatMap((part) => part.pages).find((page) => page.path === path);

const withPlan = (text: string) =>
  withExercises([{ title: 'All', pages: [pageAt('modules/models.md'), { path: TEACHING, text }] }]);

it('links two sheets for each of the fourteen weeks', () => {
  expect([pages.length, broken]).toEqual([28, []]);
  expect(linksOf(pageAt(TEACHING, parts))).toEqual(
    expect.arrayContaining(pages.map(({ path }) => path)),
  );
});

it('asks each question of the chapters in the plan once, and gives only the tutor its answer', () => {
  const [, plan] = /### Fourteen Weeks(.*?)\n## /s.exec(pageAt(TEACHING).text);
  const chapters = new Set<string>(plan.match(/(?<=\]\()[\w-]+\.md(?=\) *[,|])/g));
  chapters.delete('README.md');
  const questions = [...chapters].flatMap(
    (file) => questionsIn(textUnder(pageAt(`modules/${file}`).text, 'questions')).questions,
  );
  expect(questions.length).toBeGreaterThan(50);
  // A sheet changes the addresses of links.
  const plain = (text: string) => text.replaceAll(/\]\(.*?\)/g, '').trim();
  const sheets = pages.map(({ url, text }) => [url.includes('answers'), plain(text)]);
  const kindsWith = (part: string) =>
    sheets.flatMap(([hasAnswers, text]) => (text.includes(plain(part)) ? [hasAnswers] : []));
  for (const { text, answer } of questions) {
    expect([kindsWith(text), kindsWith(answer)]).toEqual([[false, true], [true]]);
  }
});

it('has the picture that a question links to', () => {
  const { text } = pages.find(({ url }) => url === 'teaching/week-05.html');
  expect(text).toContain('](08-network-and-gossip.md#logical-clocks)');
  expect(text).toContain('](pictures/logical-clocks.svg)');
});

it('reads a row without the spaces that align the table', () => {
  const [sheet] = withPlan('|3|Models|[2](models.md#questions)|').pages;
  expect(sheet.text.match(/^# .*|^\*\*\d/gm)).toEqual(['# Exercises for Week 3 — Models', '**2']);
});

it.each(['[9](models.md#questions)', '[some](models.md#questions)', '[all](none.md#questions)'])(
  'reports %s in the plan',
  (link) => {
    expect(withPlan(`| 1 | Models | read | ${link} |`).broken).toEqual([`${TEACHING}: ${link}`]);
  },
);
