/**
 * Generates the inputs of check 07.4 of lab 07 (gossip sync), and computes what the log should store after each step.
 * An input is a history: valid and invalid entries of three authors, and the order in which they are offered to the
 * log.
 */
import type { Random } from '#reference/sim/random.ts';

const AUTHORS = ['ann', 'ben', 'cleo'] as const;
type Author = (typeof AUTHORS)[number];

/** The description of an entry. `previous` and `parents` are indexes in the list of plans. */
export interface Plan {
  readonly label: string;
  readonly author: Author;
  readonly sequence: number;
  readonly previous: number | null;
  readonly parents: readonly number[];
}

/** Entries whose parents are all earlier in the list, and the order in which they are offered, some of them twice. */
export interface History {
  readonly plans: readonly Plan[];
  readonly offers: readonly number[];
}

export const linksOf = ({ previous, parents }: Plan): readonly number[] =>
  previous === null ? parents : [previous, ...parents];

/** Returns the indexes of an author's entries. */
const chainOf = (plans: readonly Plan[], author: Author): readonly number[] =>
  plans.flatMap((plan, index) => (plan.author === author ? [index] : []));

/**
 * Generates valid entries, with parents by other authors. Two authors write two or more, and sometimes a third writes
 * too.
 */
const drawPlans = (random: Random): readonly Plan[] => {
  const [one, other] = random.shuffle(AUTHORS) as [Author, Author];
  const more = Array.from({ length: random.integer(4) }, () => random.pick(AUTHORS));
  const plans: Plan[] = [];
  for (const author of random.shuffle([one, one, other, other, ...more])) {
    const own = chainOf(plans, author);
    const others = plans.flatMap((plan, index) => (plan.author === author ? [] : [index]));
    const sequence = own.length + 1;
    const parents = random.shuffle(others).slice(0, random.integer(3));
    plans.push({
      label: `${author}#${sequence}`,
      author,
      sequence,
      previous: own.at(-1) ?? null,
      parents,
    });
  }
  return plans;
};

/**
 * Makes one more entry for an author whose `chain` has two or more entries. `rival` is another author's chain that is
 * at least as long. The log can store all parents of the new entry, so only the rules of a chain decide whether it is
 * valid.
 */
type OddOne = (
  chain: readonly number[],
  rival: readonly number[],
) => Pick<Plan, 'sequence' | 'previous'> & Partial<Plan>;

/** Entries that do not continue their chain correctly, by the reason. */
const WRONG: { readonly [why: string]: OddOne } = {
  'skips a number': (chain) => ({ sequence: chain.length + 2, previous: chain.at(-1)! }),
  'repeats a number': (chain) => ({ sequence: chain.length, previous: chain.at(-1)! }),
  'number 1, and follows another': (chain) => ({ sequence: 1, previous: chain[0]! }),
  'number 2, and follows nothing': () => ({ sequence: 2, previous: null }),
  'follows another author': (chain, rival) => ({
    sequence: chain.length + 1,
    previous: rival[chain.length - 1]!,
  }),
  'with its own author as a parent': (chain) => ({
    sequence: chain.length + 1,
    previous: chain.at(-1)!,
    parents: [chain[0]!],
  }),
  'references the one before it twice': (chain) => ({
    sequence: chain.length + 1,
    previous: chain.at(-1)!,
    parents: [chain.at(-1)!],
  }),
};

/** Forks: two entries with one number. Both are valid and stored, and the version vector counts the number once. */
const FORKS: readonly OddOne[] = [
  () => ({ sequence: 1, previous: null }),
  (chain) => ({ sequence: chain.length, previous: chain.at(-2)! }),
];

/**
 * Offers every entry in random order, some of them twice, and then all in order, so that in the end none is missing.
 */
const drawOffers = (random: Random, plans: readonly Plan[]): History => {
  const places = plans.map((_, index) => index);
  const again = places.filter(() => random.next() < 0.2);
  return { plans, offers: [...random.shuffle([...places, ...again]), ...places] };
};

/** Generates valid entries, followed by the one that `odd` makes. */
const drawOdd = (random: Random, odd: OddOne, why?: string): readonly Plan[] => {
  const plans = drawPlans(random);
  const long = AUTHORS.filter((author) => chainOf(plans, author).length > 1);
  const [author, rival] = long
    .map((each) => ({ each, length: chainOf(plans, each).length }))
    .sort((left, right) => left.length - right.length)
    .map(({ each }) => each) as [Author, Author];
  const made = odd(chainOf(plans, author), chainOf(plans, rival));
  const name = `${author}#${made.sequence}`;
  const label = why === undefined ? `${name}b` : `wrong ${name} (${why})`;
  return [...plans, { parents: [], ...made, author, label }];
};

const inOrder = (plans: readonly Plan[]): History => ({
  plans,
  offers: plans.map((_, index) => index),
});

export const chainOfAnn = (length: number): readonly Plan[] =>
  Array.from({ length }, (_, index) => ({
    label: `ann#${index + 1}`,
    author: 'ann',
    sequence: index + 1,
    previous: index === 0 ? null : index - 1,
    parents: [],
  }));
const ANN = chainOfAnn(3);

const planOf = (label: string, previous: number | null, parents: readonly number[] = []): Plan => {
  const [, author, sequence] = /(\w+)#(\d+)/.exec(label)!;
  return { label, author: author as Author, sequence: Number(sequence), previous, parents };
};

/** The first entries of ann, ben and cleo, at the indexes 0, 1 and 2. */
const FIRSTS = AUTHORS.map((author) => planOf(`${author}#1`, null));

/** Hard cases for a log that also occur in the checks of gossip: two-digit numbers, forks, and invalid entries. */
const HARD: History = inOrder([
  ...chainOfAnn(11),
  planOf('ann#2b', 0),
  planOf('ann#1b', null),
  planOf('wrong ann#13 (skips a number)', 10),
  planOf('ben#1', null),
  planOf('wrong ben#2 (follows another author)', 0),
]);

/** Boundary cases that a random history reaches only under some seeds. */
const FIXED: readonly History[] = [
  // One parent is missing: the first, the middle, the last. Then it comes.
  ...[0, 1, 2].map((absent) => ({
    plans: [...FIRSTS, planOf('ann#2', 0, [1, 2])],
    offers: [3, ...[0, 1, 2].filter((index) => index !== absent), 3, absent, 3, 3],
  })),
  { plans: [...FIRSTS, planOf('ann#1b', null, [1])], offers: [3, 1, 3] },
  // Both branches of a fork go on, and the shorter one comes last.
  inOrder([
    ...ANN,
    planOf('ann#4', 2),
    planOf('ann#2b', 0),
    planOf('ann#3b', 4),
    planOf('ann#5', 3),
  ]),
  // An entry with the number of the parent is there, but it is the other branch.
  { plans: [...ANN, planOf('ann#2b', 0)], offers: [0, 3, 2, 1, 2] },
  ...[
    planOf('wrong ann#1 (follows another author)', 1),
    planOf('wrong ann#1 (with its own author as a parent)', null, [0]),
    planOf('wrong ann#2 (its own author among other parents)', 0, [1, 0, 2]),
    planOf('wrong ann#2 (follows nothing, and has a parent)', null, [1]),
  ].map((wrong) => inOrder([...FIRSTS, wrong, planOf('ann#2', 0)])),
  inOrder([
    ...ANN,
    planOf('wrong ann#4 (follows ann#2)', 1),
    planOf('wrong ann#2 (follows ann#3)', 2),
  ]),
  // Two parents by one author: the two branches of a fork. The log has one, and then the other.
  ...[0, 3].map((first) => ({
    plans: [...FIRSTS, planOf('ann#1b', null), planOf('ben#2', 1, [0, 3])],
    offers: [4, 1, first, 4, 3 - first, 4],
  })),
  // A fork has three branches, and then comes an entry whose number is wrong for its branch.
  inOrder([
    ...ANN,
    planOf('ann#2b', 0),
    planOf('ann#2c', 0),
    planOf('wrong ann#4 (follows ann#2b)', 3),
  ]),
  // Ids are sorted, so the parent by the entry's own author comes first in some of these, and last in others.
  inOrder([
    ...FIRSTS,
    ...['b', 'c', 'd', 'e'].map((name) => planOf(`ben#1${name}`, null)),
    ...[3, 4, 5, 6].map((other) =>
      planOf(`wrong ann#2 (own parent, case ${other - 2})`, 0, [0, other]),
    ),
  ]),
];

const fits = (plans: readonly Plan[], { author, sequence, previous, parents }: Plan): boolean => {
  const before = previous === null ? undefined : plans[previous]!;
  if (before && before.author !== author) return false;
  if (parents.some((index) => plans[index]!.author === author)) return false;
  return sequence === (before?.sequence ?? 0) + 1;
};

/** Returns the entries that the log should store after one more offer. */
export const heldAfter = (
  plans: readonly Plan[],
  held: ReadonlySet<number>,
  index: number,
): ReadonlySet<number> => {
  const plan = plans[index]!;
  const enters = linksOf(plan).every((link) => held.has(link)) && fits(plans, plan);
  return enters ? new Set([...held, index]) : held;
};

export const clockOf = (plans: readonly Plan[], held: ReadonlySet<number>) => {
  const clock: { [author: string]: number } = {};
  for (const index of held) {
    const { author, sequence } = plans[index]!;
    clock[author] = Math.max(sequence, clock[author] ?? 0);
  }
  return clock;
};

/**
 * Generates the inputs of the check, the simplest first. Every kind of fork and invalid entry occurs under every seed.
 */
export const drawHistories = (random: Random): readonly History[] => [
  inOrder(ANN),
  { plans: ANN, offers: [1, 0, 1] },
  { plans: ANN, offers: [0, 2, 1, 2] },
  { plans: ANN, offers: [0, 0] },
  ...Array.from({ length: 6 }, () => drawOffers(random, drawPlans(random))),
  ...FORKS.map((fork) => inOrder(drawOdd(random, fork))),
  ...Object.entries(WRONG).map(([why, wrong]) => {
    const { plans, offers } = drawOffers(random, drawOdd(random, wrong, why));
    return { plans, offers: [plans.length - 1, ...offers] };
  }),
  ...FIXED,
  HARD,
];
