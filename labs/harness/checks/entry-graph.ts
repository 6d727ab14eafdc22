/**
 * Draws ledger entries with arrows to their parents, for the pictures of a lab's checks. The graph is small enough for
 * a phone.
 */
import type { Finding } from '#checkpoint';
import type { Box, Graph } from '#reference/picture/drawing.ts';
import { counted } from '../context/layout.ts';

const BOXES_MAX = 9;
const ROW_MAX = 3;
const SUFFIXES = ['th', 'st', 'nd', 'rd'];

/** Returns the ordinal for an index: `1st` for 0. */
export const ordinal = (index: number): string => {
  const number = index + 1;
  const isTeen = Math.floor(number / 10) % 10 === 1;
  return `${number}${isTeen ? 'th' : (SUFFIXES[number % 10] ?? 'th')}`;
};

/** Shortens a text to `lengthMax` characters. Text from the code under test can have any length. */
export const truncated = (text: string, lengthMax = 40): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax - 3)}...` : text;

/** Returns the default label of a marked box: the result that the finding expected. */
export const expectedBy = (finding: Finding | undefined): string | undefined =>
  finding && truncated(`expected: ${finding.expected}`, 120);

/**
 * Selects up to `count` boxes, and keeps their order. It prefers the boxes in `focus`, then the nearest boxes along the
 * arrows, then the last of the remaining boxes. Without a focus, the search begins at the last box.
 */
export const nearest = (
  boxes: readonly Box[],
  focus: readonly (string | undefined)[],
  count: number,
): readonly Box[] => {
  if (boxes.length <= count) return boxes;
  const named = focus.flatMap((name) => boxes.find((box) => box.name === name) ?? []);
  const found = new Set(named.length > 0 ? named : boxes.slice(-1));
  const lastFirst = boxes.toReversed();
  for (const { name, parents } of found) {
    if (found.size >= count) break;
    for (const box of lastFirst) if (parents?.includes(box.name)) found.add(box);
    for (const box of boxes) if (box.parents?.includes(name)) found.add(box);
  }
  const kept = new Set([...new Set([...found, ...lastFirst])].slice(0, count));
  return boxes.filter((box) => kept.has(box));
};

/** Puts each box into the first row below its parents that has room. An extra line counts any parents not drawn. */
const inRows = (boxes: readonly Box[]): readonly Box[] => {
  const placed = new Map<Box, Box & { readonly row: number }>();
  const place = (box: Box): number => {
    if (placed.has(box)) return placed.get(box)!.row;
    const { parents = [], lines = [] } = box;
    const drawn = boxes.filter(({ name }) => parents.includes(name));
    let row = Math.max(-1, ...drawn.map(place)) + 1;
    const taken = [...placed.values()].map((each) => each.row);
    while (taken.filter((each) => each === row).length >= ROW_MAX) row += 1;
    const absent = parents.length - drawn.length;
    placed.set(box, {
      ...box,
      row,
      parents: drawn.map(({ name }) => name),
      lines: absent > 0 ? [...lines, `${counted(absent, 'parent')} left out`] : lines,
    });
    return row;
  };
  for (const box of boxes) place(box);
  return [...placed.values()];
};

interface EntryGraphOptions extends Pick<Graph, 'title' | 'caption' | 'legend' | 'boxes'> {
  /** The first sentence of the caption, if the graph has arrows. */
  readonly arrows?: string;
  /** Names of boxes that must be drawn, besides the marked ones. */
  readonly focus?: readonly (string | undefined)[];
  /** The finding to show. If no box is marked, it is about the whole result, which then gets its own box. */
  readonly finding?: Finding | undefined;
}

/** Builds a graph from boxes in any order. A large graph is reduced to the area around the marked boxes. */
export const entryGraph = ({
  boxes,
  caption,
  arrows = 'Arrows point to parents.',
  focus = [],
  finding,
  ...rest
}: EntryGraphOptions): Graph => {
  const marked = boxes.filter(({ wrong }) => wrong !== undefined).map(({ name }) => name);
  const drawn = [...inRows(nearest(boxes, [...marked, ...focus], BOXES_MAX))];
  const absent = boxes.length - drawn.length;
  if (finding && marked.length === 0) {
    drawn.push({
      name: 'the result',
      lines: [truncated(finding.saw, 120)],
      row: Math.max(-1, ...drawn.map(({ row = 0 }) => row)) + 1,
      wrong: expectedBy(finding),
    });
  }
  return {
    ...rest,
    kind: 'graph',
    caption: [
      ...(drawn.some(({ parents = [] }) => parents.length > 0) ? [arrows] : []),
      caption,
      ...(absent > 0 ? [`The drawing leaves out ${counted(absent, 'entry', 'entries')}.`] : []),
    ].join(' '),
    boxes: drawn.length > 0 ? drawn : [{ name: 'no entries' }],
  };
};
