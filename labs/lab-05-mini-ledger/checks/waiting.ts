/** 05.7: entries come in any order. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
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
import { createOf, play, type Step } from './play.ts';
import { misfiled, wordsOfVerdict, wrongCall } from './verdict-reasons.ts';

const decisionsText = (decided: Step['decided']): string => {
  const words = decided.map((row) => row.join(' '));
  if (words.length > 5) return `${words.length} verdicts, the last: ${words.at(-1)}`;
  return words.join(', ') || 'nothing';
};

/** Entries in the order in which they come, and what was decided each time. */
export const arrivals = (
  moves: readonly Move[],
  steps: readonly Step[],
  last: number,
  mark: string,
): readonly TraceLine[] => {
  const seen = new Set<number>();
  const lines = steps.slice(0, last + 1).map(({ place, decided }, index): TraceLine => {
    const copy = seen.has(place) ? ' (a copy)' : '';
    seen.add(place);
    const verdicts = decisionsText(decided);
    const text = `${entryText(moves, place)}${copy} -> ${verdicts}`;
    return index === last ? { text, bad: true, mark } : { text };
  });
  return clipped(lines);
};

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
      // Each entry stands after its parents.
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

/** `came` released an entry, and this verdict is right only by the limit of `came`. */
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
): Finding | undefined => {
  const decidable = decidableAfter(moves);
  const verdicts = verdictsOf(moves);
  const entries = shownEntriesOf(moves);
  const placeOf = new Map(entries.map(({ id }, place) => [id, place]));
  const decided = new Set<string>();
  const input = orderText(moves);
  const odd = wrongCall(moves, steps);
  if (odd) return { input, ...odd };
  for (const [index, step] of steps.entries()) {
    const came = entries[step.place]!.id;
    const at = { call: `add(${came})`, place: { file: 'ledger.ts', symbol: 'add' } };
    const trace = () => arrivals(moves, steps, index, 'here');
    for (const [id, verdict] of step.decided) {
      const place = placeOf.get(id);
      if (place === undefined || decided.has(id)) {
        const isCopy = steps.slice(0, index + 1).filter((each) => each.place === place).length > 1;
        return {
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
        return { input, ...words, ...cause, trace: trace(), ...at };
      }
    }
    const late = [...decidable[index]!].find((id) => !decided.has(id));
    if (late !== undefined) {
      return {
        diagnosis: 'waits-too-long',
        headline: `${late} still waits, and all its parents have a verdict`,
        input,
        saw: decisionsText(step.decided),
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

/** Each entry comes at a random time; a copy of some comes at another one. */
export const shuffled = (random: Random, moves: readonly Move[], copies: number): readonly Move[] =>
  moves.map((move) => ({
    ...move,
    comes: Array.from({ length: random.next() < copies ? 2 : 1 }, () => random.next()),
  }));

/** Each entry has a limit of its own. It never falls, so no author owes more than that before it signs. */
export const draw = (random: Random, count: number): readonly Move[] => {
  const limits = new Map<string, number>();
  return drawMoves(random, count, (author) => {
    const limit = (limits.get(author) ?? 2 + random.integer(8)) + random.integer(3);
    limits.set(author, limit);
    return {
      hours: 1 + random.integer(7),
      limit,
      ...(random.next() < 0.1 && { fault: 'unauthorised' as const }),
      ...(random.next() < 0.2 && { shape: 'shared' as const }),
    };
  });
};

/** The same history, last entry first. */
export const backwards = (moves: readonly Move[]): readonly Move[] =>
  moves.map((move, place) => ({ ...move, comes: [moves.length - place] }));

export const CHAIN = [pays('ann', 'ben', 1), pays('ann', 'ben', 2), pays('ann', 'ben', 3)];
/** The sum of ben is 2^53 + 1, which no number holds. */
export const LARGE_SUM = [
  pays('ann', 'ben', 2 ** 53, [], { limit: 2 ** 53 }),
  pays('cleo', 'ben', 1),
];
export const TRIANGLE = [
  pays('ann', 'ben', 1),
  pays('ben', 'cleo', 2, [0]),
  pays('cleo', 'ann', 2, [0, 1]),
];

/** An input of 05.7. */
interface Arrivals {
  readonly moves: readonly Move[];
  /** In place of the entries, if there are many. */
  readonly text?: string;
}

const COUNT = 30;

/** Each of them may release the first one, and only the last of them does. */
const CROWD: Arrivals = {
  text: `cleo#1 has ${COUNT} entries of ann and ben as parents, and comes before them`,
  moves: [
    ...Array.from({ length: COUNT }, (_, place) => ({
      ...pays(place % 2 === 0 ? 'ann' : 'ben', place % 2 === 0 ? 'ben' : 'ann', 1),
      comes: [place + 1],
    })),
    { ...pays('cleo', 'ann', 1, [...Array(COUNT).keys()]), comes: [0] },
  ],
};

/** All wait for the same parent. */
const FAN: Arrivals = {
  text: 'ann#1 is the only parent of 70 entries, and comes after them',
  moves: backwards([
    pays('ann', 'ben', 1),
    ...Array.from({ length: 70 }, (_, place) => pays(`member${place}`, 'ben', 1, [0])),
  ]),
};

/** Each verdict but `accepted`, in the middle of a chain that waits, and at its beginning. */
export const REFUSALS: readonly (readonly Move[])[] = [
  pays('ann', 'ben', 11),
  pays('ann', 'ben', 1, [], { fault: 'unauthorised' }),
  pays('ann', 'ben', 1, [], { fault: 'unbalanced' }),
].flatMap((refused) => [0, 1].map((place) => backwards(CHAIN.with(place, refused))));

/** The last one waits for two others, and comes first. */
const PAIR: readonly Move[] = [
  { ...pays('ann', 'ben', 1), comes: [1] },
  { ...pays('ben', 'ann', 1), comes: [2] },
  { ...pays('cleo', 'ann', 1, [0, 1]), comes: [0] },
];

/** ben#1 and cleo#1 wait for the same parent, and dora#1 for both. Two of the four are refused. */
const DIAMOND = [
  pays('ann', 'ben', 11),
  pays('ben', 'dora', 5, [0]),
  pays('cleo', 'dora', 1, [0], { fault: 'unbalanced' }),
  pays('dora', 'ann', 15, [1, 2]),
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

/** As many entries as the page allows. All but the first one wait, and it releases them. */
export const LONG = backwards(
  Array.from({ length: ENTRIES_MAX }, () => pays('ann', 'ben', 1, [], { limit: ENTRIES_MAX })),
);

export const waitingCheck: Check = check({
  id: '05.7',
  law: 'An entry waits until all its parents have a verdict, and no longer',
  points: 14,
  place: { file: 'ledger.ts', symbol: 'add' },
  after: ['05.6'],
  inputs: ({ random }): readonly Arrivals[] => {
    const drawn = Array.from({ length: 10 }, (_, index) =>
      shuffled(random, draw(random, index < 5 ? 6 : 30), 0),
    );
    const plain = [
      backwards(CHAIN.slice(0, 2)),
      backwards(CHAIN),
      backwards(TRIANGLE),
      PAIR,
      // Its lines are wrong, and it waits all the same.
      backwards([pays('ann', 'ben', 1), pays('ann', 'ben', 2, [], { fault: 'unauthorised' })]),
      // ann may owe less than ben.
      backwards([pays('ben', 'dora', 1), pays('ann', 'cleo', 8, [0], { limit: 5 })]),
    ];
    const diamonds = ordersOf([0, 1, 2, 3]).map((order) => diamondAt(order.map((time) => [time])));
    return [
      ...[...plain, ...drawn].map((moves) => ({ moves })),
      CROWD,
      ...[...diamonds, LONG, ...REFUSALS].map((moves) => ({ moves })),
      FAN,
    ];
  },
  observe: (parts, { moves }: Arrivals, _, load) =>
    play(createOf(load?.() ?? parts), createPast(), moves),
  judge: ({ moves }, steps) => judgeDecisions(moves, steps),
  inputText: ({ moves, text }) => text ?? orderText(moves),
  smaller: ({ moves }) => smallerMoves(moves).map((each) => ({ moves: each })),
  proves: (count) => `${count} orders of arrival, with up to ${ENTRIES_MAX - 1} entries waiting`,
});
