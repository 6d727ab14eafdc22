/** 05.6: an entry that comes after its parents gets the verdict that its causal history gives it. */
import { check, type Check, type Finding } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { createPast } from '../reference/past.ts';
import { AWKWARD_NAMES } from './accounts.ts';
import {
  drawMoves,
  historyText,
  pays,
  shownEntriesOf,
  smallerMoves,
  verdictsOf,
  type Move,
} from './history.ts';
import { createOf, play, READS_IDS, type Step } from './play.ts';
import { ASKING_CHANGES, misfiled, traceTo, wordsOfVerdict, wrongCall } from './verdict-reasons.ts';

interface History {
  readonly moves: readonly Move[];
  /** The author of the one entry only asks for its verdict: for this, `add` need not be there. */
  readonly isDraft?: boolean;
  /** Ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** Each verdict is asked for once more at the end. */
  readonly isAskedAgain?: boolean;
}

interface Observed {
  /** `verdictOf` is asked before each `add`. */
  readonly steps: readonly Step[];
  /** If `add` and `verdictOf` differ: the same history, and `verdictOf` is never asked. */
  readonly unasked?: readonly Step[];
  /** If the ids are hashes: the same history with short ids. */
  readonly plain?: Observed;
}

const judgeSteps = (
  moves: readonly Move[],
  { steps, unasked }: Observed,
  isDraft: boolean,
): Finding | undefined => {
  const verdicts = verdictsOf(moves);
  const entries = shownEntriesOf(moves);
  const input = historyText(moves);
  const odd = wrongCall(moves, steps);
  if (odd) return { input, ...odd };
  for (const [index, { place, asked = '', decided }] of steps.entries()) {
    const { id } = entries[place]!;
    const right = verdicts[place]!;
    const added = isDraft ? asked : decided.find(([each]) => each === id)?.[1];
    if (asked === right && added === right) continue;
    const trace = traceTo(moves, place, `${right} is right`);
    const alone = unasked?.[index]!.decided.find(([each]) => each === id)?.[1];
    const call = `${asked === right ? 'add' : 'verdictOf'}(${id})`;
    if (alone === right && asked === right) {
      const saw = `${added ?? 'no verdict'} from ${call}, after verdictOf(${id})`;
      return { input, saw, expected: right, trace, call, ...ASKING_CHANGES };
    }
    if (asked === right) {
      return {
        diagnosis: added === undefined ? 'no-verdict' : 'two-verdicts',
        headline:
          added === undefined
            ? `add(${id}) returns no verdict for ${id}`
            : `add and verdictOf give ${id} different verdicts`,
        input,
        saw: added ?? 'no verdict',
        expected: right,
        because:
          added === undefined
            ? 'no parent lacks a verdict, and a refusal is a verdict too'
            : 'verdictOf is what an author relies on before it signs',
        trace,
        call,
        place: { file: 'ledger.ts', symbol: 'add' },
      };
    }
    const words = wordsOfVerdict(moves, place, asked);
    const cause = misfiled(moves, place, steps.slice(0, index + 1));
    const symbol = cause ? 'add' : 'verdictOf';
    return { input, ...words, ...cause, trace, call, place: { file: 'ledger.ts', symbol } };
  }
  const place = steps.findIndex(
    ({ again }, each) => again !== undefined && again !== verdicts[each],
  );
  if (place === -1) return undefined;
  const { id } = entries[place]!;
  return {
    diagnosis: 'verdict-changes-later',
    headline: `verdictOf(${id}) gives another verdict after add(${id})`,
    input,
    saw: `${steps[place]!.again}, when all entries have come`,
    expected: `${verdicts[place]}, as before`,
    because: `neither ${id} nor a later entry is in the causal history of ${id}`,
    call: `verdictOf(${id})`,
    place: { file: 'ledger.ts', symbol: 'verdictOf' },
  };
};

const judge = ({ moves, isDraft = false }: History, observed: Observed): Finding | undefined => {
  const found = judgeSteps(moves, observed, isDraft);
  if (!found || !observed.plain) return found;
  return judgeSteps(moves, observed.plain, isDraft) ?? { ...found, ...READS_IDS };
};

/** Entries without parents. */
const FIRST: readonly Move[] = [
  pays('ann', 'ben', 10),
  pays('ann', 'ben', 11),
  pays('ann', 'ben', 1, [], { limit: 0 }),
  pays('ann', 'ben', 11, [], { shape: 'split' }),
  pays('ann', 'ben', 10, [], { shape: 'change' }),
  pays('ann', 'ben', 3, [], { fault: 'unauthorised' }),
  pays('ann', 'ben', 3, [], { fault: 'unbalanced' }),
  pays('ann', 'ben', 12, [], { fault: 'unbalanced' }),
];

/** 2^53: one more is no number. */
const LARGE = { limit: 2 ** 53 };

/** Histories that each show one mistake. */
const PLAIN: readonly (readonly Move[])[] = [
  [pays('ann', 'ben', 4), pays('ann', 'ben', 7)],
  // ann owes 5, and does not know it.
  [pays('ann', 'cleo', 10), pays('ben', 'ann', 5), pays('ann', 'cleo', 5)],
  [pays('ann', 'cleo', 10), pays('ben', 'ann', 5), pays('ann', 'cleo', 5, [1])],
  [pays('ann', 'ben', 11), pays('ann', 'ben', 10)],
  // The path to the first entry leads over a refused one.
  [pays('ann', 'ben', 10), pays('ann', 'ben', 5), pays('ann', 'ben', 5)],
  [pays('ann', 'ben', 3, [], { limit: 2 }), pays('ann', 'ben', 12, [], { limit: 12 })],
  // ben owes more than ann may owe.
  [pays('ben', 'cleo', 8), pays('ann', 'ben', 1, [0], { limit: 2 })],
  [pays('ann', 'ben', LARGE.limit, [], LARGE), pays('ann', 'ben', 1, [], LARGE)],
];

const EARNED = [pays('ben', 'ann', 10), pays('cleo', 'ann', 10)];

/** Borders, and unusual lines and accounts that the page allows. */
const AWKWARD: readonly (readonly Move[])[] = [
  // ann has 20 hours, so she can pay 30.
  ...[1, 30, 31].map((hours) => [...EARNED, pays('ann', 'ben', hours, [0, 1])]),
  [...EARNED, pays('ann', 'ben', 20, [0, 1], { limit: 0 })],
  [pays('ann', 'ben', 1, [], { limit: 12 }), pays('ann', 'ben', 5, [], { limit: 3 })],
  [pays('ann', 'ben', 10), pays('ann', 'ben', 1, [], { shape: 'idle' }), pays('ann', 'ben', 1)],
  [pays('ann', 'ben', 10, [], { shape: 'refund' }), pays('ben', 'ann', 21, [0])],
  // Two verdicts apply.
  [pays('ann', 'ben', 11, [], { shape: 'joint' })],
  [pays('ann', 'ben', 1, [], { shape: 'joint', fault: 'unbalanced' })],
  // An entry with wrong lines moves nothing, and its ancestors still count.
  ...(['unauthorised', 'unbalanced'] as const).flatMap((fault) =>
    [5, 6].map((hours) => [
      pays('ann', 'ben', 5),
      pays('ann', 'ben', 3, [], { fault }),
      pays('ann', 'ben', hours),
    ]),
  ),
  [
    pays('ann', 'cleo', 10),
    pays('ben', 'ann', 5),
    pays('ann', 'cleo', 6, [1], { isOwnLast: true }),
  ],
  AWKWARD_NAMES.flatMap((name) => [pays(name, 'ben', 10), pays(name, 'ben', 1)]),
  AWKWARD_NAMES.map((name) => pays('ann', name, 11)),
  [pays('ann', 'ben', 1, [], { limit: 0, shape: 'idle' })],
  // The same lines and the same parents, by two authors with other limits.
  [pays('ann', 'ben', 5), pays('cleo', 'ben', 5, [], { limit: 4 })],
  [pays('ben', 'ann', 5), pays('ann', 'dora', 15, [0]), pays('cleo', 'dora', 15, [0])],
];

export const verdictCheck: Check = check({
  id: '05.6',
  law: 'A verdict depends only on the entry and its causal history',
  points: 16,
  place: { file: 'ledger.ts', symbol: 'verdictOf' },
  after: ['05.1', '05.2', '05.3'],
  inputs: ({ random }): readonly History[] => {
    const drawHistory = () => ({
      moves: drawMoves(random, 40, () => ({
        hours: 2 + random.integer(6),
        ...(random.next() < 0.2 && { shape: random.pick(['split', 'change', 'shared'] as const) }),
        ...(random.next() < 0.1 && { fault: random.pick(['unauthorised', 'unbalanced'] as const) }),
      })),
    });
    return [
      ...FIRST.map((move) => ({ moves: [move], isDraft: true })),
      ...[...FIRST.map((move) => [move]), ...PLAIN].map((moves) => ({ moves })),
      ...Array.from({ length: 6 }, drawHistory),
      { ...drawHistory(), isHashed: true },
      { moves: [pays('ann', 'ben', 10)], isAskedAgain: true },
      { ...drawHistory(), isAskedAgain: true },
      ...AWKWARD.map((moves) => ({ moves, isAskedAgain: true })),
    ];
  },
  observe(
    parts,
    { moves, isHashed = false, isDraft = false, isAskedAgain = false }: History,
    _,
    load,
  ): Observed {
    const run = (verdicts: boolean, hasHashes: boolean) =>
      play(createOf(load?.() ?? parts), createPast(), moves, {
        verdicts,
        isHashed: hasHashes,
        isDraft,
        isAskedAgain,
      });
    const both = (hasHashes: boolean): Observed => {
      const steps = run(true, hasHashes);
      const isAlike = steps.every(
        ({ asked, decided }) => decided.length === 1 && decided[0]![1] === asked,
      );
      return isAlike ? { steps } : { steps, unasked: quietly(() => run(false, hasHashes)) };
    };
    return { ...both(isHashed), ...(isHashed && { plain: quietly(() => both(false)) }) };
  },
  judge,
  // The last call is the one that threw or did not end.
  inputText: ({ moves, isDraft }) =>
    `${isDraft ? 'verdictOf' : 'verdictOf, then add'}, for each of: ${historyText(moves)}`,
  smaller: ({ moves, ...rest }) => smallerMoves(moves).map((each) => ({ moves: each, ...rest })),
  proves: (count) =>
    `${count} histories of up to 40 entries, each entry judged by its causal history alone`,
});
