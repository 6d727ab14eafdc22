/**
 * The inputs of checks 08.5 and 08.6 in lab 08 (pull protocol): random and handwritten logs, each with the Bloom filter
 * of a peer.
 */
import { BEYOND, combinations } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import {
  askedOf,
  askedWith,
  drawChain,
  drawJoint,
  drawLadder,
  drawLog,
  hasDeepHole,
  hiddenIn,
  missingIn,
  type Asked,
  type Item,
  type Row,
} from './logs.ts';
import type { Sharing } from './side-effects.ts';

export const EARLIER = {
  filter: 'the same log, and an empty filter with the same salt',
  full: 'the same log, and a filter with the same salt in which all bits were 1',
  salt: 'the same log, and a filter of the same ids with another salt',
  log: 'the same filter, and the log without its last entry',
  empty: 'the same filter, and an empty log',
} as const;

export interface Request extends Asked, Sharing {
  /** If set, an earlier call is made first. The value says how that call differs. */
  readonly earlier?: keyof typeof EARLIER;
}

/** A filter shape with almost no false positives. */
const LARGE = { bits: 1_024, hashes: 8 };
/** A filter shape with some false positives in each log. */
const SMALL = { bits: 64, hashes: 2 };

const isPlain = (asked: Asked): boolean => hiddenIn(asked).size === 0;

/** Whether some false positive must be missing at the peer, because one of its parents is missing. */
const hasHole = (asked: Asked): boolean => {
  const missing = missingIn(asked);
  return [...hiddenIn(asked)].some((id) => missing.has(id));
};

/** Whether the last entry is the only false positive. */
const hidesLast = (asked: Asked): boolean => {
  const hidden = hiddenIn(asked);
  return hidden.size === 1 && hidden.has(asked.items.at(-1)!.id);
};

/** Draws a log of which the peer lacks between 25 % and 75 %, including an entry and its parent. */
const drawWanted = (random: Random, length: number): readonly Item[] => {
  for (;;) {
    const items = drawLog(random, length);
    const missing = items.filter(({ isHeld }) => !isHeld);
    const ids = new Set(missing.map(({ id }) => id));
    const hasPair = missing.some(({ links }) => links.some((link) => ids.has(link)));
    if (hasPair && 4 * ids.size >= length && 4 * ids.size <= 3 * length) return items;
  }
};

/** The first entries of `length` different authors. */
const firsts = (length: number, state: Row[1]): readonly Row[] =>
  Array.from({ length }, (_, index) => [`author${index}#1`, state]);

const PLAIN_LOGS: { readonly [title: string]: readonly Row[] } = {
  'one entry': [['ann#1', 'missing']],
  'a missing entry between others': [
    ['ann#1', 'held'],
    ['ben#1', 'missing'],
    ['ann#2', 'held', 'ann#1'],
  ],
  'a short and a long path': [
    ['ann#1', 'missing'],
    ['ben#1', 'missing', 'ann#1'],
    ['ben#2', 'missing', 'ben#1'],
    ['ann#2', 'missing', 'ann#1', 'ben#2'],
    ['ann#3', 'missing', 'ann#2'],
  ],
};

const LOGS_WITH_FALSE_POSITIVES: { readonly [title: string]: readonly Row[] } = {
  'after the first entry': [
    ['ann#1', 'missing'],
    ['ann#2', 'hidden', 'ann#1'],
  ],
  'two children': [
    ['ann#1', 'missing'],
    ['ann#2', 'hidden', 'ann#1'],
    ['ben#1', 'hidden', 'ann#1'],
  ],
  'two paths to one entry': [
    ['ann#1', 'missing'],
    ['ben#1', 'hidden', 'ann#1'],
    ['cleo#1', 'hidden', 'ann#1'],
    ['ann#2', 'hidden', 'ann#1', 'ben#1', 'cleo#1'],
    ['ann#3', 'missing', 'ann#2'],
  ],
  'the last of many parents': [
    ...firsts(20, 'held'),
    ['ben#1', 'missing'],
    ['ann#1', 'hidden', ...firsts(20, 'held').map(([name]) => name), 'ben#1'],
  ],
  'far behind its parent': [
    ['ann#1', 'missing'],
    ...firsts(BEYOND.bits8, 'missing'),
    ['ann#2', 'hidden', 'ann#1'],
  ],
  'many paths through false positives': Array.from({ length: 60 }, (_, index): Row => {
    const nameOf = (at: number): string => `${at % 2 === 0 ? 'ann' : 'ben'}#${1 + (at >> 1)}`;
    const parents = [index - 1, index - 2].filter((at) => at >= 0).map(nameOf);
    return [nameOf(index), index === 0 ? 'missing' : 'hidden', ...parents];
  }),
  'many in a row': [
    ['ann#1', 'missing'],
    ...Array.from({ length: BEYOND.bits8 }, (_, index): Row => [
      `ann#${index + 2}`,
      'hidden',
      `ann#${index + 1}`,
    ]),
  ],
};

/** Every DAG of three entries, with every set of them in the filter. */
const ALL_OF_THREE: readonly (readonly Row[])[] = combinations({
  ofSecond: [[], ['ann#1']],
  ofThird: [[], ['ann#1'], ['ben#1'], ['ann#1', 'ben#1']],
  inFilter: [0, 1, 2, 3, 4, 5, 6, 7],
}).map(({ ofSecond, ofThird, inFilter }) => {
  const lacked = new Set<string>();
  return Object.entries({ 'ann#1': [], 'ben#1': ofSecond, 'cleo#1': ofThird }).map(
    ([name, parents], index): Row => {
      const isIn = (inFilter & (1 << index)) !== 0;
      if (isIn && !parents.some((parent) => lacked.has(parent))) return [name, 'held', ...parents];
      lacked.add(name);
      return [name, isIn ? 'hidden' : 'missing', ...parents];
    },
  );
});

const hasHidden = (rows: readonly Row[]): boolean => rows.some(([, state]) => state === 'hidden');

const eachOf = (logs: readonly (readonly Row[])[]): readonly Request[] =>
  logs.map((rows) => askedOf(JSON.stringify(rows), rows));

/** The same log after each kind of earlier call. */
const afterCalls = (title: string, rows: readonly Row[]): readonly Request[] =>
  (['filter', 'full', 'salt', 'log', 'empty'] as const).map((earlier) => ({
    ...askedOf(`${title} ${earlier}`, rows),
    earlier,
  }));

/** Small logs of 08.5, the same for every seed. */
const requestsByHand = (): readonly Request[] =>
  Object.entries(PLAIN_LOGS).map(([title, rows]) => askedOf(title, rows));

const LONG_LOG = 5_000;

/** The inputs of the probe in which the caller passes the same log object to several calls. */
export const sharedRequests = (): readonly Request[] => [
  ...requestsByHand(),
  ...afterCalls('two children', LOGS_WITH_FALSE_POSITIVES['two children']!),
];

export const plainRequests = (random: Random): readonly Request[] => [
  ...[
    drawChain(random, 3, 1),
    drawChain(random, 3, 0),
    drawChain(random, 3, 3),
    ...[6, 10, 20, 40, 40].map((length) => drawWanted(random, length)),
  ].map((items) => askedWith(random, items, LARGE, isPlain)),
  askedOf('empty', []),
  ...requestsByHand(),
  askedOf('a long answer', firsts(1_100, 'missing')),
  askedOf('a long log', [...firsts(LONG_LOG, 'held'), ['ann#1', 'missing']]),
  ...afterCalls('one missing', [
    ['ann#1', 'held'],
    ['ann#2', 'held', 'ann#1'],
    ['ann#3', 'missing', 'ann#2'],
  ]),
  ...afterCalls('all missing', PLAIN_LOGS['a short and a long path']!),
  ...eachOf(ALL_OF_THREE.filter((rows) => !hasHidden(rows))),
];

export const requestsWithFalsePositives = (random: Random): readonly Request[] => {
  const logs = [10, 20, 30].map((length) => drawWanted(random, length));
  return [
    askedWith(random, drawChain(random, 6, 2), SMALL, hasHole),
    askedWith(random, drawChain(random, 7, 2), { ...SMALL, hashes: 1 }, hasDeepHole),
    ...[0, 1, 2].map((lacked) =>
      askedWith(random, drawJoint(random, lacked), { ...SMALL, hashes: 1 }, hidesLast),
    ),
    askedWith(random, drawLadder(random, 60), LARGE, isPlain),
    ...logs.map((items) => askedWith(random, items, SMALL, hasHole)),
    ...Object.entries(LOGS_WITH_FALSE_POSITIVES).map(([title, rows]) => askedOf(title, rows)),
    ...eachOf(ALL_OF_THREE.filter(hasHidden)),
  ];
};
