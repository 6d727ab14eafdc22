/** 05.6: an entry that comes after all that it links to gets the verdict that its past gives it. */
import { check, type Check, type Finding } from '#checkpoint';
import { createPast } from '../reference/past.ts';
import {
  drawMoves,
  entriesOf,
  historyText,
  pays,
  smallerMoves,
  verdictsOf,
  type Move,
} from './history.ts';
import { createOf, play, READS_IDS, type Step } from './play.ts';
import {
  ASKING_CHANGES,
  emptiedFirst,
  misfiled,
  traceTo,
  wordsOfVerdict,
  wrongReturn,
} from './verdict-reasons.ts';

interface History {
  readonly moves: readonly Move[];
  /** The author of the one entry only asks for its verdict: for this, `add` need not be there. */
  readonly isDraft?: boolean;
  /** Ids are long and without a meaning, as in a node. */
  readonly isHashed?: boolean;
  /** Each verdict is asked for once more at the end. */
  readonly isAskedAgain?: boolean;
}

interface Observed {
  /** `verdictOf` is asked before each `add`. */
  readonly steps: readonly Step[];
  /** The same history, and `verdictOf` is never asked. */
  readonly unasked: readonly Step[];
}

const judgeSteps = (
  moves: readonly Move[],
  { steps, unasked }: Observed,
  isDraft: boolean,
): Finding | undefined => {
  const verdicts = verdictsOf(moves);
  const entries = entriesOf(moves);
  const input = historyText(moves);
  const odd = wrongReturn(moves, steps);
  if (odd) return { input, ...odd };
  for (const [index, { place, asked = '', decided, kept }] of steps.entries()) {
    const { id } = entries[place]!;
    const right = verdicts[place]!;
    const added = isDraft ? asked : decided.find(([each]) => each === id)?.[1];
    if (asked === right && added === right) continue;
    const trace = traceTo(moves, place, `${right} is right`);
    const alone = unasked[index]!.decided.find(([each]) => each === id)?.[1];
    if (alone === right && asked === right) {
      return { input, saw: added ?? 'no verdict', expected: right, trace, ...ASKING_CHANGES };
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
            ? 'everything that it links to has a verdict, so it can be decided now'
            : 'verdictOf is what an author relies on before it signs',
        trace,
        place: { file: 'ledger.ts', symbol: 'add' },
      };
    }
    const words = wordsOfVerdict(moves, place, asked);
    const cause = misfiled(moves, place, kept);
    const symbol = cause ? 'add' : 'verdictOf';
    return { input, ...words, ...cause, trace, place: { file: 'ledger.ts', symbol } };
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
    because: `neither ${id} nor a later entry is in the past of ${id}`,
    place: { file: 'ledger.ts', symbol: 'verdictOf' },
  };
};

const judge = ({ moves, isHashed, isDraft = false }: History, observed: Observed) => {
  const found = emptiedFirst(judgeSteps(moves, observed, isDraft), observed.steps);
  return found && isHashed ? { ...found, ...READS_IDS } : found;
};

/** First entries: their authors know nothing. */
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
  // The way to the first entry leads over a refused one.
  [pays('ann', 'ben', 10), pays('ann', 'ben', 5), pays('ann', 'ben', 5)],
  [pays('ann', 'ben', 3, [], { limit: 2 }), pays('ann', 'ben', 12, [], { limit: 12 })],
  // ben owes more than ann may owe.
  [pays('ben', 'cleo', 8), pays('ann', 'ben', 1, [0], { limit: 2 })],
  [pays('ann', 'ben', LARGE.limit, [], LARGE), pays('ann', 'ben', 1, [], LARGE)],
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
    ];
  },
  observe(
    parts,
    { moves, isHashed = false, isDraft = false, isAskedAgain = false }: History,
    _,
    load,
  ): Observed {
    const run = (verdicts: boolean) =>
      play(createOf(load?.() ?? parts), createPast(), moves, {
        verdicts,
        isHashed,
        isDraft,
        isAskedAgain,
      });
    return { steps: run(true), unasked: run(false) };
  },
  judge,
  // The last call is the one that threw or did not end.
  inputText: ({ moves, isDraft }) =>
    `${isDraft ? 'verdictOf' : 'verdictOf, then add'}, for each of: ${historyText(moves)}`,
  smaller: ({ moves, ...rest }) => smallerMoves(moves).map((each) => ({ moves: each, ...rest })),
  proves: (count) => `${count} histories of up to 40 entries, each judged by its past alone`,
});
