/** 05.4 and 05.5: what an author could know, asked before and after other entries have come. */
import { check, TOP, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import type { Line, Past } from '#given/lab-05-mini-ledger';
import type { Random } from '#reference/sim/random.ts';
import { createPast as createReference } from '../reference/past.ts';
import {
  clipped,
  drawMoves,
  entriesOf,
  entryText,
  hashed,
  historyText,
  pastOf,
  pays,
  smallerMoves,
  type Move,
} from './history.ts';
import { explain } from './past-reasons.ts';
import { READS_IDS, takesLinks } from './play.ts';

/** dora gets all hours, so her balance says most. */
const NAMES = ['dora', 'ann', 'ben', 'cleo'];

interface Asked {
  readonly moves: readonly Move[];
  /** In place of the entries, if there are many. */
  readonly text?: string;
  /** Another past of the same program keeps other entries, before and in between. */
  readonly isBeside?: boolean;
  /** Ids are long and without a meaning, as in a node. */
  readonly isHashed?: boolean;
}

interface Answers {
  /** The balance of each name, for the links of each entry: when it comes, and after all others. */
  readonly before: readonly (readonly string[])[];
  readonly after: readonly (readonly string[])[];
  /** The function that took links out of an entry or a list, if one did. */
  readonly emptiedBy?: 'balance' | 'keep';
}

export const createPastOf = (parts: Parts): (() => Past) =>
  parts['past']!['createPast'] as () => Past;

/** Asks a past while entries come, and again after all. `meanwhile` happens in between. */
const ask = (
  past: Past,
  moves: readonly Move[],
  isHashed = false,
  meanwhile: () => void = () => {},
): Answers => {
  const entries = entriesOf(moves, isHashed ? hashed : undefined);
  const counts = entries.map(({ links }) => links.length);
  let emptiedBy: Answers['emptiedBy'];
  const lookAfter = (call: 'balance' | 'keep'): void => {
    if (entries.some(({ links }, place) => links.length < counts[place]!)) emptiedBy ??= call;
  };
  const look = (links: readonly string[]) => {
    const balances = NAMES.map((name) => String(past.balance(links, name)));
    lookAfter('balance');
    return balances;
  };
  const before = entries.map((entry, place) => {
    // Nothing is known to an author without links; it is asked below.
    const answers = entry.links.length > 0 ? look(entry.links) : [];
    past.keep(entry, !moves[place]!.isRefused);
    lookAfter('keep');
    return answers;
  });
  meanwhile();
  const after = entries.map(({ links }) => look(links));
  return { before, after, ...(emptiedBy && { emptiedBy }) };
};

/** Other entries with the same ids. */
const OTHERS = ['ann', 'ben', 'cleo'].flatMap((name) =>
  [7, 7, 7].map((hours) => pays(name, 'dora', hours)),
);

/** A line that is not in the balances, if another line of its entry is. */
const forgottenLine = (
  moves: readonly Move[],
  place: number,
  row: readonly string[],
  right: readonly string[],
): Pick<Finding, 'diagnosis' | 'headline' | 'because'> | undefined => {
  const entries = entriesOf(moves);
  for (const each of pastOf(entries, place)) {
    const { id, lines } = entries[each]!;
    const isRight = ({ account }: Line) =>
      row[NAMES.indexOf(account)] === right[NAMES.indexOf(account)];
    const wrong = lines.find((line) => !isRight(line));
    if (moves[each]!.shape !== 'shared' || !wrong || !lines.some(isRight)) continue;
    return {
      diagnosis: 'misses-a-line',
      headline: `The balance of ${wrong.account} lacks a line of ${id}`,
      because: `${id} has ${lines.length} lines, and each changes a balance`,
    };
  }
  return undefined;
};

const judge = ({ moves, isBeside, isHashed }: Asked, answers: Answers): Finding | undefined => {
  const right = ask(createReference(), moves);
  const entries = entriesOf(moves);
  for (const [when, rows] of [
    ['before', answers.before],
    ['after', answers.after],
  ] as const) {
    for (const [place, row] of rows.entries()) {
      const wrong = row.findIndex((balance, index) => balance !== right[when][place]![index]);
      if (wrong === -1) continue;
      const name = NAMES[wrong]!;
      const [saw, expected] = [row[wrong]!, right[when][place]![wrong]!];
      const { links } = entries[place]!;
      const later = when === 'after' ? `, after ${entries.at(-1)!.id} was kept` : '';
      const input = `past.balance([${links.map((link) => `'${link}'`).join(', ')}], '${name}')${later}`;
      const trace = moves.map((_, index): TraceLine => ({ text: entryText(moves, index) }));
      const said = { input, saw, expected };
      if (isBeside) {
        return {
          ...said,
          diagnosis: 'state-outside-create',
          headline: 'Two pasts of one program share their entries',
          because: 'variables outside createPast belong to all pasts together',
          place: { file: 'past.ts', symbol: TOP },
        };
      }
      if (answers.emptiedBy) return { ...said, ...takesLinks('past.ts', answers.emptiedBy) };
      if (isHashed) return { ...said, ...READS_IDS };
      const isRounded = saw === String(BigInt(Number(expected)));
      if (isRounded) return { ...said, ...ROUNDS };
      if (when === 'after' && answers.before[place]!.length > 0) {
        return {
          ...said,
          diagnosis: 'past-changes-later',
          headline: `The past of ${entries[place]!.id} has changed since it came`,
          because:
            'a later entry changes no earlier past; perhaps two entries share one Set or array',
          trace: clipped(trace),
          place: { file: 'past.ts', symbol: 'keep' },
        };
      }
      const forgotten = forgottenLine(moves, place, row, right[when][place]!);
      if (forgotten) return { ...said, ...forgotten, trace: clipped(trace) };
      return {
        ...said,
        ...explain(moves, place, name === 'dora' ? saw : ''),
        trace: clipped(trace),
      };
    }
  }
  return undefined;
};

const inputText = ({ moves, text }: Asked): string => text ?? historyText(moves);

const smaller = (asked: Asked): readonly Asked[] =>
  smallerMoves(asked.moves).map((moves) => ({ ...asked, moves: digits(moves) }));

const observe = (
  parts: Parts,
  { moves, isBeside, isHashed }: Asked,
  load?: () => Parts,
): Answers => {
  const createPast = createPastOf(load?.() ?? parts);
  const disturb = (): void => void (isBeside && ask(createPast(), OTHERS));
  disturb();
  return ask(createPast(), moves, isHashed, disturb);
};

/** All pay dora, and her balance shows which entries are in it: 1, 10, 100, 1000 hours. */
const digits = (moves: readonly Move[]): readonly Move[] =>
  moves.map((move, place) => ({ ...move, to: 'dora', hours: 10 ** place }));

const paysDora = (
  author: string,
  sees: readonly number[] = [],
  more: Pick<Move, 'isRefused' | 'shape'> = {},
): Move => pays(author, 'dora', 1, sees, more);

const random = (draw: Random, isRefusing: boolean): readonly Move[] =>
  digits(
    drawMoves(
      draw,
      10,
      () => ({ hours: 1, ...(isRefusing && draw.next() < 0.4 && { isRefused: true }) }),
      ['ann', 'ben', 'cleo'],
    ),
  );

/** A number rounds sums of so many digits. */
const DIGITS_MAX = 15;
export const ROUNDS = {
  diagnosis: 'rounds-large-amounts',
  headline: 'A balance is wrong, because it is large',
  because: 'a number is exact only up to 9007199254740991; a bigint always is',
};

/** ann and ben answer each other. */
const LADDER: Asked = {
  text: '80 entries by ann and ben, who always link to the last entry of each other: millions of ways lead back to ann#1',
  moves: Array.from({ length: 80 }, (_, place) =>
    pays(place % 2 === 0 ? 'ann' : 'ben', 'dora', 1, place === 0 ? [] : [place - 1]),
  ),
};

const reachCheck: Check = check({
  id: '05.4',
  law: 'The causal history of an entry is all its ancestors, each once',
  points: 14,
  place: { file: 'past.ts', symbol: 'balance' },
  inputs: ({ random: draw }): readonly Asked[] => [
    { moves: digits([paysDora('ann'), paysDora('ann'), paysDora('ann')]) },
    { moves: digits([paysDora('ann'), paysDora('ben'), paysDora('ann')]) },
    {
      moves: digits([
        paysDora('ann'),
        paysDora('ben', [0]),
        paysDora('cleo', [0]),
        paysDora('ann', [1, 2]),
      ]),
    },
    {
      moves: digits([
        paysDora('ann'),
        paysDora('ann', [], { shape: 'split' }),
        paysDora('ann', [], { shape: 'change' }),
        paysDora('ann'),
      ]),
    },
    { moves: digits([paysDora('ann', [], { shape: 'shared' }), paysDora('ann')]) },
    ...Array.from({ length: 10 }, () => ({ moves: random(draw, false) })),
    { moves: random(draw, false), isBeside: true },
    { moves: random(draw, false), isHashed: true },
    { moves: digits(Array.from({ length: DIGITS_MAX + 3 }, () => paysDora('ann'))) },
    LADDER,
  ],
  observe: (parts, asked: Asked, _, load) => observe(parts, asked, load),
  judge,
  inputText,
  smaller,
  proves: (count) => `${count} histories, asked before and after later entries came`,
});

const refusedCheck: Check = check({
  id: '05.5',
  law: 'A refused entry stays in the DAG and moves nothing',
  points: 8,
  place: { file: 'past.ts', symbol: 'balance' },
  after: ['05.4'],
  inputs: ({ random: draw }): readonly Asked[] => [
    { moves: digits([paysDora('ann', [], { isRefused: true }), paysDora('ann')]) },
    {
      moves: digits([
        paysDora('ann'),
        paysDora('ben', [0], { isRefused: true }),
        paysDora('cleo', [1]),
      ]),
    },
    ...Array.from({ length: 10 }, () => ({ moves: random(draw, true) })),
  ],
  observe: (parts, asked: Asked, _, load) => observe(parts, asked, load),
  judge,
  inputText,
  smaller,
  proves: (count) => `${count} histories in which some entries were refused`,
});

export const pastChecks: readonly Check[] = [reachCheck, refusedCheck];
