/**
 * Check 08.7 of lab 08 (pull protocol): `portion` must cut a long answer to the entries that fit into the byte budget
 * of one message.
 */
import { check, type Check, type Finding } from '#checkpoint';
import type { Entry } from '#given/lab-08-pull-protocol';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { remembers, sharedMemory, sideEffectOf, watch, type Sharing } from './side-effects.ts';

export const EARLIER = {
  budget: 'the same entries, and a budget of 10 bytes',
  list: 'the same budget, and only the first entry',
  sizes: 'the same budget, and another list of as many entries',
} as const;

/** A chain of one author. */
export interface Chain extends Sharing {
  readonly sizes: readonly number[];
  readonly bytesMax: number;
  /** Whether the entries have no parents. */
  readonly isLoose?: boolean;
  /** If set, an earlier call is made first. The value says how that call differs. */
  readonly earlier?: keyof typeof EARLIER;
}

const LISTED_MAX = 8;

const listText = (items: readonly (string | number)[]): string =>
  (items.length > LISTED_MAX ? [...items.slice(0, 3), '...', items.at(-1)] : items).join(', ');

export const chainText = ({ sizes, bytesMax, isLoose, earlier }: Chain): string =>
  `${counted(sizes.length, 'entry', 'entries')} of ${listText(sizes) || 'no'} bytes${isLoose ? ', without parents' : ''}; the budget is ${bytesMax} bytes${earlier ? `; the call before had ${EARLIER[earlier]}` : ''}`;

export const chainOf = ({ sizes, isLoose }: Chain) =>
  sizes.map((bytes, place) => {
    return { id: `ann#${place + 1}`, links: place === 0 || isLoose ? [] : [`ann#${place}`], bytes };
  });

export const drawSizes = (random: Random): Chain => ({
  sizes: Array.from({ length: 1 + random.integer(6) }, () => 10 * (1 + random.integer(9))),
  bytesMax: 10 * (1 + random.integer(25)),
});

/** The number of entries from the front of the list that fit into the budget. The first entry is always included. */
export const rightCount = ({ sizes, bytesMax }: Chain): number => {
  let bytes = 0;
  const over = sizes.findIndex((size, place) => {
    bytes += size;
    return place > 0 && bytes > bytesMax;
  });
  return over < 0 ? sizes.length : over;
};

type Why = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

const whyWrong = ({ sizes, bytesMax }: Chain, sent: readonly number[], right: number): Why => {
  const bytesOf = (count: number): number =>
    sizes.slice(0, count).reduce((sum, size) => sum + size, 0);
  if (sent.length === 0) {
    return {
      diagnosis: 'sends-nothing',
      headline: 'The answer is empty, and there is something to send',
      because:
        'the peer would ask again and get the same answer, so the first entry is always sent',
    };
  }
  if (sent.includes(-1)) {
    return {
      diagnosis: 'sends-something-else',
      headline: 'The answer has an entry that is not in the list',
      because: 'an answer has entries of the list, with all their fields',
    };
  }
  if (sent.some((place, index) => place !== index)) {
    return {
      diagnosis: 'leaves-a-gap',
      headline: 'The answer is not a prefix of the list',
      because:
        'an answer has the entries in the order of the list, and ends before the first one that does not fit',
    };
  }
  if (sent.length > right) {
    return {
      diagnosis: 'above-the-budget',
      headline: `The answer has ${bytesOf(sent.length)} bytes, and the budget is ${bytesMax}`,
      because: 'only a first entry may be above the budget, and then it is sent alone',
    };
  }
  return {
    diagnosis: 'ends-too-early',
    headline: 'The answer ends, although the next entry would fit',
    because: `with the next entry the answer has ${bytesOf(sent.length + 1)} bytes, and it may have up to ${bytesMax}`,
  };
};

const AWKWARD: readonly Chain[] = [
  { sizes: [40, 41], bytesMax: 80 },
  { sizes: [40, 37, 3, 3], bytesMax: 80 },
  { sizes: [50, 3], bytesMax: 50 },
  { sizes: [90], bytesMax: 50 },
  { sizes: [90, 90], bytesMax: 50 },
  { sizes: [10, 10], bytesMax: 1 },
  { sizes: [30, 90, 20], bytesMax: 60, isLoose: true },
  { sizes: [30, 20, 10], bytesMax: 50, isLoose: true },
  { sizes: [BEYOND.bits16, BEYOND.bits16, 10], bytesMax: 2 * BEYOND.bits16 },
  { sizes: Array.from({ length: 1_100 }, () => 10), bytesMax: 10_999 },
  { sizes: Array.from({ length: 1_000 }, () => 600), bytesMax: 1_048_576 },
  { sizes: [10, 10, 10, 90], bytesMax: 50 },
  { sizes: [50, 50], bytesMax: 50 },
  { sizes: [51, 2], bytesMax: 50 },
  { sizes: [10, 10, 10], bytesMax: 30 },
];

const AFTER_A_CALL = (['budget', 'list', 'sizes'] as const).map((earlier): Chain => ({
  sizes: [10, 10, 10],
  bytesMax: 30,
  earlier,
}));

/**
 * Smaller inputs for shrinking: the first half of the chain and, if the chain is short, the chain without one entry.
 */
const smaller = (chain: Chain): readonly Chain[] => {
  const { sizes, earlier } = chain;
  if (earlier) return [];
  const fewer = sizes.slice(0, LISTED_MAX).map((_, index) => sizes.toSpliced(index, 1));
  const lists = [sizes.slice(0, sizes.length >> 1), ...(sizes.length > LISTED_MAX ? [] : fewer)];
  return lists.map((each) => ({ ...chain, sizes: each }));
};

export const budgetCheck: Check = check({
  id: '08.7',
  law: 'An answer keeps to its budget, and brings something as long as something is left',
  points: 10,
  place: { file: 'pull.ts', symbol: 'portion' },
  inputs: ({ random }): readonly Chain[] => [
    { sizes: [40, 40, 40], bytesMax: 100 },
    { sizes: [40, 40], bytesMax: 80 },
    { sizes: [90, 10], bytesMax: 50 },
    { sizes: [30, 90, 20], bytesMax: 60 },
    { sizes: [], bytesMax: 50 },
    { sizes: [10, 10], bytesMax: 500 },
    ...Array.from({ length: 20 }, () => drawSizes(random)),
    ...AWKWARD,
    ...AFTER_A_CALL,
  ],
  probes: [
    sharedMemory<Chain>('portion', () => [
      ...[10, 50, 90].map((bytesMax) => ({ sizes: [30, 10, 20], bytesMax })),
      ...AFTER_A_CALL,
    ]),
    {
      name: 'odd-budget',
      inputs: () => [
        { sizes: [10, 10], bytesMax: 0 },
        { sizes: [], bytesMax: 0 },
        { sizes: [10, 10], bytesMax: BEYOND.bits32 },
        { sizes: [20 * BEYOND.bits16, 10], bytesMax: BEYOND.bits32 },
      ],
      text: ({ bytesMax }) => `portion fails for a budget of ${bytesMax} bytes`,
    },
  ],
  observe(parts, chain: Chain, _, load) {
    const { portion } = functionsOf(load?.() ?? parts);
    const entries = chainOf(chain);
    const { bytesMax, earlier } = chain;
    if (earlier) {
      const later = earlier === 'list' ? entries.splice(1) : [];
      const list =
        earlier === 'sizes'
          ? entries.map(({ id }) => ({ id: `${id}b`, links: [], bytes: 90 }))
          : chain.isShared
            ? entries
            : chainOf(chain).slice(0, entries.length);
      named('portion, before', () => portion(list, earlier === 'budget' ? 10 : bytesMax));
      entries.push(...later);
    }
    const textOf = ({ id, links, bytes }: Entry): string => `${id} ${String(links)} ${bytes}`;
    const intact = new Set(entries.map(textOf));
    return watch(chain, {
      given: [entries],
      call: () => named('portion', () => portion(entries, bytesMax)),
      copy: (sent) =>
        sent.map((entry) =>
          intact.has(textOf(entry)) ? entry.id : `${entry.id} with other links or bytes`,
        ),
      callAgain: () => portion([{ id: 'zoe#1', links: [], bytes: 10 }], 10),
    });
  },
  judge(chain, { result: ids, sideEffect }): Finding | undefined {
    const input = chainText(chain);
    if (sideEffect) return sideEffectOf('portion', sideEffect, input);
    const all = chainOf(chain).map(({ id }) => id);
    const right = all.slice(0, rightCount(chain));
    if (ids.join() === right.join()) return undefined;
    const sent = ids.map((id) => all.indexOf(id));
    return {
      ...whyWrong(chain, sent, right.length),
      ...(chain.earlier && remembers('portion')),
      input,
      call: 'portion',
      saw: listText(ids) || 'nothing',
      expected: listText(right) || 'nothing',
    };
  },
  smaller,
  inputText: chainText,
  proves: (count) => `${count} answers, some with an entry above the budget`,
});
