/**
 * Pure functions that compute the entries on a node's card on the page of a run: a row of numbered slots for each
 * author.
 */
import { holds, partsOf, type Moments, type NodeState, type HeldRange } from '../moments.ts';
import type { Entry } from '../recording.ts';

/**
 * An entry that the node lacks is an `empty` slot; `behind` is a slot for several, of which it lacks some.
 * `wrong` is the entry that a finding is about.
 */
export type SlotKind = 'held' | 'waiting' | 'empty' | 'behind' | 'aside' | 'wrong';

export interface Slot {
  /** The text of the slot: `3`, `1–37`, `+12`. */
  readonly text: string;
  readonly as: SlotKind;
}

/** Everybody who writes in a run, in the order of the names. */
export const authorsOf = ({ recording: { names, written } }: Moments): readonly string[] => {
  const authors = new Set(Object.values(written).map(({ author }) => author));
  return [...names.filter((name) => authors.delete(name)), ...authors];
};

/** The highest number of each author that any node has at this moment. */
export const topsOf = (nodes: readonly NodeState[]): ReadonlyMap<string, number> => {
  const tops = new Map<string, number>();
  for (const { rows } of nodes) {
    for (const row of rows) {
      tops.set(row.author, Math.max(tops.get(row.author) ?? 0, reachOf(row)));
    }
  }
  return tops;
};

/** How many entries a node holds. */
export const countOf = ({ rows }: NodeState): number =>
  rows.reduce((sum, { from, upTo, beyond }) => sum + upTo - from + 1 + beyond.length, 0);

const rowOf = ({ rows }: NodeState, author: string): HeldRange | undefined =>
  rows.find((row) => row.author === author);

const reachOf = ({ upTo, beyond }: HeldRange): number =>
  Math.max(upTo, ...beyond.map((entry) => partsOf(entry).number));

/**
 * The slots of one author. There are at most `max`, so that they fit into one line, and entries that are left out are
 * counted.
 */
export const slotsOf = (
  node: NodeState,
  author: string,
  top: number,
  max: number,
  wrong?: Entry,
): readonly Slot[] => {
  const row = rowOf(node, author);
  const { from = 1, upTo = 0, beyond = [] } = row ?? {};
  const kindOf = (entry: Entry): SlotKind => {
    if (entry === wrong) return 'wrong';
    if (node.claimed?.aside?.includes(entry)) return 'aside';
    if (holds(node, entry)) return 'held';
    return node.waiting.includes(entry) ? 'waiting' : 'empty';
  };
  const forked = beyond.filter((entry) => partsOf(entry).number === 0);
  const isWhole = top - from + 1 + forked.length <= max;
  const first = isWhole || upTo - from < 2 ? from : upTo + 1;
  const slots: Slot[] = [];
  if (first > from) slots.push({ text: `${from}–${upTo}`, as: 'held' });
  // A range takes the place of two slots.
  const free = max - slots.length * 2 - forked.length;
  const last = top - first + 1 > free ? first + Math.max(0, free - 2) : top;
  for (let number = first; number <= last; number++) {
    slots.push({ text: `${number}`, as: kindOf(`${author}#${number}`) });
  }
  if (last < top) slots.push({ text: `+${top - last}`, as: 'behind' });
  for (const entry of forked) {
    slots.push({ text: entry.slice(author.length + 1), as: kindOf(entry) });
  }
  return slots;
};

/** One slot for everything of an author, where there is no room for more. */
export const compactSlot = (node: NodeState, author: string, top: number, wrong?: Entry): Slot => {
  const upTo = rowOf(node, author)?.upTo ?? 0;
  const isWaiting = node.waiting.some((entry) => partsOf(entry).author === author);
  const text = `${upTo}`;
  if (wrong !== undefined && partsOf(wrong).author === author) return { text, as: 'wrong' };
  if (isWaiting) return { text, as: 'waiting' };
  return { text, as: upTo > 0 && upTo === top ? 'held' : 'behind' };
};
