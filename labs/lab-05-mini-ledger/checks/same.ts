/** 05.8: nodes get the same entries in other orders, some of them twice. */
import { check, TOP, type Check, type Finding, type Parts } from '#checkpoint';
import { balancesOf } from '../reference/ledger.ts';
import { entriesOf, pays, smallerMoves, verdictsOf, type Move } from './history.ts';
import { createPast } from '../reference/past.ts';
import { createPastOf, ROUNDS } from './past.ts';
import { createOf, play, READS_IDS, type Step } from './play.ts';
import { priceOf, priceText, type Price } from './price.ts';
import { ASKING_CHANGES } from './verdict-reasons.ts';
import {
  arrivals,
  backwards,
  CHAIN,
  decidableAfter,
  draw,
  judgeDecisions,
  LARGE_SUM,
  orderText,
  shuffled,
  TRIANGLE,
} from './waiting.ts';

interface Observed {
  readonly steps: readonly Step[];
  readonly price?: Price;
}

interface Node {
  readonly moves: readonly Move[];
  /** Another ledger of the same program got other entries before. */
  readonly isBeside?: boolean;
  /** Ids are long and without a meaning, as in a node. */
  readonly isHashed?: boolean;
  /** An author asks for verdicts, and then does not sign. */
  readonly hasDrafts?: boolean;
  /** Whose past is measured, in place of all this. */
  readonly priced?: 'yours' | 'reference';
}

/** The place of an entry that was added to the balances without a reason, if one explains all that is wrong. */
const suspectOf = (
  moves: readonly Move[],
  right: ReadonlyMap<string, bigint>,
  seen: ReadonlyMap<string, string>,
): number =>
  entriesOf(moves).findIndex((entry) => {
    const changes = balancesOf([entry]);
    const names = new Set([...right.keys(), ...seen.keys(), ...changes.keys()]);
    return [...names].every(
      (name) =>
        (seen.get(name) ?? '0') === String((right.get(name) ?? 0n) + (changes.get(name) ?? 0n)),
    );
  });

type Why = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'>;

/** Why this entry must not be in the balances. */
const whyNot = (
  moves: readonly Move[],
  suspect: number,
  decidable: ReadonlySet<string>,
  times: number,
): Why | undefined => {
  const id = entriesOf(moves)[suspect]?.id;
  const add = { file: 'ledger.ts', symbol: 'add' };
  if (id === undefined) return undefined;
  if (!decidable.has(id)) {
    return {
      diagnosis: 'waiting-moves-hours',
      headline: `${id} has no verdict, and already changes balances`,
      because: 'it may still be refused',
    };
  }
  const verdict = verdictsOf(moves)[suspect];
  if (verdict !== 'accepted') {
    return {
      diagnosis: 'refused-moves-hours',
      headline: `${id} was refused, and changes balances`,
      because: `its verdict is ${verdict}`,
      place: add,
    };
  }
  if (times < 2) return undefined;
  return {
    diagnosis: 'copy-counts-again',
    headline: `${id} came ${times === 2 ? 'twice' : `${times} times`}, and counts more than once`,
    because: 'several neighbours send the same entry, and it is still one entry',
    place: add,
  };
};

const judgeBalances = (moves: readonly Move[], steps: readonly Step[]): Finding | undefined => {
  const decidable = decidableAfter(moves);
  const verdicts = verdictsOf(moves);
  const accepted = entriesOf(moves).filter((_, place) => verdicts[place] === 'accepted');
  for (const [index, { balances = [] }] of steps.entries()) {
    const right = balancesOf(accepted.filter(({ id }) => decidable[index]!.has(id)));
    const seen = new Map(balances);
    const name = [...new Set([...right.keys(), ...seen.keys()])].find(
      (each) => (seen.get(each) ?? '0') !== String(right.get(each) ?? 0n),
    );
    if (name === undefined) continue;
    const saw = `${name} has ${seen.get(name) ?? 'no balance'}`;
    const suspect = suspectOf(moves, right, seen);
    const times = steps.slice(0, index + 1).filter(({ place }) => place === suspect).length;
    const isRounded = seen.get(name) === String(BigInt(Number(right.get(name) ?? 0n)));
    const why = whyNot(moves, suspect, decidable[index]!, times) ?? {
      diagnosis: 'another-balance',
      headline: `The balance of ${name} is wrong`,
      because: 'a balance is the sum over all lines of all accepted entries',
      ...(isRounded && ROUNDS),
    };
    return {
      ...why,
      input: orderText(moves),
      saw,
      expected: `${name} has ${right.get(name) ?? 0n}`,
      trace: arrivals(moves, steps, index, saw),
    };
  }
  return undefined;
};

const judgeNode = (
  { moves, isBeside, isHashed, hasDrafts }: Node,
  { steps }: Observed,
): Finding | undefined => {
  const found = judgeDecisions(moves, steps) ?? judgeBalances(moves, steps);
  if (found && isHashed) return { ...found, ...READS_IDS };
  if (found && hasDrafts) return { ...found, ...ASKING_CHANGES };
  if (!found || !isBeside) return found;
  return {
    diagnosis: 'state-outside-create',
    headline: 'Two ledgers of one program share their state',
    input: orderText(moves),
    saw: found.saw,
    expected: found.expected,
    because: 'variables outside create belong to all ledgers together',
    place: { file: 'ledger.ts', symbol: TOP },
  };
};

const OTHER = [pays('ann', 'dora', 9), pays('ben', 'dora', 9), pays('cleo', 'dora', 9)];

const observeNode = (parts: Parts, node: Node, load?: () => Parts): Observed => {
  const { moves, isBeside, isHashed = false, hasDrafts = false, priced } = node;
  if (priced) {
    return { steps: [], price: priceOf(priced === 'yours' ? createPastOf(parts) : createPast) };
  }
  const own = load?.() ?? parts;
  if (isBeside) play(createOf(own), createPastOf(own)(), OTHER);
  const asking = { balances: true, isHashed, hasDrafts };
  return { steps: play(createOf(own), createPastOf(own)(), moves, asking) };
};

export const sameCheck: Check = check({
  id: '05.8',
  law: 'Same entries, same verdicts, same balances',
  points: 10,
  place: { file: 'ledger.ts', symbol: 'balances' },
  after: ['05.4', '05.5', '05.6', '05.7'],
  inputs: ({ random }): readonly Node[] => {
    const histories = Array.from({ length: 5 }, () => draw(random, 30));
    return [
      { moves: [{ ...pays('ann', 'ben', 5), comes: [1, 2] }] },
      // The copy comes while the first one waits.
      {
        moves: [
          { ...pays('ann', 'ben', 1), comes: [3] },
          { ...pays('ann', 'ben', 2), comes: [1, 2] },
        ],
      },
      { moves: [pays('ann', 'ben', 11)] },
      { moves: [pays('ann', 'ben', 3, [], { shape: 'shared' })] },
      { moves: LARGE_SUM },
      { moves: backwards(CHAIN.slice(0, 2)) },
      { moves: CHAIN, isBeside: true },
      { moves: CHAIN, hasDrafts: true },
      { moves: backwards(TRIANGLE), isHashed: true },
      // Three nodes for each history.
      ...histories.flatMap((moves) =>
        [1, 2, 3].map(() => ({ moves: shuffled(random, moves, 0.2) })),
      ),
      // Last: it takes longer than the others.
      { moves: [], priced: 'yours' },
      { moves: [], priced: 'reference' },
    ];
  },
  observe: (parts, node: Node, _, load) => observeNode(parts, node, load),
  judge: judgeNode,
  inputText: ({ moves, priced }) => (priced ? priceText : orderText(moves)),
  smaller: (node) => smallerMoves(node.moves).map((moves) => ({ ...node, moves })),
  proves(_, observed) {
    const [yours, reference] = observed.flatMap(({ price }) => price ?? []);
    return [
      '5 histories of 30 entries, each on 3 nodes: in another order, with copies, and with your past;',
      `for ${priceText}, your past takes ${yours}, the reference ${reference}`,
    ].join(' ');
  },
});
