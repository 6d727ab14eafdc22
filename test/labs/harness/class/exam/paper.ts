/** The labs of an exam, and the way back from the boxes of a key to the answers that the labs' judges read. */
import { allLabs } from '#labs/catalog.ts';
import type { Cells } from '#labs/harness/class/exam/content.ts';
import type { Schema } from '#labs/harness/class/exam/files.ts';
import { PAGES } from '#labs/harness/class/exam/questions/questions.ts';
import { solverIn } from '#labs/harness/class/exam/solver.ts';
import { placesFor } from '#labs/harness/context/places.ts';

export const examLabs = (schema: Schema) =>
  Promise.all(
    allLabs()
      .filter(({ name }) => PAGES[schema].has(name))
      .map(async (lab) => ({
        name: lab.name,
        page: PAGES[schema].get(lab.name)!,
        solve: await solverIn(placesFor({}).solution(lab)),
      })),
  );

const PEOPLE = ['ann', 'ben', 'cleo'];
const numbers = (text: unknown) => String(text).replaceAll('−', '-').match(/-?\d+/g)!.map(Number);
const zip = (names: Iterable<string>, values: readonly unknown[]) =>
  Object.fromEntries(Array.from(names, (name, place) => [name, values[place]]));
const named = (letter: string) => [...PEOPLE, 'dora', 'eve', 'finn']['ABCDEF'.indexOf(letter)];
const schedule = ([steps]: Cells) =>
  steps!.map((step) => step.toLowerCase().replace('isolate', 'split'));

const READERS: Record<string, (a: Cells, b: Cells, input: { fault?: string }) => unknown> = {
  '05.9': ([, verdicts], balances) => ({
    accepted: verdicts!.flatMap((verdict, place) => (verdict === 'accepted' ? place + 1 : [])),
    balances: zip(PEOPLE, numbers(balances)),
  }),
  '05.10': ([entries], [first, second]) => ({
    entries,
    first: numbers(first![0]),
    second: numbers(second![0]),
  }),
  '07.12': ([vectors], [boxes]) => ({
    clocks: zip(
      PEOPLE,
      vectors!.map((vector) => zip(PEOPLE, numbers(vector))),
    ),
    order: boxes![1],
  }),
  '07.13': (steps, _, { fault }) => [
    ...schedule(steps),
    fault === 'counts-over-holes' ? 'wait 30' : 'wait 1',
  ],
  '08.9': ([boxes]) =>
    zip(
      'abcde',
      boxes!.map((box) => box.replace(' to ', '..')),
    ),
  '08.10': ([boxes]) => ({ has: boxes![0]!.split(', ').map(named), lacks: named(boxes![1]!) }),
  '09.9': (rows) =>
    zip(
      ['onBen', 'onCleo', 'together'],
      rows.map((row) => zip(['mallory', 'ben', 'cleo'], numbers(row))),
    ),
  '09.10': schedule,
  '12.8': (rows) => zip('wxyz', rows[2]!),
  '12.9': schedule,
  '15.12': (votes, [boxes]) => ({
    votes: zip(['s1', 's2', 's3', 's4', 's5'], numbers(votes)),
    deleted: Number(boxes![0]),
    log: numbers(boxes![1]),
  }),
  '15.13': schedule,
  '17.6': (balances) => zip(['ann', 'ben', 'dora', 'eli'], numbers(balances)),
  '18.5': ([boxes], tags) => ({
    count: numbers(boxes![2])[0],
    items: String(tags).match(/(?<=\d )\w+/g),
  }),
};

/** What a lab's check finds wrong with the answer that these boxes of the first two parts stand for. */
export const findingOf = (check, input, first: Cells, second: Cells = []) =>
  check.judge(input, READERS[check.id]!(first, second, input));

export const shapeOf = ({ question: { title, minutes, parts, figure } }) => ({
  title,
  minutes,
  parts: parts.map(({ points, columns, rows }) => [points, columns?.length, rows?.length]),
  size: (
    figure?.boxes?.flatMap(({ parents }) => parents) ??
    figure?.histories?.flatMap(({ bars }) => bars) ??
    figure?.rows
  )?.length,
});

/** A sheet must make sense without the kit. */
export const NAME_FROM_KIT = /npm|\.ts|\.md|\blab\b|\b(?!up-to)\w+-\w+-\w+|forgets-vote|[a-z][A-Z]/;
