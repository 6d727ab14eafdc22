/**
 * Measures and prints the trade-off curve of lab 13 (hierarchical swarm): the cost of different group sizes and numbers
 * of super-peers. Each row is a design, and fits a terminal of 40 columns.
 *
 *     count rounds cross-site     group
 *         3   16.0 x.....|..  0.5   100
 *     @   5   13.7 .o....|..  0.7   100
 *
 * The first column is the parameter that varies, and the last is the size of the largest group. All rows are measured
 * in the same swarm.
 */
import { grouped } from '#reference/commands/swarm/chart.ts';
import { rankBy, type Design } from './given.ts';
import type { Functions } from './parts.ts';
import { cutOffShare, priceOf, type Levels, type Price } from './swarm.ts';

/** The swarm in which designs are compared is always the same. */
export const AGENTS = 10_000;
const SEED = 1;

/** An agent may make this many cross-site contacts, on average. */
export const FAR_MAX = 3;
/** At most this share of the agents may be cut off. */
export const CUT_OFF_MAX = 1 / 2_000;

/** A design, and what runs with it have shown. */
export interface Row extends Design, Price {
  readonly cutOff: number;
  /** How many levels there are. */
  readonly levels: number;
}

/** A design, and the levels that a program has made of it. */
export interface Built extends Design {
  readonly levels: Levels;
}

export const build = ({ levels }: Pick<Functions, 'levels'>, { size, ambassadors }: Design): Built => ({
  size,
  ambassadors,
  levels: levels(AGENTS, { size, ambassadors }, rankBy(SEED)),
});

/** Simulates the swarm. This must not count as the learner's time, so a check calls it in the grading process. */
export const rowOf = ({ levels, ...design }: Built): Row => ({
  ...design,
  ...priceOf(AGENTS, levels),
  cutOff: cutOffShare(levels),
  levels: levels.length,
});

const AMBASSADORS = [2, 3, 5, 10, 20];
const SIZES = [10, 20, 50, 80, 100, 200];

/** The other designs on the curve, except those in which everybody is a super-peer. */
export const designsAround = (own: Design): readonly Design[] =>
  [
    ...AMBASSADORS.map((ambassadors) => ({ size: own.size, ambassadors })),
    ...SIZES.map((size) => ({ size, ambassadors: own.ambassadors })),
  ].filter((design) => !isSame(design, own) && design.ambassadors < design.size);

/** The two lines through a design: one varies the number of super-peers, and the other the size. */
export interface Curve {
  readonly byAmbassadors: readonly Row[];
  readonly bySize: readonly Row[];
}

export const curveThrough = (own: Row, others: readonly Built[]): Curve => {
  const rows = [own, ...others.map(rowOf)].sort(
    (one, other) => one.size - other.size || one.ambassadors - other.ambassadors,
  );
  return {
    byAmbassadors: rows.filter(({ size }) => size === own.size),
    bySize: rows.filter(({ ambassadors }) => ambassadors === own.ambassadors),
  };
};

const WIDTH = 9;
const COLUMNS_PER_CONTACT = 2;
const LIMIT = FAR_MAX * COLUMNS_PER_CONTACT;

const cutsOff = ({ cutOff }: Row): boolean => cutOff > CUT_OFF_MAX;

/** Whether two designs are the same. */
export const isSame = (one: Design, other: Design): boolean =>
  one.size === other.size && one.ambassadors === other.ambassadors;

const HEADINGS = { ambassadors: 'count', size: 'size' } as const;

const roundsOf = ({ rounds }: Price): string => (rounds === undefined ? '--' : rounds.toFixed(1));

/** One row of the picture. `own` is the learner's design. */
const rowText = (row: Row, key: keyof Design, own: Design): string => {
  const field = Array<string>(WIDTH).fill('.');
  field[LIMIT] = '|';
  field[Math.min(Math.floor(row.far * COLUMNS_PER_CONTACT), WIDTH - 1)] = cutsOff(row) ? 'x' : 'o';
  return [
    `${isSame(row, own) ? '@' : ' '}${String(row[key]).padStart(4)}`,
    roundsOf(row).padStart(6),
    field.join(''),
    row.far.toFixed(1).padStart(4),
    String(row.largest).padStart(5),
  ].join(' ');
};

export const designText = ({ size, ambassadors }: Design): string =>
  `groups of ${grouped(size)} with ${ambassadors} ${ambassadors === 1 ? 'super-peer' : 'super-peers'}`;

/** A row in words. */
export const priceText = (row: Row): string =>
  `${roundsOf(row)} rounds, ${row.far.toFixed(1)} cross-site contacts${cutsOff(row) ? ', fails 13.5' : ''}`;

const tableOf = (rows: readonly Row[], key: keyof Design, own: Design): readonly string[] => [
  `${HEADINGS[key].padStart(5)} rounds cross-site     group`,
  ...rows.map((row) => rowText(row, key, own)),
];

/** Formats the curve as two tables: by the number of super-peers, and by the size of a group. */
export const curveLines = ({ byAmbassadors, bySize }: Curve, own: Row): readonly string[] => [
  'Each row has the rounds, the cross-site contacts of an agent, and the largest group. @ is yours, | is the limit, and x in place of o fails 13.5.',
  `Groups of ${grouped(own.size)}, by super-peers:`,
  ...tableOf(byAmbassadors, 'ambassadors', own),
  `${own.ambassadors} in each group, by size:`,
  ...tableOf(bySize, 'size', own),
];
