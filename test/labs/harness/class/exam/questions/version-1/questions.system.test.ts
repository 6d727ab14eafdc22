/** The questions of version 1, and their answers as the key prints them. */
import { describe, expect, test } from 'vitest';
import { unsolved } from '#labs/harness/class/exam/content.ts';
import { drawPages } from '#labs/harness/class/exam/draw.ts';
import { SCHEMA_1 } from '#labs/harness/class/exam/files.ts';
import { TEMPLATES_1 } from '#labs/harness/class/exam/questions/questions.ts';
import { pays } from '#labs/lab-05-mini-ledger/checks/history.ts';
import { examLabs, findingOf, NAME_FROM_KIT, shapeOf } from '../../paper.ts';

const EXAM_LABS = await examLabs(SCHEMA_1);

describe.each(EXAM_LABS)('$name', (lab) => {
  const { trace, faults } = TEMPLATES_1.get(lab.name)!;
  const seeded = Array.from({ length: 50 }, (_, seed) => drawPages(`${seed}`, lab, 1)[0]!);
  const drawn = seeded.flat();

  test("for 50 seeds, the lab's judges accept the answers of the key", () => {
    for (const page of seeded) {
      for (const [kind, { input, question }] of page.entries()) {
        const { check } = [trace, faults[0]!][kind]!;
        const [first, second] = question.parts;
        for (const boxes of [first!.answer, ...(first!.schedules ?? []).map((steps) => [steps])])
          expect(findingOf(check, input, boxes, second?.answer)).toBeUndefined();
      }
    }
    expect(new Set(seeded.map(([, { input }]) => input.fault)).size).toBe(faults.length);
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
      expect(sheet).not.toMatch(NAME_FROM_KIT);
      expect(JSON.stringify(question)).not.toMatch(/undefined|NaN/);
    }
  });

  test('the sheets of one exam have one size and kind, and the answer of a neighbour is another', () => {
    const pages = drawPages('class', lab, 12);
    for (const [place, page] of pages.entries()) {
      expect(page.map(shapeOf)).toEqual(pages[0]!.map(shapeOf));
      expect(page[1]!.input.fault).toBe(pages[0]![1]!.input.fault);
      for (const neighbour of pages.slice(place + 1, place + 4)) {
        for (const kind of [0, 1])
          expect(page[kind]!.question.parts[0]!.answer).not.toEqual(
            neighbour[kind]!.question.parts[0]!.answer,
          );
      }
    }
    const [first, second] = pages[1]![0]!.question.parts.map(({ answer }) => answer);
    expect(findingOf(trace.check, pages[0]![0]!.input, first!, second)).toBeDefined();
  });
});

describe('boxes that no judge reads, worked by hand', () => {
  const answersOf = (number: string, kind: 'trace' | 'fault', input: unknown) => {
    const { name, solve } = EXAM_LABS.find((lab) => lab.name.includes(number))!;
    const { trace, faults } = TEMPLATES_1.get(name)!;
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
