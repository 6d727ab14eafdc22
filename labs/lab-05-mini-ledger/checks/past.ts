/**
 * Checks 05.4 and 05.5 of lab 05 (mini-ledger): `past.balance` must return the balance in an entry's causal history,
 * both before and after later entries are stored.
 */
import { check, type Check, type CheckDefinition } from '#checkpoint';
import { PARENTS_MAX } from '#contracts/records.ts';
import { withoutLocation } from '#labs/harness/checks/located.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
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
import { causesInLines, misreadingsIn, sumsIn, type Misreadings } from './misreading.ts';
import { askedText, judgePast } from './past-reasons.ts';

/** More digits make a large amount, which is the subject of 05.8. */
const DIGITS_MAX = 10;

/** Makes the entries pay dora 1, 10, 100, 1000 ... hours, so that the digits of her balance show which were counted. */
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
      DIGITS_MAX,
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

/** The longest history that `labs/marks.md` allows: a chain of ann, and then one entry by each of 70 others. */
const LONG: Asked = {
  text: `${ENTRIES_MAX} entries by 71 authors, each with the one before as its parent`,
  moves: Array.from({ length: ENTRIES_MAX }, (_, place) =>
    place < ENTRIES_MAX - 70 ? paysDora('ann') : paysDora(`member${place}`, [place - 1]),
  ),
  isAskedLast: true,
};

/** Unusual parents and lines that a peer can send. */
const AWKWARD: readonly (readonly Move[])[] = [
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
];

/** One entry has as many parents by other authors as the node allows. */
const WIDE: Asked = {
  text: `the first entries of ${PARENTS_MAX} authors, and an entry with all of them as parents`,
  moves: [
    ...Array.from({ length: PARENTS_MAX }, (_, place) => paysDora(`member${place}`)),
    paysDora('ann', [...Array(PARENTS_MAX).keys()]),
  ],
  isAskedLast: true,
};

/** A history in which the author's balance returns to 0. */
const BACK_TO_ZERO = [
  pays('ann', 'ben', 5),
  pays('ben', 'ann', 5, [0]),
  pays('ann', 'ben', 1, [1]),
  paysDora('ann'),
];

/** A history with many concurrent entries, in which all pay each other. It is the same for every seed. */
const drawBraid = (count: number, share: number): readonly Move[] => {
  const draw = createRandom('braid');
  return drawMoves(
    draw,
    count,
    () => ({ hours: 1 + draw.integer(9), ...(draw.next() < share && { isRefused: true }) }),
    NAMES,
    0.1,
  );
};

const REFUSED = { isRefused: true };

/** The fields that both checks share. */
const ASKING: Pick<
  CheckDefinition<Asked, Observed & Misreadings>,
  'place' | 'uses' | 'observe' | 'causes' | 'judge' | 'inputText' | 'smaller'
> = {
  place: { file: 'past.ts', symbol: 'balance' },
  uses: [sumsIn('past', 'createPast')],
  observe: (parts, asked, _, load = () => parts) => ({
    ...observePast(asked, load),
    ...misreadingsIn(parts, asked.moves, true),
  }),
  causes: causesInLines,
  judge: (asked, observed) => withoutLocation(judgePast(asked, observed)),
  inputText: askedText,
  smaller({ text: _, ...asked }) {
    const hasDigits = asked.moves.length <= DIGITS_MAX;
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
    { moves: random(draw, false), isHashed: true },
    { moves: random(draw, false), isHashed: true, isBeside: true },
    LADDER,
    ...AWKWARD.map((moves) => ({ moves: digits(moves) })),
    LONG,
    WIDE,
    { moves: BACK_TO_ZERO },
    { moves: drawBraid(30, 0) },
    { moves: drawBraid(280, 0), isAskedLast: true },
  ],
  // These inputs cost no points. In the node, an author's own entry is the first parent, and an id is the hash of one
  // entry.
  probes: [
    {
      name: 'own-parent-last',
      inputs: () => [
        {
          moves: digits([
            paysDora('ann'),
            paysDora('ben'),
            paysDora('ann', [1], { isOwnLast: true }),
            paysDora('ann'),
          ]),
        },
      ],
      text: () => 'balance fails if ann#2 lists ben#1 before ann#1',
    },
    {
      name: 'same-ids',
      inputs: () => [{ moves: BACK_TO_ZERO, isBeside: true }],
      text: () => 'balance fails if a second past keeps another ann#1',
    },
  ],
  proves: (count) => `${count} histories, asked before and after later entries came`,
});

const refusedCheck: Check = check({
  id: '05.5',
  law: 'A refused entry stays in the DAG and moves nothing',
  points: 8,
  ...ASKING,
  after: ['05.4'],
  inputs: ({ random: draw }): readonly Asked[] =>
    [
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
      { moves: drawBraid(30, 0.3) },
      {
        text: `${LADDER.text}; all but ann#1 are refused`,
        moves: LADDER.moves.map((move, place) => ({ ...move, isRefused: place > 0 })),
        isAskedLast: true,
      },
    ].flatMap((asked) => ['dora', 'ann'].map((only) => ({ ...asked, only }))),
  proves: (count) => `${count / 2} histories in which some entries were refused`,
});

export const pastChecks: readonly Check[] = [reachCheck, refusedCheck];
