/** The questions of an exam, and their answers as the key prints them. */
import { describe, expect, test } from 'vitest';
import { unsolved } from '#labs/harness/class/exam/content.ts';
import { drawPages, drawSheets, type Drawn } from '#labs/harness/class/exam/draw.ts';
import { TEMPLATES } from '#labs/harness/class/exam/questions/questions.ts';
import { pays } from '#labs/lab-05-mini-ledger/checks/history.ts';
import { EXAM_LABS, findingOf } from './paper.ts';

const shapeOf = ({ template, question: { minutes, parts, figure } }: Drawn) => ({
  template,
  minutes,
  parts: parts.map(({ points, columns, rows }) => [points, columns?.length, rows?.length]),
  size:
    figure?.kind === 'graph'
      ? figure.boxes.flatMap(({ parents }) => parents).length
      : figure?.rows.length,
});

describe.each(EXAM_LABS)('$name', (lab) => {
  const drawn = Array.from({ length: 50 }, (_, seed) => drawPages(`${seed}`, lab, 1)).flat(2);

  test("for 50 seeds, the lab's judges accept the answers of the key", () => {
    for (const each of drawn) {
      expect(findingOf(each)).toBeUndefined();
      for (const steps of each.question.parts[0]!.schedules ?? [])
        expect(findingOf(each, [steps])).toBeUndefined();
    }
    expect(new Set(drawn.map(({ template }) => template)).size).toBe(
      1 + TEMPLATES.get(lab.name)!.faults.length,
    );
  });

  test('no sheet holds its answer, or a name from the kit', () => {
    for (const { question } of drawn) {
      const sheet = JSON.stringify(unsolved(question));
      const secrets = question.parts.flatMap(({ answer, marking, schedules = [] }) => [
        JSON.stringify(answer[0]),
        marking,
        ...schedules.flat().filter((step) => step !== 'heal'),
        ...answer.flat().filter((box) => /^[([]|\.$/.test(box)),
      ]);
      expect([...secrets, question.run.caption].filter((text) => sheet.includes(text))).toEqual([]);
      expect(sheet).not.toMatch(
        /npm|\.ts|\.md|\blab\b|\b(?!up-to)\w+-\w+-\w+|forgets-vote|[a-z][A-Z]/,
      );
      expect(JSON.stringify(question)).not.toMatch(/undefined|NaN/);
    }
  });

  test('the sheets of one exam have one size and kind, and the answer of a neighbour is another', () => {
    const pages = drawPages('class', lab, 12);
    for (const [place, page] of pages.entries()) {
      expect(page.map(shapeOf)).toEqual(pages[0]!.map(shapeOf));
      for (const neighbour of pages.slice(place + 1, place + 4)) {
        for (const kind of [0, 1])
          expect(page[kind]!.question.parts[0]!.answer).not.toEqual(
            neighbour[kind]!.question.parts[0]!.answer,
          );
      }
    }
    expect(findingOf({ ...pages[0]![0]!, question: pages[1]![0]!.question })).toBeDefined();
  });
});

test('a seed gives the same sheets again, however many follow, and another seed gives others', () => {
  const sheets = drawSheets('one', EXAM_LABS, 2);
  expect(drawSheets('one', EXAM_LABS, 3).slice(0, 2)).toEqual(sheets);
  expect(drawSheets('two', EXAM_LABS, 1)[0]!.code).not.toBe(sheets[0]!.code);
});

describe('boxes that no judge reads, worked by hand', () => {
  const answersOf = (number: string, kind: 'trace' | 'fault', input: unknown) => {
    const { name, solve } = EXAM_LABS.find((lab) => lab.name.includes(number))!;
    const { trace, faults } = TEMPLATES.get(name)!;
    return solve(kind === 'trace' ? trace : faults[0]!, input).parts.map(({ answer }) => answer);
  };

  test('known balances leave out refused and concurrent entries', () => {
    const moves = [
      pays('ann', 'ben', 7),
      pays('cleo', 'ann', 9),
      pays('ann', 'ben', 4),
      { ...pays('ben', 'ann', 2), sees: [2] },
    ];
    expect(answersOf('05', 'trace', moves)[0]![0]).toEqual(['0', '0', '−7', '7']);
  });

  test('balances on arrival', () => {
    expect(answersOf('05', 'fault', { author: 'ann', to: 'ben', hours: 6 })[1]).toEqual([
      ['1, 2, 3', '−4', 'accepted'],
      ['1, 3, 2', '−10', 'refused'],
    ]);
  });

  test('a timestamp, and concurrent entries', () => {
    const steps = [
      'write ben',
      'part cleo ann',
      'part cleo ben',
      'write cleo',
      'write ann',
      'meet cleo ben',
    ];
    expect(answersOf('07', 'trace', { steps, left: 'cleo#1', right: 'ann#1' })[1]).toEqual([
      ['(0, 1, 1)', 'concurrent', 'ann#1'],
    ]);
  });

  test('bits of a filter', () => {
    const first = { ann: [0, 1], ben: [0, 6], cleo: [1, 4] };
    const second = { ann: [0, 6], ben: [0, 2], cleo: [0, 7] };
    expect(answersOf('08', 'fault', { first, second })).toEqual([
      [['B, C', 'A']],
      [['0, 1, 4, 6', '0, 2, 7']],
    ]);
  });

  test('votes', () => {
    const swarm = { name: 'w', members: 10, votesMin: 7, liars: 4, a: 5, b: 1 };
    expect(answersOf('12', 'trace', [swarm])).toEqual([[['9'], ['5'], ['one']]]);
  });
});
