/** The questions of a new exam: what their key is worth, and what memory alone earns. */
import { beforeAll, describe, expect, test } from 'vitest';
import { pointsOf, unsolved } from '#labs/harness/class/exam/content.ts';
import { drawPages, drawSheets } from '#labs/harness/class/exam/draw.ts';
import { SCHEMA_2 } from '#labs/harness/class/exam/files.ts';
import { FLAW_JUDGES, traceFinding } from './judges.ts';
import { withFixedAnswers, withLearnedRules } from './memory.ts';
import { examLabs, NAME_FROM_KIT, shapeOf } from '../paper.ts';

const LABS = await examLabs(SCHEMA_2);
const [LEARNED, OTHERS, JUDGED] = [200, 100, 50];
const PAGE_POINTS = 15;

/** Each page is from an exam with another seed. */
const pagesOf = (lab, count: number) =>
  Array.from({ length: count }, (_, seed) => drawPages(`${seed}`, lab, 1)[0]!);

describe.each(LABS)('$name', (lab) => {
  let pages;
  beforeAll(() => {
    pages = pagesOf(lab, LEARNED + OTHERS);
  });

  test.each([
    ['the best fixed answers', withFixedAnswers],
    ['the changes that tend to be harmless, with their reasons,', withLearnedRules],
  ])('learned from 200 keys, %s earn at most a quarter on other sheets', (_, learn) => {
    const points = pages.slice(LEARNED).map(learn(pages.slice(0, LEARNED)));
    const share = points.reduce((a, b) => a + b) / OTHERS / PAGE_POINTS;
    expect(share).toBeLessThanOrEqual(1 / 4);
    // The same student gets every box right on the one page that they have learned.
    expect(learn([pages[0]])(pages[0])).toBe(PAGE_POINTS);
  });

  test('no part has one answer on twelve sheets, apart from names', () => {
    const formOf = ({ answer }) => {
      const names: string[] = [];
      const numberOf = (name: string) =>
        `P${names.includes(name) ? names.indexOf(name) : names.push(name) - 1}`;
      return JSON.stringify(answer).replaceAll(/\b(?:ann|ben|cleo|dan|s\d)\b/g, numberOf);
    };
    const forms = pages
      .slice(0, 12)
      .map((page) => page.flatMap(({ question }) => question.parts.map(formOf)));
    for (const [place, form] of forms[0].entries())
      expect(forms.filter((each) => each[place] === form).length).toBeLessThan(6);
  });

  test('all changes but one do harm on some sheets, and nearly all are the harmless one on others', () => {
    const cases = pages.flatMap(([, { input }]) =>
      input.changes.map((name, at) => ({ name, isHarmful: input.answers[at].length > 0 })),
    );
    const count = (some) => new Set(some.map(({ name }) => name)).size;
    expect(count(cases.filter(({ isHarmful }) => !isHarmful))).toBeGreaterThanOrEqual(
      count(cases) - 1,
    );
    expect(count(cases.filter(({ isHarmful }) => isHarmful))).toBe(count(cases) - 1);
  });

  test('for 50 seeds, the judge of the trace accepts the key, and not that of another sheet', () => {
    for (const [trace] of pages.slice(0, JUDGED))
      expect(traceFinding(lab.name, trace)).toBeUndefined();
    const [[{ input, question }], [other]] = pages;
    const mixed = { input, question: { ...question, parts: other.question.parts } };
    expect(traceFinding(lab.name, mixed)).toBeDefined();
  });

  test('all sheets have one size, one harmless change, and a fifth of the points for reasons', () => {
    for (const page of pages) {
      const questions = page.map(({ question }) => question);
      expect(page.map(shapeOf)).toEqual(pages[0].map(shapeOf));
      expect(questions[1].parts[0].answer[0].filter((box) => box === 'none')).toHaveLength(1);
      expect(pointsOf(questions)).toBe(PAGE_POINTS);
      expect(
        questions.flatMap(({ parts }) => parts).filter(({ columns }) => !columns),
      ).toMatchObject([{ points: PAGE_POINTS / 5 }]);
    }
  });

  test('four sheets in a row have four different first answers to each question', () => {
    const row = drawPages('class', lab, 4);
    for (const kind of [0, 1])
      expect(new Set(row.map((page) => String(page[kind]!.question.parts[0]!.answer))).size).toBe(
        4,
      );
  });

  test('no sheet holds its reasons, or a name from the kit', () => {
    for (const { question } of pages.flat()) {
      const { fillsPage: _, ...sheet } = unsolved(question);
      expect(JSON.stringify(sheet)).not.toMatch(NAME_FROM_KIT);
      expect(JSON.stringify(sheet)).not.toMatch(/2 points:|correct column|"alternatives"/);
      expect(JSON.stringify(question)).not.toMatch(/undefined|NaN|""(?!,"at ann"|\]|,"legend")/);
    }
  });
});

test.each(LABS.filter(({ name }) => name in FLAW_JUDGES))(
  '$name: for 50 seeds, the key lists exactly the right answers to each change',
  (lab) => {
    for (const [, { input, question }] of pagesOf(lab, JUDGED)) {
      const [{ answer, alternatives }] = question.parts;
      for (const [column, change] of input.changes.entries()) {
        const printed = [answer.map((row) => row[column]), ...alternatives[column]];
        const right = FLAW_JUDGES[lab.name](
          { state: input.state, rows: question.figure.rows },
          change,
        );
        expect(printed.map(String).sort()).toEqual(
          right.length > 0 ? right.map(String).sort() : [String(answer.map(() => 'none'))],
        );
      }
    }
  },
);

test('a seed gives the same sheets again, however many follow, and another seed gives others', () => {
  const sheets = drawSheets('one', LABS, 2);
  expect(drawSheets('one', LABS, 3).slice(0, 2)).toEqual(sheets);
  expect(drawSheets('two', LABS, 1)[0]!.code).not.toBe(sheets[0]!.code);
});
