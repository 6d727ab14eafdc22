/** 05.4 and 05.5: balances in a causal history, asked before and after other entries have come. */
import { check, type Check, type CheckDefinition } from '#checkpoint';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { AWKWARD_NAMES } from './accounts.ts';
import { observePast, type Asked, type Observed } from './asking.ts';
import {
  beginningsOf,
  drawMoves,
  ENTRIES_MAX,
  NAMES,
  pays,
  smallerMoves,
  type Move,
} from './history.ts';
import { askedText, judgePast } from './past-reasons.ts';

/** A number rounds sums of more digits. */
const DIGITS_MAX = 15;

/** All pay dora, and her balance shows which entries are in it: 1, 10, 100, 1000 hours. */
const digits = (moves: readonly Move[]): readonly Move[] =>
  moves.map((move, place) => ({ ...move, to: 'dora', hours: 10 ** place }));

const paysDora = (
  author: string,
  sees: readonly number[] = [],
  more: Pick<Move, 'isRefused' | 'shape' | 'isOwnLast'> = {},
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

/** ann and ben answer each other. */
const LADDER: Asked = {
  text: '80 entries by ann and ben, each with the last entry of both as parents: millions of paths lead back to ann#1',
  moves: Array.from({ length: 80 }, (_, place) =>
    pays(place % 2 === 0 ? 'ann' : 'ben', 'dora', 1, place === 0 ? [] : [place - 1]),
  ),
};

/** As long as the page allows: a chain of ann, and then one entry by each of 70 others. */
const LONG: Asked = {
  text: `${ENTRIES_MAX} entries by 71 authors, each with the one before as its parent`,
  moves: Array.from({ length: ENTRIES_MAX }, (_, place) =>
    place < ENTRIES_MAX - 70 ? paysDora('ann') : paysDora(`member${place}`, [place - 1]),
  ),
  isAskedLast: true,
};

/** Unusual parents, lines and accounts that the page allows. */
const AWKWARD: readonly (readonly Move[])[] = [
  // The author's own entry is not the first parent.
  [paysDora('ann'), paysDora('ben'), paysDora('ann', [1], { isOwnLast: true }), paysDora('ann')],
  // One parent is an ancestor of the other, in both orders.
  [
    paysDora('ann'),
    paysDora('ann'),
    paysDora('ben', [1, 0]),
    paysDora('cleo', [0, 1]),
    paysDora('ben', [3]),
  ],
  ...(['refund', 'idle', 'empty'] as const).map((shape) => [
    paysDora('ann'),
    paysDora('ann', [], { shape }),
    paysDora('ann'),
  ]),
  ...AWKWARD_NAMES.map((name) => [paysDora(name), paysDora('ann', [0]), paysDora('ann')]),
];

/** One entry has a parent by each of 40 authors. */
const WIDE: Asked = {
  text: '40 first entries by 40 authors, and an entry with all of them as parents',
  moves: [
    ...Array.from({ length: 40 }, (_, place) => paysDora(`member${place}`)),
    paysDora('ann', [...Array(40).keys()]),
  ],
  isAskedLast: true,
};

/** The author has a balance of 0 again, and the sums need more than 64 bits. */
const SUMS: readonly (readonly Move[])[] = [
  [pays('ann', 'ben', 5), pays('ben', 'ann', 5, [0]), pays('ann', 'ben', 1, [1]), paysDora('ann')],
  [pays('ann', 'ben', 2 ** 70), pays('ann', 'ben', 1), paysDora('ann')],
];

/** A long history with many concurrent entries, in which all pay each other. It is the same for every seed. */
const drawBraid = (share: number): Asked => {
  const draw = createRandom('braid');
  const moves = drawMoves(
    draw,
    280,
    () => ({ hours: 1 + draw.integer(9), ...(draw.next() < share && { isRefused: true }) }),
    NAMES,
    0.1,
  );
  return { moves, isAskedLast: true };
};

const REFUSED = { isRefused: true };

/** What both checks have in common. */
const ASKING: Pick<
  CheckDefinition<Asked, Observed>,
  'place' | 'observe' | 'judge' | 'inputText' | 'smaller'
> = {
  place: { file: 'past.ts', symbol: 'balance' },
  observe: (parts, asked, _, load) => observePast(asked, load ?? (() => parts)),
  judge: judgePast,
  inputText: askedText,
  smaller({ text: _, ...asked }) {
    const hasDigits = asked.moves.length <= DIGITS_MAX + 3;
    const histories = hasDigits ? smallerMoves(asked.moves).map(digits) : beginningsOf(asked.moves);
    return histories.map((moves) => ({ ...asked, moves }));
  },
};

const reachCheck: Check = check({
  id: '05.4',
  law: 'The causal history of an entry is all its ancestors, each once',
  points: 14,
  ...ASKING,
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
    ...AWKWARD.map((moves) => ({ moves: digits(moves) })),
    LONG,
    WIDE,
    ...SUMS.map((moves) => ({ moves })),
    drawBraid(0),
  ],
  proves: (count) => `${count} histories, asked before and after later entries came`,
});

const refusedCheck: Check = check({
  id: '05.5',
  law: 'A refused entry stays in the DAG and moves nothing',
  points: 8,
  ...ASKING,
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
    ...[
      [
        paysDora('ann'),
        paysDora('ann', [], REFUSED),
        paysDora('ann', [], REFUSED),
        paysDora('ann'),
        paysDora('ann'),
      ],
      [
        paysDora('ann'),
        paysDora('ben'),
        paysDora('ann', [1], REFUSED),
        paysDora('ben', [0], REFUSED),
        paysDora('cleo', [2, 3]),
        paysDora('ann'),
      ],
    ].map((moves) => ({ moves: digits(moves) })),
    drawBraid(0.3),
    {
      text: `${LADDER.text}; all but ann#1 are refused`,
      moves: LADDER.moves.map((move, place) => ({ ...move, isRefused: place > 0 })),
      isAskedLast: true,
    },
  ],
  proves: (count) => `${count} histories in which some entries were refused`,
});

export const pastChecks: readonly Check[] = [reachCheck, refusedCheck];
