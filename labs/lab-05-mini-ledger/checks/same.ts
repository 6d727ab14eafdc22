/**
 * Check 05.8 of lab 05 (mini-ledger): ledgers that receive the same entries in different orders, some of them twice,
 * must reach the same verdicts and balances.
 */
import { check, TOP, type Check, type Finding, type Parts } from '#checkpoint';
import type { Past } from '#given/lab-05-mini-ledger';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { balancesOf } from '../reference/ledger.ts';
import { createPast } from '../reference/past.ts';
import { pays, shownEntriesOf, smallerMoves, verdictsOf, type Move } from './history.ts';
import { createPastOf } from './asking.ts';
import { causesInLines, misreadingsIn, type Misreadings } from './misreading.ts';
import { createOf, DRAFT, play, READS_IDS, type Step } from './play.ts';
import {
  figureOf,
  goalOf,
  PRICED_TEXT,
  priceOf,
  priceText,
  REFERENCE_PRICE,
  type Price,
} from './price.ts';
import { ASKING_CHANGES, noList } from './verdict-reasons.ts';
import {
  arrivals,
  backwards,
  CHAIN,
  decidableAfter,
  diamondAt,
  draw,
  judgeDecisions,
  LONG,
  orderText,
  REFUSALS,
  shuffled,
  TRIANGLE,
} from './waiting.ts';

export interface Observed extends Misreadings {
  readonly steps: readonly Step[];
  /** The same arrivals with short ids, without drafts and without a second ledger. */
  readonly plain?: readonly Step[];
  readonly price?: Price;
}

export interface Node {
  readonly moves: readonly Move[];
  /** Whether another ledger of the same program gets other entries, before and during the run. */
  readonly isBeside?: boolean;
  /** Whether ids are hashes, as in a node. */
  readonly isHashed?: boolean;
  /** Whether `verdictOf` is called with drafts: entries that are never signed or added. */
  readonly hasDrafts?: boolean;
  /** Whether `verdictOf` is called with the first entry before each `add`. */
  readonly isAskedEarly?: boolean;
  /** Whether `balances` is called only before the first `add` and after the last one. */
  readonly isAskedSeldom?: boolean;
  /** Whether this input only measures the cost of the learner's `Past`, and runs no ledger. */
  readonly isPriced?: boolean;
}

/** Returns the index of an entry whose lines, counted once too often, explain all wrong balances, or -1. */
const suspectOf = (
  moves: readonly Move[],
  right: ReadonlyMap<string, bigint>,
  seen: ReadonlyMap<string, string>,
): number =>
  shownEntriesOf(moves).findIndex((entry) => {
    const changes = balancesOf([entry]);
    const names = new Set([...right.keys(), ...seen.keys(), ...changes.keys()]);
    return [...names].every(
      (name) =>
        (seen.get(name) ?? '0') === String((right.get(name) ?? 0n) + (changes.get(name) ?? 0n)),
    );
  });

type Why = Pick<Located, 'entry' | 'diagnosis' | 'headline' | 'because' | 'place'>;

/** Explains why the entry at index `suspect` must not be in the balances. */
const whyNot = (
  moves: readonly Move[],
  suspect: number,
  decidable: ReadonlySet<string>,
  times: number,
): Why | undefined => {
  const id = shownEntriesOf(moves)[suspect]?.id;
  const add = { file: 'ledger.ts', symbol: 'add' };
  if (id === undefined) return undefined;
  if (!decidable.has(id)) {
    return {
      entry: id,
      diagnosis: 'waiting-moves-hours',
      headline: `${id} has no verdict, and already changes balances`,
      because: 'only accepted entries count, and a waiting one may still be refused',
    };
  }
  const verdict = verdictsOf(moves)[suspect];
  if (verdict !== 'accepted') {
    return {
      entry: id,
      diagnosis: 'refused-moves-hours',
      headline: `${id} was refused, and changes balances`,
      because: `its verdict is ${verdict}`,
      place: add,
    };
  }
  if (times < 2) return undefined;
  return {
    entry: id,
    diagnosis: 'copy-counts-again',
    headline: `${id} came ${times === 2 ? 'twice' : `${times} times`}, and counts more than once`,
    because: 'several neighbours send the same entry, and it is still one entry',
    place: add,
  };
};

const judgeBalances = (moves: readonly Move[], steps: readonly Step[]): Located | undefined => {
  const decidable = decidableAfter(moves);
  const verdicts = verdictsOf(moves);
  const accepted = shownEntriesOf(moves).filter((_, place) => verdicts[place] === 'accepted');
  for (const [index, { balances, place: came }] of steps.entries()) {
    if (!balances) continue;
    const right = balancesOf(accepted.filter(({ id }) => decidable[index]!.has(id)));
    const seen = new Map(balances);
    const name = [...new Set([...right.keys(), ...seen.keys()])].find(
      (each) => (seen.get(each) ?? '0') !== String(right.get(each) ?? 0n),
    );
    if (name === undefined) continue;
    const saw = `${name} has ${seen.get(name) ?? 'no balance'}`;
    const suspect = suspectOf(moves, right, seen);
    const times = steps.slice(0, index + 1).filter(({ place }) => place === suspect).length;
    const why = whyNot(moves, suspect, decidable[index]!, times) ?? {
      diagnosis: 'another-balance',
      headline: `The balance of ${name} is wrong`,
      because: `balances() is called ${steps[0]!.balances ? 'after each add' : 'before the first add and after the last one'}, and must give the sum over all lines of all entries accepted so far`,
    };
    return {
      ...why,
      step: index,
      input: orderText(moves),
      saw,
      expected: `${name} has ${right.get(name) ?? 0n}`,
      trace: arrivals(moves, steps, index, saw),
      call: `balances() after ${shownEntriesOf(moves)[came]!.id}`,
    };
  }
  return undefined;
};

export const judgeSteps = (moves: readonly Move[], steps: readonly Step[]): Located | undefined => {
  const copies = steps.filter((step) => steps.find(({ place }) => place === step.place) !== step);
  return (
    noList(moves, steps, orderText(moves), copies) ??
    judgeDecisions(moves, steps) ??
    judgeBalances(moves, steps)
  );
};

const SHARED_STATE: Why = {
  diagnosis: 'state-outside-create',
  headline: 'Two ledgers of one program share their state',
  because:
    'the run is right unless a second ledger gets other entries meanwhile; variables outside create belong to both',
  place: { file: 'ledger.ts', symbol: TOP },
};

const judgeNode = (
  { moves, isHashed, hasDrafts, isAskedEarly }: Node,
  { steps, plain }: Observed,
): Finding | undefined => {
  const found = withoutLocation(judgeSteps(moves, steps));
  if (!found || !plain) return found;
  const early = isAskedEarly ? `, and verdictOf(${shownEntriesOf(moves)[0]!.id}) before it` : '';
  const input = `${orderText(moves)}; verdictOf of a draft after each add${early}`;
  const cause = isHashed ? READS_IDS : hasDrafts ? { ...ASKING_CHANGES, input } : SHARED_STATE;
  return withoutLocation(judgeSteps(moves, plain)) ?? { ...found, ...cause };
};

const keptDraft = ({ steps }: Observed): Finding | undefined => {
  if (!steps.some(({ kept }) => kept.some(([id]) => id === DRAFT))) return undefined;
  return {
    ...ASKING_CHANGES,
    input: 'verdictOf, for an entry that is never added',
    saw: 'a call of past.keep with this entry',
    expected: 'no call of past.keep',
    because: 'an author asks for the verdict before it signs, and may never sign',
  };
};

/** The history of the second ledger: the same ids with other lines and limits. ann#1 is missing, so ann#2 waits. */
const OTHER = [
  { ...pays('ann', 'dora', 9), comes: [] },
  ...['ann', 'ben', 'cleo'].map((name) => pays(name, 'dora', 90, [], { limit: 100 })),
];

/**
 * Returns the learner's `Past`, because it decides whether a stored draft does harm. A balance without parents is
 * always 0 here, because 05.4 tests that case.
 */
const ownPast = (parts: Parts): Past => {
  const past = createPastOf(parts)();
  return {
    keep: (entry, counts) => past.keep(entry, counts),
    balance: (links, account) => (links.length === 0 ? 0n : past.balance(links, account)),
  };
};

const observeNode = (node: Node, load: () => Parts): Observed => {
  const { moves, isBeside, isHashed = false, hasDrafts = false, isAskedEarly = false } = node;
  if (node.isPriced) return { steps: [], price: priceOf(createPastOf(load())) };
  const balances = node.isAskedSeldom ? 'ends' : true;
  const run = (parts: Parts, history: readonly Move[], asking = {}) =>
    play(createOf(parts), hasDrafts ? ownPast(parts) : createPast(), history, {
      balances,
      ...asking,
    });
  const parts = load();
  const meanwhile = () => void (isBeside && quietly(() => run(parts, OTHER)));
  meanwhile();
  const steps = run(parts, moves, { isHashed, hasDrafts, isAskedEarly, meanwhile });
  const seen = { steps, ...misreadingsIn(load(), moves) };
  return isBeside || isHashed || hasDrafts
    ? { ...seen, plain: quietly(() => run(load(), moves)) }
    : seen;
};

/** Runs with copies that arrive at every stage, and with unusual lines that a peer can send. */
const AWKWARD: readonly Node[] = [
  {
    moves: diamondAt([
      [1, 2],
      [3, 4],
      [5, 6],
      [7, 8, 9],
    ]),
  },
  {
    moves: diamondAt([
      [4, 9],
      [3, 5],
      [7, 8],
      [1, 2, 6],
    ]),
  },
  // The balance of ann returns to 0, and two entries have the same lines.
  { moves: [pays('ann', 'ben', 4), pays('ben', 'ann', 4), pays('ann', 'ben', 4)] },
  ...(['split', 'change', 'refund', 'idle', 'joint'] as const).map((shape) => ({
    moves: [pays('ann', 'ben', 3, [], { shape })],
  })),
  { moves: backwards(CHAIN), hasDrafts: true },
  { moves: diamondAt([[3], [2], [4], [1]]), isBeside: true },
  { moves: [pays('ann', 'ben', 5), pays('ann', 'ben', 8)], isBeside: true },
  { moves: [pays('ann', 'ben', 5), pays('ann', 'ben', 8)], isHashed: true },
  { moves: backwards(LONG.slice(0, 8)), isHashed: true },
  // A copy of the first entry comes when all others have their verdicts.
  {
    moves: LONG.with(0, { ...LONG[0]!, comes: [0, LONG.length] }),
    isAskedSeldom: true,
  },
  ...[CHAIN, backwards(TRIANGLE)].map((moves) => ({ moves, isAskedSeldom: true })),
  ...REFUSALS.map((moves) => ({
    moves: moves.map((move, place) => ({ ...move, comes: [place, place + moves.length] })),
  })),
];

const priceIn = (observed: readonly Observed[]): Price =>
  observed.find(({ price }) => price)!.price!;

export const sameCheck: Check = check<Node, Observed>({
  id: '05.8',
  law: 'Same entries, same verdicts, same balances, with any ids and amounts',
  points: 10,
  place: { file: 'ledger.ts', symbol: 'balances' },
  after: ['05.4', '05.5', '05.6', '05.7'],
  inputs: ({ random }): readonly Node[] => {
    const histories = Array.from({ length: 5 }, () => draw(random, 30));
    return [
      { moves: [{ ...pays('ann', 'ben', 5), comes: [1, 2] }] },
      // The copy arrives while the original waits for its parent.
      {
        moves: [
          { ...pays('ann', 'ben', 1), comes: [3] },
          { ...pays('ann', 'ben', 2), comes: [1, 2] },
        ],
      },
      { moves: [pays('ann', 'ben', 14)] },
      { moves: [pays('ann', 'ben', 3, [], { shape: 'shared' })] },
      { moves: backwards(CHAIN.slice(0, 2)) },
      { moves: CHAIN, isBeside: true },
      { moves: CHAIN, hasDrafts: true },
      { moves: backwards(TRIANGLE), isHashed: true },
      // Each history runs on three nodes.
      ...histories.flatMap((moves) =>
        [1, 2, 3].map(() => ({ moves: shuffled(random, moves, 0.2) })),
      ),
      { moves: histories[0]!, isHashed: true },
      { moves: [], isPriced: true },
      ...AWKWARD,
    ];
  },
  observe: (parts, node: Node, _, load) => observeNode(node, load ?? (() => parts)),
  judge: judgeNode,
  // The samples of this check (see `samples.ts`) test every function, so none can be replaced by the reference's.
  causes: causesInLines,
  // These inputs cost no points, because in the node no entry waits for one that is not yet signed.
  probes: [
    {
      name: 'remembered-draft',
      inputs: () =>
        [CHAIN, backwards(CHAIN)].map((moves) => ({ moves, hasDrafts: true, isAskedEarly: true })),
      text: () => 'verdictOf stores an entry that it is only asked about',
      judge: (node, observed) => judgeNode(node, observed) ?? keptDraft(observed),
    },
  ],
  inputText: ({ moves, isPriced }) => (isPriced ? PRICED_TEXT : orderText(moves)),
  smaller: (node) => smallerMoves(node.moves).map((moves) => ({ ...node, moves })),
  proves(_, observed) {
    const [yours, reference] = [priceIn(observed), REFERENCE_PRICE].map(priceText);
    return [
      '5 histories of 30 entries, each in 3 orders and with copies; large amounts in each function.',
      `At the end of ${PRICED_TEXT}, balance and keep take ${yours} for one more entry; the reference takes ${reference}.`,
      'A read is one access to a field or list item of an entry; kB is newly allocated memory',
    ].join(' ');
  },
  goal: (observed) => goalOf(priceIn(observed)),
  figure: (observed) => figureOf(priceIn(observed)),
});
