/**
 * Checks 07.1 to 07.3 of lab 07 (gossip sync), which test `merge`, `compare` and `ofRecord` on version vectors. The
 * code calls a version vector a clock, and a parent a link.
 */
import { check, type Check, type Finding, type Place, type Probe } from '#checkpoint';
import type { VectorClock } from '#contracts/clock.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Random } from '#reference/sim/random.ts';
import { BEYOND, CONFUSABLE } from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { clockText } from '#labs/harness/gossip-world/describe-event.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { clocksOf, MERGE } from './slips.ts';
import { A_VECTOR, describeNonVector } from './vectors.ts';

const AUTHORS = ['ann', 'ben', 'cleo'] as const;

/** A version vector as JSON, so that it can be sent between processes. It keeps the order of the counters. */
type Counters = readonly (readonly [string, number])[];

/** Small counters, and some around 10, because 9 sorts after 10 if they are compared as text. */
const COUNTS = [1, 2, 3, 4, 5, 9, 10, 11];

/** Counters for some of the authors, in any order. */
const drawClock = (random: Random): Counters =>
  random
    .shuffle(AUTHORS)
    .slice(0, random.integer(AUTHORS.length + 1))
    .map((author) => [author, random.pick(COUNTS)] as const);

const toClock = (counters: Counters): VectorClock => new Map(counters as [Did, number][]);
const text = (counters: unknown): string =>
  Array.isArray(counters) && counters.every((pair) => Array.isArray(pair) && pair.length === 2)
    ? clockText(Object.fromEntries(counters as [string, number][]))
    : JSON.stringify(counters);

/** Returns the counters of a result, or a description if the result is not a version vector. */
const seen = (value: unknown): Counters | string =>
  describeNonVector(value) ?? [...(value as Map<string, number>)];

const at = (symbol: string): Place => ({ file: 'clock.ts', symbol });
const count = (counters: Counters, author: string): number =>
  counters.find(([name]) => name === author)?.[1] ?? 0;

const authorsOf = (...clocks: readonly Counters[]): readonly string[] => [
  ...new Set(clocks.flat().map(([author]) => author)),
];

interface Two {
  readonly left: Counters;
  readonly right: Counters;
}

/** Parses text such as `ann 2, ben 5`. */
const counters = (words: string): Counters =>
  words === ''
    ? []
    : words.split(', ').map((each) => {
        const [author, number] = each.split(' ') as [string, string];
        return [author, Number(number)] as const;
      });

/** Pairs that expose one misconception about version vectors after another, the simplest first. */
const PLAIN = [
  ['ann 1', 'ann 2'],
  ['ann 2', 'ann 1'],
  ['ann 1', 'ben 1'],
  ['ann 2, ben 5', 'ann 3, ben 1'],
  ['', 'ann 1'],
  ['ann 1', ''],
  ['', ''],
  ['ann 2, ben 1', 'ben 1, ann 2'],
  ['ann 1', 'ann 1, ben 1'],
  ['ann 1, ben 1', 'ann 1'],
  ['ann 1, ben 1', 'ann 2'],
  ['ann 2', 'ann 1, ben 1'],
  ['ann 9', 'ann 10'],
  ['ann 10', 'ann 9'],
] as const;

const LARGEST = Number.MAX_SAFE_INTEGER;
const MANY = Array.from({ length: 19 }, (_, index) => `author${index + 1} 1`);

/** Each of these pairs is tried in both orders. */
const AWKWARD: readonly (readonly [string, string])[] = [
  ['ann 2, ben 1, cleo 1', 'ann 2, ben 2, cleo 1'],
  ['ann 1, ben 2, cleo 2', 'ann 2, ben 2, cleo 1'],
  ['ann 2, ben 1', 'ann 1, cleo 1'],
  ['ann 1, ben 1', 'ann 1, cleo 1'],
  ['ann 3', 'ann 1, ben 1'],
  ['ann 2', `ann ${BEYOND.bits16}`],
  [[...MANY, 'ann 1'].join(', '), [...MANY, 'ann 2'].join(', ')],
  // The side with more authors is behind, and two differences follow each other.
  ['ann 1, ben 1, cleo 1', 'ben 2'],
  ['ann 1, ben 2, cleo 1', 'ann 2, ben 1, cleo 2'],
  ['ann 1, ben 1, cleo 1', 'cleo 2, ben 2, ann 2'],
];

const twoOf = ([left, right]: readonly [string, string]): Two => ({
  left: counters(left),
  right: counters(right),
});

const bothWays = ([one, other]: readonly [string, string]): readonly Two[] => [
  twoOf([one, other]),
  twoOf([other, one]),
];

/** Vectors that cannot occur in a node, where a counter counts the entries in the log and an author is a DID. */
const UNREAL: readonly (readonly [string, string])[] = [
  ['ann 2', `ann ${BEYOND.bits32}`],
  [`ann ${LARGEST - 1}`, `ann ${LARGEST}`],
  [`ann ${LARGEST}, ben 1, cleo ${LARGEST}`, `ann ${LARGEST}, ben 2, cleo ${LARGEST}`],
  ...[CONFUSABLE.prefix, CONFUSABLE.letterCase].map(
    ([one, other]) => [`${one} 1`, `${other} 2`] as const,
  ),
];

const unrealVectors = <Observation>(symbol: string): Probe<Two, Observation> => ({
  name: 'unreal-vector',
  inputs: () => UNREAL.flatMap(bothWays),
  text({ left, right }) {
    const largest = Math.max(...[...left, ...right].map(([, number]) => number));
    return largest > 2
      ? `${symbol} fails for a counter of ${largest}`
      : `${symbol} fails for the authors ${authorsOf(left, right).join(' and ')}`;
  },
});

const drawTwo = (random: Random): readonly Two[] => [
  ...PLAIN.map(twoOf),
  ...Array.from({ length: 25 }, () => ({ left: drawClock(random), right: drawClock(random) })),
  ...AWKWARD.flatMap(bothWays),
];

/** The same pair without one of its authors. */
const smallerPairs = ({ left, right }: Two): readonly Two[] =>
  authorsOf(left, right).map((author) => ({
    left: left.filter(([name]) => name !== author),
    right: right.filter(([name]) => name !== author),
  }));

/** The input of a second call, after which the result of the first one is read again. */
const OTHER = counters('dora 7');

/** A result must not be a Map that the next call writes to. */
const judgeKept = (
  symbol: string,
  input: string,
  first: unknown,
  later: unknown,
): Finding | undefined =>
  text(first) === text(later)
    ? undefined
    : {
        diagnosis: 'result-changes-later',
        headline: `A result of ${symbol} changed when ${symbol} was called again`,
        input: `${input}; then a call with ${text(OTHER)}`,
        saw: `the first result is now ${text(later)}`,
        expected: text(first),
        because: 'the caller keeps each result, so two calls cannot write to the same Map',
      };

const inputOf = ({ left, right }: Two): string => `left ${text(left)}   right ${text(right)}`;

/** Reports a call that changed its arguments. `before` and `after` are the vectors as text. */
const judgeUnchanged = (symbol: string, before: string, after: string): Finding | undefined =>
  before === after
    ? undefined
    : {
        diagnosis: 'changes-its-input',
        headline: `${symbol} changed one of the vectors that it was given`,
        input: before,
        saw: after,
        expected: before,
        because: 'the caller still uses the vectors that it passes',
      };

const noVector = (symbol: string, input: string, saw: string): Finding => ({
  diagnosis: 'no-clock',
  headline: `${symbol} must return a version vector: a Map from author to counter`,
  input,
  saw,
  expected: A_VECTOR,
  because: `the caller keeps the result, because ${symbol} changes no input`,
});

interface Merged {
  readonly merged: Counters | string;
  /** The same result after another call. */
  readonly later: Counters | string;
  /** The inputs after the call. */
  readonly after: Two;
}

const judgeMerge = (input: Two, { merged, later, after }: Merged): Finding | undefined => {
  const common = { input: inputOf(input), saw: text(merged) };
  if (typeof merged === 'string') return noVector('merge', common.input, merged);
  const larger = authorsOf(input.left, input.right)
    .map(
      (author) =>
        [author, Math.max(count(input.left, author), count(input.right, author))] as const,
    )
    .filter(([, number]) => number > 0);
  const expected = text(larger);
  const lost = larger.find(([author, number]) => count(merged, author) < number);
  if (lost) {
    const [author] = lost;
    const forgotten = count(merged, author) === 0;
    return {
      ...common,
      diagnosis: forgotten ? 'merge-forgets-author' : 'merge-overwrites',
      headline: forgotten
        ? `The merged vector has no counter for ${author}`
        : `The merged vector is behind one of its inputs: ${author} was ${lost[1]}`,
      expected,
      because: 'a merged vector is never behind either input, counter by counter',
    };
  }
  const over = merged.find(([author, number]) => number > count(larger, author) || number === 0);
  if (over || merged.length !== larger.length) {
    return {
      ...common,
      diagnosis: 'merge-invents',
      headline: 'The merged vector has a counter that neither input has',
      expected,
      because: 'each counter is the larger one of the two inputs, and a counter of 0 is left out',
    };
  }
  return (
    judgeUnchanged('merge', inputOf(input), inputOf(after)) ??
    judgeKept('merge', inputOf(input), merged, later)
  );
};

const orderOf = ({ left, right }: Two): string => {
  const ahead = authorsOf(left, right).some((author) => count(left, author) > count(right, author));
  const behind = authorsOf(left, right).some(
    (author) => count(left, author) < count(right, author),
  );
  if (ahead) return behind ? 'concurrent' : 'after';
  return behind ? 'before' : 'equal';
};

const BECAUSE: { readonly [order: string]: string } = {
  equal: 'every counter is the same on both sides, and an absent one means 0',
  before: 'no counter is larger on the left, and one is smaller',
  after: 'no counter is smaller on the left, and one is larger',
  concurrent: 'each side has a counter that is larger: each has an entry that the other lacks',
};

/** The result of `compare`, and its arguments after the call. */
interface Compared {
  /** The result as a literal: `"before"`, with its quotes. */
  readonly order: string;
  readonly after: Two;
}

const judgeOrder = (input: Two, { order: saw, after }: Compared): Finding | undefined => {
  const expected = orderOf(input);
  if (saw === literalOf(expected)) return judgeUnchanged('compare', inputOf(input), inputOf(after));
  const known = Object.keys(BECAUSE).find((order) => literalOf(order) === saw);
  return {
    diagnosis: 'order-is-wrong',
    headline: known
      ? `compare returns ${known} instead of ${expected}`
      : 'compare must return before, after, equal or concurrent',
    input: inputOf(input),
    saw,
    expected,
    because: BECAUSE[expected]!,
  };
};

interface OneRecord {
  readonly author: string;
  readonly sequence: number;
  readonly links: readonly Counters[];
}

const record = (author: string, sequence: number, ...links: readonly string[]): OneRecord => ({
  author,
  sequence,
  links: links.map(counters),
});

/** Generates an entry. No parent can have seen it, so each parent's counter for the author is below its number. */
const drawRecord = (random: Random): OneRecord => {
  const author = random.pick(AUTHORS);
  const sequence = random.pick(COUNTS);
  const seen = (most: number): Counters => {
    const others = drawClock(random).filter(([name]) => name !== author);
    return most === 0 ? others : random.shuffle([...others, [author, most] as const]);
  };
  const parents = Array.from({ length: random.integer(3) }, () => seen(random.integer(sequence)));
  return { author, sequence, links: sequence > 1 ? [seen(sequence - 1), ...parents] : parents };
};

const parentsText = (links: readonly Counters[]): string =>
  links.length === 0 ? 'no parents' : `parents with the vectors ${links.map(text).join(' ')}`;

const recordText = ({ author, sequence, links }: OneRecord): string =>
  `${author}#${sequence}, which has ${parentsText(links)}`;

interface Dated {
  readonly clock: Counters | string;
  /** The same result after another call. */
  readonly later: Counters | string;
  /** The parents' vectors after the call. */
  readonly after: readonly Counters[];
}

const judgeRecord = (
  input: OneRecord,
  { clock: saw, later, after }: Dated,
): Finding | undefined => {
  if (typeof saw === 'string') return noVector('ofRecord', recordText(input), saw);
  const clocks = [...input.links, [[input.author, input.sequence]] as Counters];
  const expected = authorsOf(...clocks)
    .map((author) => [author, Math.max(...clocks.map((clock) => count(clock, author)))] as const)
    .filter(([, number]) => number > 0);
  if (text(saw) === text(expected)) {
    return (
      judgeUnchanged('ofRecord', parentsText(input.links), parentsText(after)) ??
      judgeKept('ofRecord', recordText(input), saw, later)
    );
  }
  const misses = count(saw, input.author) < input.sequence;
  return {
    diagnosis: misses ? 'record-leaves-itself-out' : 'record-forgets-its-past',
    headline: misses
      ? `The vector of ${input.author}#${input.sequence} leaves out the entry itself`
      : `The vector of ${input.author}#${input.sequence} does not match its causal history`,
    input: recordText(input),
    saw: text(saw),
    expected: text(expected),
    because:
      "the author's counter is the entry's number, and each other one is the largest among the parents",
  };
};

export const clockChecks: readonly Check[] = [
  check({
    id: '07.1',
    law: 'A merged vector is never behind either input',
    points: 4,
    place: at('merge'),
    inputs: ({ random }) => drawTwo(random),
    observe(parts, input: Two): Merged {
      const [left, right] = [toClock(input.left), toClock(input.right)];
      const result = clocksOf(parts).merge(left, right);
      const merged = seen(result);
      quietly(() => clocksOf(parts).merge(toClock(OTHER), toClock(OTHER)));
      return { merged, later: seen(result), after: { left: [...left], right: [...right] } };
    },
    judge: judgeMerge,
    probes: [unrealVectors<Merged>('merge')],
    inputText: inputOf,
    smaller: smallerPairs,
    proves: (tried) => `${tried} pairs of vectors of up to 20 authors`,
  }),
  check({
    id: '07.2',
    law: 'Two vectors are equal, one is before the other, or they are concurrent',
    points: 5,
    place: at('compare'),
    uses: [MERGE],
    inputs: ({ random }) => drawTwo(random),
    observe(parts, input: Two): Compared {
      const [left, right] = [toClock(input.left), toClock(input.right)];
      const order = literalOf(clocksOf(parts).compare(left, right));
      return { order, after: { left: [...left], right: [...right] } };
    },
    judge: judgeOrder,
    probes: [unrealVectors<Compared>('compare')],
    inputText: inputOf,
    smaller: smallerPairs,
    proves: (tried) => `${tried} pairs of vectors, all four answers among them`,
  }),
  check({
    id: '07.3',
    law: 'The vector of an entry covers its causal history, and the entry itself',
    points: 4,
    place: at('ofRecord'),
    uses: [MERGE],
    inputs: ({ random }) => [
      record('ann', 1),
      record('ann', 2, 'ann 1'),
      record('ben', 1, 'ann 2', 'cleo 1, ann 1'),
      record('ann', 2, 'ann 1, ben 3', 'ben 1, cleo 1'),
      // ann forked: ben had seen another ann#2.
      record('ann', 2, 'ann 1', 'ann 2, ben 1'),
      record('ann', 11, 'ann 10, ben 10', 'ben 9'),
      ...Array.from({ length: 20 }, () => drawRecord(random)),
      record('ann', 2, 'ann 1', 'ben 1', 'cleo 1'),
      record('ann', 2, 'ann 1, ben 2', 'ben 3', 'ben 1, cleo 1'),
      record('ann', 2, 'ann 1', ...MANY.slice(0, 16)),
      record('ann', 1, 'ann 1, ben 1'),
      record('ann', 2, 'ben 1', 'ann 1'),
      record('ann', 2, 'ann 1, ben 2, cleo 1', 'ann 1, ben 1, cleo 2'),
    ],
    observe(parts, { author, sequence, links }: OneRecord): Dated {
      const clocks = links.map(toClock);
      const result = clocksOf(parts).ofRecord(author as Did, sequence, clocks);
      const clock = seen(result);
      quietly(() => clocksOf(parts).ofRecord('ann' as Did, 1, [toClock(OTHER)]));
      return { clock, later: seen(result), after: clocks.map((each) => [...each]) };
    },
    judge: judgeRecord,
    inputText: recordText,
    // The first parent is kept, because in most inputs it is the author's previous entry.
    smaller: (input) =>
      input.links
        .slice(1)
        .map((link) => ({ ...input, links: input.links.filter((each) => each !== link) })),
    proves: (tried) => `${tried} entries with up to 17 parents`,
  }),
];
