/**
 * The exam question about flaws for lab 08 (the pull protocol): other ways to build and test two Bloom filters. The
 * student finds the missing entries that are then not sent.
 */
import { listed } from '#reference/picture/sentences.ts';
import { table } from '../template.ts';
import type { Change, Flaws } from './question.ts';

const LETTERS = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];
const BITS = Array.from({ length: 10 }, (_, bit) => bit);
const STORED = 3;

const ascending = (a: number, b: number): number => a - b;

interface Entry {
  readonly letter: string;
  readonly isStored: boolean;
  /** Its two bits with each of the two salts, the lower one first. */
  readonly bits: readonly (readonly number[])[];
}

export type State = readonly Entry[];

/** Filters and salts are counted from 0. */
interface Filtering {
  readonly saltOf: (filter: number) => number;
  readonly onesOf: (stored: State, salt: number) => readonly number[];
  /**
   * Chooses, among an entry's bits that are 0, those that show the entry as missing. If it chooses none, the entry
   * seems to be stored.
   */
  readonly evidence: (zeros: readonly number[], bits: readonly number[]) => readonly number[];
  readonly filtersMin: number;
}

const CORRECT: Filtering = {
  saltOf: (filter) => filter,
  onesOf: (stored, salt) => stored.flatMap(({ bits }) => bits[salt]!),
  evidence: (zeros) => zeros.slice(0, 1),
  filtersMin: 1,
};

type Variant = Filtering & Change<State>;

const CHANGES: Readonly<Record<string, Variant>> = {
  oneSalt: {
    ...CORRECT,
    rule: 'Node and peer use salt 1 for both filters.',
    inGeneral: 'Yes. A false positive of the first filter is then one of the second too.',
    saltOf: () => 0,
  },
  bothFilters: {
    ...CORRECT,
    rule: 'The peer sends an entry only if both filters show it as missing.',
    inGeneral: 'Yes. A false positive in only one filter is then enough to hide an entry.',
    filtersMin: 2,
  },
  bothBits: {
    ...CORRECT,
    rule: 'A filter shows an entry as missing only if both of its bits are 0.',
    inGeneral:
      'Yes. One bit in each filter that a stored entry has set is then enough to hide an entry.',
    evidence: (zeros, bits) => (zeros.length === bits.length ? zeros : []),
  },
  lowerBit: {
    ...CORRECT,
    rule: 'In each filter, the peer tests only one of an entry’s two bits: that with the smaller number.',
    inGeneral: 'Yes. The only 0 among the bits of a missing entry can be one that is not tested.',
    evidence: (zeros, [lower]) => zeros.filter((bit) => bit === lower),
  },
  notCleared: {
    ...CORRECT,
    rule: 'The second filter does not begin empty, but as a copy of the first.',
    inGeneral: 'Yes. The copied bits cause more false positives in the second filter.',
    onesOf: (stored, salt) => stored.flatMap(({ bits }) => bits.slice(0, salt + 1).flat()),
  },
  leftOut: {
    ...CORRECT,
    rule: (state) =>
      `The node leaves its stored entry ${state.find(({ isStored }) => isStored)!.letter} out of both filters.`,
    inGeneral: 'No. With fewer bits that are 1, the peer can only send more.',
    onesOf: (stored, salt) => CORRECT.onesOf(stored.slice(1), salt),
  },
};

interface Filter {
  readonly ones: readonly number[];
  /** For each entry that the filter shows as missing, the bits that show this, by the entry's letter. */
  readonly shown: ReadonlyMap<string, readonly number[]>;
}

const filtersOf = (state: State, { saltOf, onesOf, evidence }: Filtering): readonly Filter[] =>
  [0, 1].map(saltOf).map((salt) => {
    const stored = state.filter(({ isStored }) => isStored);
    const ones = [...new Set(onesOf(stored, salt))].sort(ascending);
    const shown = state.flatMap(({ letter, isStored, bits }) => {
      const zeros = evidence(
        bits[salt]!.filter((bit) => !ones.includes(bit)),
        bits[salt]!,
      );
      return isStored || zeros.length === 0 ? [] : [[letter, zeros] as const];
    });
    return { ones, shown: new Map(shown) };
  });

const notSent = (state: State, filtering: Filtering): readonly string[] => {
  const shown = filtersOf(state, filtering).flatMap((filter) => [...filter.shown.keys()]);
  return state.flatMap(({ letter, isStored }) =>
    isStored || shown.filter((each) => each === letter).length >= filtering.filtersMin
      ? []
      : letter,
  );
};

const filtersText = (state: State, filtering: Filtering): string =>
  filtersOf(state, filtering)
    .map(({ ones, shown }, place) => {
      const entries = Array.from(
        shown,
        ([letter, zeros]) => `${letter} (by bit ${zeros.join(' and ')})`,
      );
      return `Filter ${place + 1} has the bits ${ones.join(' ')} set, and shows ${listed(entries)} as missing.`;
    })
    .join(' ');

export const pullFlaws: Flaws<State, Variant> = {
  title: 'Two Bloom filters',
  minutes: 11,
  changes: CHANGES,
  draw(random) {
    const stored = random.shuffle(LETTERS).slice(0, STORED);
    const state = LETTERS.map((letter) => ({
      letter,
      isStored: stored.includes(letter),
      bits: [0, 1].map(() => random.shuffle(BITS).slice(0, 2).sort(ascending)),
    }));
    return notSent(state, CORRECT).length === 0 ? state : undefined;
  },
  show: (state) => ({
    paragraphs: [
      `A peer stores the entries A to G, and a node three of them. The node sends the peer two Bloom filters of its entries, each with the bits 0 to ${BITS.at(-1)}. The first uses salt 1, and the second salt 2. The table has the two bits of each entry.`,
      'A filter shows an entry as missing if at least one of its bits is 0. A correct peer sends each entry that at least one filter shows as missing. Here, these are all four. Each change is made alone.',
    ],
    figure: table(
      ['entry', 'the node', 'salt 1', 'salt 2'],
      state.map(({ letter, isStored, bits }) => [
        letter,
        isStored ? 'stores it' : 'lacks it',
        ...bits.map((pair) => pair.join(', ')),
      ]),
    ),
  }),
  ask: 'list all *missing entries that the correct protocol sends, but the changed one does not.*',
  boxes: ['not sent'],
  elsewhere: 'with other bits in the table',
  harms(state, change) {
    const letters = notSent(state, change);
    if (letters.length === 0) return [];
    return [{ answer: [letters.join(', ')], effect: filtersText(state, change) }];
  },
  whyHarmless: (state, change) =>
    `${filtersText(state, change)} So even with the changed rule, the peer sends all four.`,
};
