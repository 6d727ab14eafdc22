/**
 * Check 05.7 of lab 05 (mini-ledger): entries arrive in any order, and each must wait until all its parents have a
 * verdict.
 */
import { check, type Check, type TraceLine } from '#checkpoint';
import { PARENTS_MAX } from '#contracts/records.ts';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import type { Random } from '#reference/sim/random.ts';
import { createPast } from '../reference/past.ts';
import {
  arrivalsOf,
  clipped,
  drawMoves,
  ENTRIES_MAX,
  entryText,
  historyText,
  limitOf,
  pays,
  shownEntriesOf,
  smallerMoves,
  verdictsOf,
  type Move,
} from './history.ts';
import { OBJECTION, SUMS } from './misreading.ts';
import { createOf, play, type Step } from './play.ts';
import { misfiled, noList, wordsOfVerdict } from './verdict-reasons.ts';

export const decisionsText = (decided: Step['decided']): string => {
  const words = decided.map((row) => row.join(' '));
  if (words.length > 5) return `${words.length} verdicts, the last: ${words.at(-1)}`;
  return words.join(', ') || 'nothing';
};

/** Entries in the order in which they come, and what was decided each time. */
const arrivalLines = (moves: readonly Move[], steps: readonly Step[]): readonly TraceLine[] => {
  const seen = new Set<number>();
  return steps.map(({ place, decided, returned }) => {
    const copy = seen.has(place) ? ' (a copy)' : '';
    seen.add(place);
    return { text: `${entryText(moves, place)}${copy} -> ${returned ?? decisionsText(decided)}` };
  });
};

/** The last arrivals up to the one that is marked. */
export const arrivals = (
  moves: readonly Move[],
  steps: readonly Step[],
  last: number,
  mark: string,
): readonly TraceLine[] =>
  clipped(
    arrivalLines(moves, steps).map((line, index) =>
      index === last ? { ...line, bad: true, mark } : line,
    ),
  );

/** Ids that can have a verdict after each arrival. */
export const decidableAfter = remembering(
  (moves: readonly Move[]): readonly ReadonlySet<string>[] => {
    const entries = shownEntriesOf(moves);
    const come = new Set<number>();
    let decidable = new Set<string>();
    const isReady = (place: number): boolean =>
      come.has(place) && entries[place]!.links.every((id) => decidable.has(id));
    return arrivalsOf(moves).map((place) => {
      come.add(place);
      if (!isReady(place)) return decidable;
      decidable = new Set();
      // One pass is enough, because each entry is listed after its parents.
      for (const [each, { id }] of entries.entries()) if (isReady(each)) decidable.add(id);
      return decidable;
    });
  },
);

export const orderText = (moves: readonly Move[]): string => {
  const entries = shownEntriesOf(moves);
  const ids = arrivalsOf(moves).map((place) => entries[place]!.id);
  const shown = ids.length > 12 ? [...ids.slice(0, 4), '...', ...ids.slice(-4)] : ids;
  return `${historyText(moves)}; add gets ${shown.join(' ')}`;
};

/** Reports a wrong verdict that would be right with the limit of `came`, the entry whose arrival ended the waiting. */
const limitOfAnother = (moves: readonly Move[], place: number, came: number, verdict: string) => {
  const [move, other] = [moves[place]!, moves[came]!];
  const isIt =
    verdictsOf(moves.with(place, { ...move, limit: Number(limitOf(other)) }))[place] === verdict;
  if (!isIt) return undefined;
  const [id, by] = [place, came].map((each) => shownEntriesOf(moves)[each]!.id);
  return {
    diagnosis: 'limit-of-another-entry',
    headline: `${id} is judged by the limit of ${by}`,
    because: `limitOf(${id}) is ${limitOf(move)}, and limitOf(${by}) is ${limitOf(other)}`,
  };
};

/** The first decision that is missing, too early, repeated or wrong. */
export const judgeDecisions = (
  moves: readonly Move[],
  steps: readonly Step[],
): Located | undefined => {
  const decidable = decidableAfter(moves);
  const verdicts = verdictsOf(moves);
  const entries = shownEntriesOf(moves);
  const placeOf = new Map(entries.map(({ id }, place) => [id, place]));
  const decided = new Set<string>();
  const input = orderText(moves);
  for (const [index, step] of steps.entries()) {
    const came = entries[step.place]!.id;
    const at = { step: index, call: `add(${came})`, place: { file: 'ledger.ts', symbol: 'add' } };
    const trace = () => arrivals(moves, steps, index, 'here');
    for (const [id, verdict] of step.decided) {
      const place = placeOf.get(id);
      if (place === undefined || steps.slice(0, index + 1).every((each) => each.place !== place)) {
        return {
          entry: came,
          diagnosis: 'returns-no-list',
          headline: `add(${came}) returns a verdict for an entry that it never got`,
          input,
          saw: `${id} ${verdict}`,
          expected: 'only ids of entries that add has got',
          because: 'a decision names its entry by entry.id',
          trace: trace(),
          ...at,
        };
      }
      if (decided.has(id)) {
        const isCopy = steps.slice(0, index + 1).filter((each) => each.place === place).length > 1;
        return {
          entry: id,
          diagnosis: 'decides-again',
          headline: `${id} gets a second verdict`,
          input,
          saw: `${id} ${verdict}, once more`,
          expected: 'one verdict, which it keeps',
          because: isCopy
            ? 'an entry can come several times, also while it waits, and add must be idempotent'
            : 'add returns each entry once, in the call that decides it',
          trace: trace(),
          ...at,
        };
      }
      if (!decidable[index]!.has(id)) {
        const missing = entries[place]!.links.find((link) => !decidable[index]!.has(link)) ?? id;
        return {
          entry: id,
          diagnosis: 'decides-too-early',
          headline: `${id} gets a verdict, and ${missing} has none`,
          input,
          saw: `${id} ${verdict}`,
          expected: `${id} waits for ${missing}`,
          because:
            verdicts[place] === 'accepted' || verdicts[place] === 'over_limit'
              ? `${missing} is a parent of ${id}, so the causal history of ${id} is not complete`
              : `an entry with wrong lines waits too, because its children reach ${missing} through it`,
          trace: trace(),
          ...at,
        };
      }
      decided.add(id);
      if (verdict !== verdicts[place]) {
        const words = wordsOfVerdict(moves, place, verdict);
        const cause =
          misfiled(moves, place, steps.slice(0, index + 1)) ??
          limitOfAnother(moves, place, step.place, verdict);
        return { entry: id, input, ...words, ...cause, trace: trace(), ...at };
      }
    }
    const late = [...decidable[index]!].find((id) => !decided.has(id));
    if (late !== undefined) {
      return {
        entry: late,
        diagnosis: 'waits-too-long',
        headline: `${late} still waits, and all its parents have a verdict`,
        input,
        saw: step.returned ?? decisionsText(step.decided),
        expected: `${late} ${verdicts[placeOf.get(late)!]}`,
        because:
          late === came
            ? `no parent lacks a verdict when ${late} comes`
            : `with ${came}, all ancestors of ${late} have come, so this call of add must decide it`,
        trace: arrivals(moves, steps, index, `${late} is missing here`),
        ...at,
      };
    }
  }
  return undefined;
};

export const judgeArrivals = (
  moves: readonly Move[],
  steps: readonly Step[],
): Located | undefined => noList(moves, steps, orderText(moves)) ?? judgeDecisions(moves, steps);

/** Gives each entry a random time of arrival. With the probability `copies`, a copy arrives at another time. */
export const shuffled = (random: Random, moves: readonly Move[], copies: number): readonly Move[] =>
  moves.map((move) => ({
    ...move,
    comes: Array.from({ length: random.next() < copies ? 2 : 1 }, () => random.next()),
  }));

/** A history with this share of thefts. Amounts are multiples of 4, so no balance is at the limit of 10 or next to it. */
export const draw = (random: Random, count: number, thefts = 0): readonly Move[] =>
  drawMoves(random, count, () => ({
    hours: random.pick([4, 8]),
    ...(random.next() < thefts && { fault: 'unauthorised' as const }),
  }));

/** The same history, last entry first. */
export const backwards = (moves: readonly Move[]): readonly Move[] =>
  moves.map((move, place) => ({ ...move, comes: [moves.length - place] }));

export const CHAIN = [pays('ann', 'ben', 1), pays('ann', 'ben', 2), pays('ann', 'ben', 3)];
export const TRIANGLE = [
  pays('ann', 'ben', 1),
  pays('ben', 'cleo', 2, [0]),
  pays('cleo', 'ann', 2, [0, 1]),
];

/** An input of 05.7. */
export interface Arrivals {
  readonly moves: readonly Move[];
  /** A description that feedback shows in place of a long list of entries. */
  readonly text?: string;
}

/** A history in which an entry with `count` parents arrives first. Only the last parent may end its waiting. */
const crowdOf = (count: number): Arrivals => ({
  text: `cleo#1 has ${count} entries of ann and ben as parents, and comes before them`,
  moves: [
    ...Array.from({ length: count }, (_, place) => ({
      ...pays(place % 2 === 0 ? 'ann' : 'ben', place % 2 === 0 ? 'ben' : 'ann', 4),
      comes: [place + 1],
    })),
    { ...pays('cleo', 'ann', 1, [...Array(count).keys()]), comes: [0] },
  ],
});

/** A history in which all other entries wait for the same parent. */
const FAN: Arrivals = {
  text: 'ann#1 is the only parent of 70 entries, and comes after them',
  moves: backwards([
    pays('ann', 'ben', 1),
    ...Array.from({ length: 70 }, (_, place) => pays(`member${place}`, 'ben', 1, [0])),
  ]),
};

/** Each verdict but `accepted`, in the middle of a chain and at its beginning. */
export const REFUSALS: readonly (readonly Move[])[] = [
  pays('ann', 'ben', 14),
  pays('ann', 'ben', 1, [], { fault: 'unauthorised' }),
  pays('ann', 'ben', 1, [], { fault: 'unbalanced' }),
].flatMap((refused) => [0, 1].map((place) => CHAIN.with(place, refused)));

/** A history whose last entry arrives first, and waits for the two others. */
const PAIR: readonly Move[] = [
  { ...pays('ann', 'ben', 1), comes: [1] },
  { ...pays('ben', 'ann', 1), comes: [2] },
  { ...pays('cleo', 'ann', 1, [0, 1]), comes: [0] },
];

/** ben#1 and cleo#1 wait for the same parent, and dora#1 for both. Two of the four are refused. */
const DIAMOND = [
  pays('ann', 'ben', 14),
  pays('ben', 'dora', 5, [0]),
  pays('cleo', 'dora', 14, [0]),
  pays('dora', 'ann', 13, [1, 2]),
];

const ordersOf = (items: readonly number[]): readonly (readonly number[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first, index) =>
        ordersOf(items.toSpliced(index, 1)).map((rest) => [first, ...rest]),
      );

/** The diamond, with its entries coming at these times. */
export const diamondAt = (times: readonly (readonly number[])[]): readonly Move[] =>
  DIAMOND.map((move, place) => ({ ...move, comes: times[place]! }));

/** One chain of as many entries as `labs/marks.md` allows. Each author pays 8 hours. */
export const LONG: readonly Move[] = Array.from({ length: ENTRIES_MAX }, (_, place) =>
  pays(`member${Math.floor(place / 8)}`, 'ben', 1, place === 0 ? [] : [place - 1]),
);

export const waitingCheck: Check = check({
  id: '05.7',
  law: 'An entry waits until all its parents have a verdict, and no longer',
  points: 14,
  place: { file: 'ledger.ts', symbol: 'add' },
  after: ['05.6'],
  uses: [SUMS, OBJECTION],
  inputs: ({ random }): readonly Arrivals[] => {
    const drawn = Array.from({ length: 10 }, (_, index) =>
      shuffled(random, draw(random, index < 5 ? 6 : 30, index % 2 === 0 ? 0 : 0.2), 0),
    );
    const plain = [
      backwards(CHAIN.slice(0, 2)),
      backwards(CHAIN),
      backwards(TRIANGLE),
      PAIR,
      // The second entry has invalid lines, and must still wait.
      backwards([pays('ann', 'ben', 1), pays('ann', 'ben', 2, [], { fault: 'unauthorised' })]),
      // ann#1 waits for ben#1, which has a lower limit. A ledger that always uses the default limit passes here.
      backwards([
        pays('ben', 'dora', 1, [], { limit: 5 }),
        pays('ann', 'cleo', 8, [0]),
        pays('cleo', 'dora', 1),
      ]),
    ];
    const diamonds = ordersOf([0, 1, 2, 3]).map((order) => diamondAt(order.map((time) => [time])));
    return [
      ...[...plain, ...drawn].map((moves) => ({ moves })),
      crowdOf(PARENTS_MAX),
      ...[...diamonds, ...[LONG, ...REFUSALS].map(backwards)].map((moves) => ({ moves })),
      FAN,
    ];
  },
  observe: (parts, { moves }: Arrivals, _, load) =>
    play(createOf(load?.() ?? parts), createPast(), moves),
  judge: ({ moves }, steps) => withoutLocation(judgeArrivals(moves, steps)),
  describe: ({ moves }, steps) => arrivalLines(moves, steps),
  // This input costs no points, because the node refuses a record with 30 parents.
  probes: [
    {
      name: 'many-parents',
      inputs: () => [crowdOf(30)],
      text: () => 'add fails for an entry with 30 parents',
    },
  ],
  inputText: ({ moves, text }) => text ?? orderText(moves),
  smaller: ({ moves }) => smallerMoves(moves).map((each) => ({ moves: each })),
  proves: (count) => `${count} orders of arrival, with up to ${ENTRIES_MAX - 1} entries waiting`,
});
