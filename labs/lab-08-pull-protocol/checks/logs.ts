/**
 * Builds inputs for `unseen` in lab 08 (pull protocol): a log, and the Bloom filter of a peer that has a part of that
 * log. Also computes which entries the answer must contain.
 */
import { createHash } from 'node:crypto';
import { saltOf, type Entry, type Filter, type Shape } from '#given/lab-08-pull-protocol';
import type { Random } from '#reference/sim/random.ts';
import { has } from '../reference/filter.ts';
import { drawIds, drawSalt, filterOf } from './ids.ts';

/** An entry of the log. */
export interface Item {
  /** A readable name, such as `ann#3`. */
  readonly name: string;
  readonly id: string;
  /** The ids of the entry's parents. */
  readonly links: readonly string[];
  readonly isHeld: boolean;
}

export interface Asked {
  /** The log, with parents before their children. */
  readonly items: readonly Item[];
  /** Further ids in the filter. An entry that the peer lacks is a false positive if its id is among them. */
  readonly others: readonly string[];
  readonly shape: Shape;
  readonly salt: string;
}

/** The longest log that is shrunk entry by entry. A longer log is only halved, because each try takes time. */
const SINGLY_MAX = 25;

const AUTHORS = ['ann', 'ben', 'cleo'];
/** Sizes of entries, in bytes. They are not sorted, so the order of the entries cannot be derived from them. */
const SIZES = [600, 900, 200, 300];

/** A chain of one author, of which the peer has the beginning. */
export const drawChain = (random: Random, length: number, held: number): readonly Item[] => {
  const ids = drawIds(random, length);
  return ids.map((id, place) => {
    const links = place === 0 ? [] : [ids[place - 1]!];
    return { name: `ann#${place + 1}`, id, links, isHeld: place < held };
  });
};

/**
 * Draws a log of three authors who depend on each other's entries. The peer has the parents of all entries that it has.
 */
export const drawLog = (random: Random, length: number): readonly Item[] => {
  const chains = new Map<string, Item[]>(AUTHORS.map((author) => [author, []]));
  return drawIds(random, length).map((id) => {
    const author = random.pick(AUTHORS);
    const seen = AUTHORS.filter((each) => each === author || random.next() < 0.3);
    const causes = seen.flatMap((each) => chains.get(each)!.slice(-1));
    const own = chains.get(author)!;
    const isHeld = causes.every((cause) => cause.isHeld) && random.next() < 0.75;
    const links = causes.map((cause) => cause.id);
    const item = { name: `${author}#${own.length + 1}`, id, links, isHeld };
    own.push(item);
    return item;
  });
};

/** An entry with a parent of each author. The peer lacks one of these, so it lacks this entry too. */
export const drawJoint = (random: Random, lacked: number): readonly Item[] => {
  const links = drawIds(random, AUTHORS.length);
  const causes = links.map((id, place): Item => {
    return { name: `${AUTHORS[place]}#1`, id, links: [], isHeld: place !== lacked };
  });
  return [...causes, { name: 'ann#2', id: drawIds(random, 1)[0]!, links, isHeld: false }];
};

/**
 * Draws a log in which two authors write in turn. Each entry depends on the last entry of both, so very many paths lead
 * from the end to the beginning.
 */
export const drawLadder = (random: Random, length: number): readonly Item[] => {
  const ids = drawIds(random, length);
  return ids.map((id, place) => {
    const name = `${AUTHORS[place % 2]}#${1 + Math.floor(place / 2)}`;
    return { name, id, links: ids.slice(Math.max(0, place - 2), place), isHeld: true };
  });
};

/** An entry of a handwritten log. A `hidden` entry is missing at the peer, but is a false positive of its filter. */
export type Row = readonly [
  name: string,
  state: 'held' | 'missing' | 'hidden',
  ...parents: string[],
];

/**
 * Builds an input from a handwritten log. The ids are derived from `title`, so logs with different titles share none.
 * The filter is large, to avoid accidental false positives.
 */
export const askedOf = (title: string, rows: readonly Row[]): Asked => {
  const idIn = (name: string): string =>
    createHash('sha256').update(`${title} ${name}`).digest('hex');
  return {
    items: rows.map(([name, state, ...parents]) => {
      return { name, id: idIn(name), links: parents.map(idIn), isHeld: state === 'held' };
    }),
    others: rows.filter(([, state]) => state === 'hidden').map(([name]) => idIn(name)),
    shape: { bits: rows.length > SINGLY_MAX ? 65_536 : 2_048, hashes: 4 },
    salt: saltOf(title),
  };
};

/**
 * Smaller inputs for shrinking: the log without one half of its entries, or without one entry. The filter stays the
 * same.
 */
export const smallerLogs = (asked: Asked): readonly Asked[] => {
  const { items, others } = asked;
  const half = items.length >> 1;
  const single = items.length > SINGLY_MAX ? [] : items.map((item) => [item]);
  return [items.slice(half), items.slice(0, half), ...single.toReversed()].map((dropped) => {
    const gone = new Set(dropped.map(({ id }) => id));
    const kept = items.filter(({ id }) => !gone.has(id));
    return {
      ...asked,
      items: kept.map((item) => ({ ...item, links: item.links.filter((id) => !gone.has(id)) })),
      others: [...others, ...dropped.filter(({ isHeld }) => isHeld).map(({ id }) => id)],
    };
  });
};

/** The filter of the peer. */
export const filterIn = ({ items, others, shape, salt }: Asked): Filter =>
  filterOf([...items.filter(({ isHeld }) => isHeld).map(({ id }) => id), ...others], shape, salt);

export const entriesIn = ({ items }: Asked): readonly Entry[] =>
  items.map(({ id, links }, index) => ({
    id,
    links: [...links],
    bytes: SIZES[index % SIZES.length]!,
  }));

/** Ids that the peer lacks, and that are false positives of its filter. */
export const hiddenIn = (asked: Asked): ReadonlySet<string> => {
  const filter = filterIn(asked);
  return new Set(
    asked.items.filter(({ id, isHeld }) => !isHeld && has(filter, id)).map(({ id }) => id),
  );
};

/** Ids that the filter shows to be missing, and their descendants. */
export const missingIn = (asked: Asked): ReadonlySet<string> => {
  const hidden = hiddenIn(asked);
  const missing = new Set<string>();
  for (const { id, links, isHeld } of asked.items) {
    if (isHeld) continue;
    if (!hidden.has(id) || links.some((link) => missing.has(link))) missing.add(id);
  }
  return missing;
};

/**
 * Whether some false positive has missing parents that are all false positives too. Looking up its parents in the
 * filter then does not show that it is missing.
 */
export const hasDeepHole = (asked: Asked): boolean => {
  const [missing, hidden] = [missingIn(asked), hiddenIn(asked)];
  return asked.items.some(({ id, links }) => {
    const causes = links.filter((link) => missing.has(link));
    return hidden.has(id) && causes.length > 0 && causes.every((link) => hidden.has(link));
  });
};

/** Draws salts until the input satisfies `isRight`. */
export const askedWith = (
  random: Random,
  items: readonly Item[],
  shape: Shape,
  isRight: (asked: Asked) => boolean,
): Asked => {
  const others = drawIds(random, 3);
  for (;;) {
    const asked = { items, others, shape, salt: drawSalt(random) };
    if (isRight(asked)) return asked;
  }
};
