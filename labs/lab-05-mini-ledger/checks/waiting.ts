/** 05.7: entries come in any order. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { createPast } from '../reference/past.ts';
import {
  arrivalsOf,
  clipped,
  drawMoves,
  entriesOf,
  entryText,
  historyText,
  limitOf,
  pays,
  smallerMoves,
  verdictsOf,
  type Move,
} from './history.ts';
import { createOf, play, type Step } from './play.ts';
import { emptiedFirst, misfiled, wordsOfVerdict, wrongReturn } from './verdict-reasons.ts';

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
    const verdicts = decided.map(([id, verdict]) => `${id} ${verdict}`).join(', ') || 'nothing';
    const text = `${entryText(moves, place)}${copy} -> ${verdicts}`;
    return index === last ? { text, bad: true, mark } : { text };
  });
  return clipped(lines);
};

/** Ids that can have a verdict after each arrival. */
export const decidableAfter = (moves: readonly Move[]): readonly ReadonlySet<string>[] => {
  const entries = entriesOf(moves);
  const come = new Set<number>();
  return arrivalsOf(moves).map((place) => {
    come.add(place);
    const decidable = new Set<string>();
    // Each entry stands after those that it links to.
    for (const [each, { id, links }] of entries.entries()) {
      if (come.has(each) && links.every((link) => decidable.has(link))) decidable.add(id);
    }
    return decidable;
  });
};

export const orderText = (moves: readonly Move[]): string => {
  const entries = entriesOf(moves);
  const shown = arrivalsOf(moves)
    .slice(0, 12)
    .map((place) => entries[place]!.id);
  return `${historyText(moves)}; they come as ${shown.join(' ')}`;
};

/** `came` released an entry, and this verdict is right only by the limit of `came`. */
const limitOfAnother = (moves: readonly Move[], place: number, came: number, verdict: string) => {
  const [move, other] = [moves[place]!, moves[came]!];
  const isIt =
    verdictsOf(moves.with(place, { ...move, limit: Number(limitOf(other)) }))[place] === verdict;
  if (!isIt) return undefined;
  const [id, by] = [place, came].map((each) => entriesOf(moves)[each]!.id);
  return {
    diagnosis: 'limit-of-another-entry',
    headline: `${id} is judged by the limit of ${by}`,
    because: `limitOf(${id}) is ${limitOf(move)}, and limitOf(${by}) is ${limitOf(other)}`,
  };
};

/** The first decision that is missing, too early, repeated or wrong. */
const firstWrong = (moves: readonly Move[], steps: readonly Step[]): Finding | undefined => {
  const decidable = decidableAfter(moves);
  const verdicts = verdictsOf(moves);
  const entries = entriesOf(moves);
  const placeOf = new Map(entries.map(({ id }, place) => [id, place]));
  const decided = new Set<string>();
  const at = { file: 'ledger.ts', symbol: 'add' };
  const input = orderText(moves);
  const odd = wrongReturn(moves, steps);
  if (odd) return { input, ...odd };
  for (const [index, step] of steps.entries()) {
    const came = entries[step.place]!.id;
    const trace = () => arrivals(moves, steps, index, 'here');
    for (const [id, verdict] of step.decided) {
      const place = placeOf.get(id);
      if (place === undefined || decided.has(id)) {
        return {
          diagnosis: 'decides-again',
          headline: `${id} gets a second verdict`,
          input,
          saw: `${id} ${verdict}, once more`,
          expected: 'one verdict, which it keeps',
          because: 'an entry can come several times, from several neighbours',
          trace: trace(),
          place: at,
        };
      }
      if (!decidable[index]!.has(id)) {
        const missing = entries[place]!.links.find((link) => !decidable[index]!.has(link))!;
        return {
          diagnosis: 'decides-too-early',
          headline: `${id} gets a verdict, and ${missing} has none`,
          input,
          saw: `${id} ${verdict}`,
          expected: `${id} waits for ${missing}`,
          because:
            verdicts[place] === 'accepted' || verdicts[place] === 'over_limit'
              ? `${id} links to ${missing}, so its past is not complete`
              : `others may link to ${id}, and then their past needs ${missing} too`,
          trace: trace(),
          place: at,
        };
      }
      decided.add(id);
      if (verdict !== verdicts[place]) {
        const words = wordsOfVerdict(moves, place, verdict);
        const cause =
          misfiled(moves, place, step.kept) ?? limitOfAnother(moves, place, step.place, verdict);
        return { input, ...words, ...cause, trace: trace(), place: at };
      }
    }
    const late = [...decidable[index]!].find((id) => !decided.has(id));
    if (late !== undefined) {
      return {
        diagnosis: 'waits-too-long',
        headline: `${late} still waits, and everything that it links to has a verdict`,
        input,
        saw: step.decided.length === 0 ? '[]' : step.decided.map(([id]) => id).join(', '),
        expected: `${late} ${verdicts[placeOf.get(late)!]}`,
        because:
          late === came
            ? 'nothing is missing when it comes'
            : `${came} was the last one that it waited for`,
        trace: arrivals(moves, steps, index, `${late} is missing here`),
        place: at,
      };
    }
  }
  return undefined;
};

export const judgeDecisions = (
  moves: readonly Move[],
  steps: readonly Step[],
): Finding | undefined => emptiedFirst(firstWrong(moves, steps), steps);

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
  text: `cleo#1 links to ${COUNT} entries of ann and ben, and comes before them`,
  moves: [
    ...Array.from({ length: COUNT }, (_, place) => ({
      ...pays(place % 2 === 0 ? 'ann' : 'ben', place % 2 === 0 ? 'ben' : 'ann', 1),
      comes: [place + 1],
    })),
    { ...pays('cleo', 'ann', 1, [...Array(COUNT).keys()]), comes: [0] },
  ],
};

/** The last one waits for two others, and comes first. */
const PAIR: readonly Move[] = [
  { ...pays('ann', 'ben', 1), comes: [1] },
  { ...pays('ben', 'ann', 1), comes: [2] },
  { ...pays('cleo', 'ann', 1, [0, 1]), comes: [0] },
];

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
    return [...[...plain, ...drawn].map((moves) => ({ moves })), CROWD];
  },
  observe: (parts, { moves }: Arrivals, _, load) =>
    play(createOf(load?.() ?? parts), createPast(), moves),
  judge: ({ moves }, steps) => judgeDecisions(moves, steps),
  inputText: ({ moves, text }) => text ?? orderText(moves),
  smaller: ({ moves }) => smallerMoves(moves).map((each) => ({ moves: each })),
  proves: (count) => `${count} histories, each in an order of its own`,
});
