/** The chapter "The Pull Protocol": the Bloom filter of `modules/run/09-sixteen-bits.ts`. */
import {
  ADDED,
  answerFor,
  bits,
  LOOKED_UP,
  positionsOf,
} from '../../modules/run/09-sixteen-bits.ts';
import { arrow, box, figure, text } from './parts/shapes.ts';

/** The row of bits: its left edge, the width of a bit, and its upper, middle and lower edge. */
const [LEFT, CELL, TOP, MIDDLE, BOTTOM] = [61, 21, 122, 142, 166];
/** Where the arrows of the added entries begin, and those of the lookups. */
const [ADD_Y, LOOKUP_Y] = [52, 246];

const xOf = (position: number): number => LEFT + (position + 0.5) * CELL;
const sumOf = (entry: string): number => positionsOf(entry).reduce((sum, each) => sum + each);
const labelOf = (entry: string): string => `${entry}: ${positionsOf(entry).join(', ')}`;

const cell = (bit: number, position: number): string[] => {
  const [left, right] = [LEFT + position * CELL, LEFT + (position + 1) * CELL];
  return [
    box([left, TOP], [right, MIDDLE], 'stroke faint', 0),
    text([xOf(position), (TOP + MIDDLE) / 2], String(position)),
    box([left, MIDDLE], [right, BOTTOM], bit === 1 ? 'area' : 'stroke', 0),
    text([xOf(position), (MIDDLE + BOTTOM) / 2], String(bit), bit === 1 ? 'strong' : ''),
  ];
};

const addition = (entry: string, x: number): string[] => [
  text([x, ADD_Y - 12], labelOf(entry)),
  ...[...new Set(positionsOf(entry))].map((position) =>
    arrow([x, ADD_Y], [xOf(position), TOP - 2]),
  ),
];

const lookup = (entry: string, x: number, tone: string, stroke = ''): string[] => [
  ...positionsOf(entry).map((position) =>
    arrow([x, LOOKUP_Y], [xOf(position), BOTTOM + 2], `${tone} ${stroke}`),
  ),
  text([x, LOOKUP_Y + 12], labelOf(entry), tone),
  text([x, LOOKUP_Y + 30], answerFor(entry), `${tone} strong`),
];

/** The added entries above the row of bits, and below it a false positive and a certain "no". */
export const draw = (): string => {
  // The entries are sorted by the sum of their bit positions, so that few arrows cross.
  const added = ADDED.toSorted((a, b) => sumOf(a) - sumOf(b));
  const falsePositive = LOOKED_UP.find((entry) => answerFor(entry).includes('false positive'))!;
  const absent = LOOKED_UP.find((entry) => answerFor(entry).startsWith('no'))!;

  return figure('A Bloom filter of 16 bits, with a false positive', 292, [
    text([8, 16], 'ben adds', 'start strong'),
    ...added.flatMap((entry, index) => addition(entry, 84 + index * 116)),
    text([LEFT - 5, (TOP + MIDDLE) / 2], 'position', 'end'),
    text([LEFT - 5, (MIDDLE + BOTTOM) / 2], 'bit', 'end'),
    ...bits.flatMap(cell),
    text([8, LOOKUP_Y - 12], 'cleo looks up', 'start strong'),
    ...lookup(falsePositive, 165, 'amber', 'dashed'),
    ...lookup(absent, 325, 'blue'),
  ]);
};
