/**
 * Check 05.6 of lab 05 (mini-ledger): an entry that arrives after its parents must get the verdict that follows from
 * its causal history.
 */
import { check, type Check } from '#checkpoint';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { createPast } from '../reference/past.ts';
import { takesLinks } from './arguments.ts';
import {
  drawMoves,
  entryText,
  historyText,
  pays,
  shownEntriesOf,
  smallerMoves,
  verdictsOf,
  type Move,
} from './history.ts';
import { causesInLines, misreadingsIn, OBJECTION, sumsIn, type Misreadings } from './misreading.ts';
import { createOf, play, type Step } from './play.ts';
import {
  ASKING_CHANGES,
  misfiled,
  noList,
  reusedList,
  traceTo,
  wordsOfVerdict,
} from './verdict-reasons.ts';

export interface History {
  readonly moves: readonly Move[];
  /** Whether the single entry is only passed to `verdictOf`. Such an input can pass before `add` is written. */
  readonly isDraft?: boolean;
  /** Whether `verdictOf` is called once more for each entry at the end. */
  readonly isAskedAgain?: boolean;
}

export interface Observed extends Misreadings {
  /** The steps of a run in which `verdictOf` is called before each `add`. */
  readonly steps: readonly Step[];
  /** A second run of the history without calls of `verdictOf`. It is made only if `add` and `verdictOf` disagree. */
  readonly unasked?: readonly Step[];
}

/** An entry and the verdict that it got, or both verdicts if `verdictOf` and `add` differ. */
const judgedText = (
  moves: readonly Move[],
  { place, asked, decided }: Step,
  isDraft = false,
): string => {
  const { id } = shownEntriesOf(moves)[place]!;
  const added = decided.find(([each]) => each === id)?.[1] ?? 'nothing';
  const verdict = isDraft || added === asked ? asked : `verdictOf: ${asked}, add: ${added}`;
  return `${entryText(moves, place)} -> ${verdict}`;
};

export const judgeVerdicts = (
  { moves, isDraft }: History,
  { steps, unasked }: Observed,
): Located | undefined => {
  const verdicts = verdictsOf(moves);
  const entries = shownEntriesOf(moves);
  const input = historyText(moves);
  const odd = noList(moves, steps, input);
  if (odd) return odd;
  for (const [index, { place, asked = '', decided, emptiedBy }] of steps.entries()) {
    const { id } = entries[place]!;
    const right = verdicts[place]!;
    const added = isDraft ? asked : decided.find(([each]) => each === id)?.[1];
    if (asked === right && added === right) continue;
    const text = judgedText(moves, steps[index]!, isDraft);
    const trace = traceTo(moves, place, { text, bad: true, mark: `expected ${right}` });
    const alone = unasked?.[index]!.decided.find(([each]) => each === id)?.[1];
    const call = `${asked === right ? 'add' : 'verdictOf'}(${id})`;
    const at = { step: index, entry: id };
    if (alone === right && asked === right) {
      const saw = `${added ?? 'no verdict'} from ${call}, after verdictOf(${id})`;
      return { ...at, input, saw, expected: right, trace, call, ...ASKING_CHANGES };
    }
    if (asked === right) {
      return {
        ...at,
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
        ...(emptiedBy && takesLinks('ledger.ts', emptiedBy)),
      };
    }
    const words = wordsOfVerdict(moves, place, asked);
    const cause = misfiled(moves, place, steps.slice(0, index + 1));
    const symbol = cause ? 'add' : 'verdictOf';
    return { ...at, input, ...words, trace, call, place: { file: 'ledger.ts', symbol }, ...cause };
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

/** Histories that each show one mistake. */
const PLAIN: readonly (readonly Move[])[] = [
  [pays('ann', 'ben', 4), pays('ann', 'ben', 7)],
  // ann owes only 5, but ben's payment is not in the causal history of her second entry.
  [pays('ann', 'cleo', 10), pays('ben', 'ann', 5), pays('ann', 'cleo', 5)],
  [pays('ann', 'cleo', 10), pays('ben', 'ann', 5), pays('ann', 'cleo', 5, [1])],
  [pays('ann', 'ben', 11), pays('ann', 'ben', 10)],
  // The path to the first entry leads over a refused one.
  [pays('ann', 'ben', 10), pays('ann', 'ben', 5), pays('ann', 'ben', 5)],
  [pays('ann', 'ben', 3, [], { limit: 2 }), pays('ann', 'ben', 12, [], { limit: 12 })],
  // ben owes more than ann may owe.
  [pays('ben', 'cleo', 8), pays('ann', 'ben', 1, [0], { limit: 2 })],
];

const EARNED = [pays('ben', 'ann', 10), pays('cleo', 'ann', 10)];

/** Boundary cases, and unusual lines that a peer can send. */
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
  [pays('ann', 'ben', 1, [], { limit: 0, shape: 'idle' })],
  // Two authors make the same payment with the same parents, but have different limits or balances.
  [pays('ann', 'ben', 5), pays('cleo', 'ben', 5, [], { limit: 4 })],
  [pays('ben', 'ann', 5), pays('ann', 'dora', 15, [0]), pays('cleo', 'dora', 15, [0])],
];

export const verdictCheck: Check = check<History, Observed>({
  id: '05.6',
  law: 'A verdict depends only on the entry, its limit and its causal history',
  points: 16,
  place: { file: 'ledger.ts', symbol: 'verdictOf' },
  after: ['05.1', '05.2', '05.3'],
  uses: [sumsIn('ledger', 'objection'), OBJECTION],
  inputs: ({ random }): readonly History[] => {
    const drawHistory = (unusual: number) => ({
      moves: drawMoves(random, 40, () => ({
        hours: 2 + random.integer(6),
        ...(random.next() < 2 * unusual && {
          shape: random.pick(['split', 'change', 'shared'] as const),
        }),
        ...(random.next() < unusual && {
          fault: random.pick(['unauthorised', 'unbalanced'] as const),
        }),
      })),
    });
    return [
      ...FIRST.map((move) => ({ moves: [move], isDraft: true })),
      ...[...FIRST.map((move) => [move]), ...PLAIN].map((moves) => ({ moves })),
      ...[0, 0, 0, 0.1, 0.1, 0.1, 0.1, 0.1].map(drawHistory),
      ...AWKWARD.map((moves) => ({ moves })),
    ];
  },
  observe(parts, { moves, ...asking }: History, _, load): Observed {
    const run = (verdicts: boolean) =>
      play(createOf(load?.() ?? parts), createPast(), moves, { ...asking, verdicts });
    const steps = run(true);
    const isAlike = steps.every(
      ({ asked, decided }) => decided.length === 1 && decided[0]![1] === asked,
    );
    const seen = { steps, ...misreadingsIn(parts, moves) };
    return isAlike ? seen : { ...seen, unasked: quietly(() => run(false)) };
  },
  causes: causesInLines,
  judge: (history, observed) => withoutLocation(judgeVerdicts(history, observed)),
  describe: ({ moves, isDraft }, { steps }) =>
    steps.map((step) => ({ text: judgedText(moves, step, isDraft) })),
  // These inputs cost no points, because the node asks for a verdict only before it adds the entry, and reads the list
  // of `add` at once.
  probes: [
    {
      name: 'asked-again',
      inputs: () => [[FIRST[0]!], ...PLAIN].map((moves) => ({ moves, isAskedAgain: true })),
      text: () => 'verdictOf fails for an entry that was added before',
    },
    {
      name: 'reused-list',
      inputs: () => [{ moves: PLAIN[0]! }],
      text: () => 'add(ann#2) changes the list that add(ann#1) returned',
      judge: ({ moves }, { steps }) => reusedList(moves, steps, historyText(moves)),
    },
  ],
  // This text is shown if the code threw or did not return. Shrinking tends to leave the failing call as the last one.
  inputText: ({ moves, isDraft }) =>
    `${isDraft ? 'verdictOf' : 'verdictOf, then add'}, for each of: ${historyText(moves)}`,
  smaller: ({ moves, ...rest }) => smallerMoves(moves).map((each) => ({ moves: each, ...rest })),
  proves: (count) =>
    `${count} histories of up to 40 entries, each entry judged by its causal history alone`,
});
