/** A log, and a peer that has a part of it and asks with a filter. */
import { createHash } from 'node:crypto';
import { saltOf, type Entry, type Filter, type Shape } from '#given/lab-08-pull-protocol';
import type { Random } from '#reference/sim/random.ts';
import { has } from '../reference/filter.ts';
import { drawIds, drawSalt, filterOf } from './ids.ts';

/** An entry of the log. */
export interface Item {
  /** `ann#3`. */
  readonly name: string;
  readonly id: string;
  /** Ids. */
  readonly links: readonly string[];
  readonly isHeld: boolean;
}

export interface Asked {
  /** Parents come first. */
  readonly items: readonly Item[];
  /** Further ids in the filter. An entry that the peer lacks is a false positive if its id is among them. */
  readonly others: readonly string[];
  readonly shape: Shape;
  readonly salt: string;
}

/** A longer log is only halved, because each try takes time. */
const SINGLY_MAX = 25;

const AUTHORS = ['ann', 'ben', 'cleo'];
/** Sizes of entries, in bytes. They say nothing about the order. */
const SIZES = [600, 900, 200, 300];

/** A chain of one author, of which the peer has the beginning. */
export const drawChain = (random: Random, length: number, held: number): readonly Item[] => {
  const ids = drawIds(random, length);
  return ids.map((id, place) => {
    const links = place === 0 ? [] : [ids[place - 1]!];
    return { name: `ann#${place + 1}`, id, links, isHeld: place < held };
  });
};

/** Three authors who depend on each other's entries. The peer has the parents of all its entries. */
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

/** Two authors in turn. Each entry depends on the last one of both, so very many paths lead down from the end. */
export const drawLadder = (random: Random, length: number): readonly Item[] => {
  const ids = drawIds(random, length);
  return ids.map((id, place) => {
    const name = `${AUTHORS[place % 2]}#${1 + Math.floor(place / 2)}`;
    return { name, id, links: ids.slice(Math.max(0, place - 2), place), isHeld: true };
  });
};

/** An entry by hand. A `hidden` one is missing, and a false positive. */
export type Row = readonly [
  name: string,
  state: 'held' | 'missing' | 'hidden',
  ...parents: string[],
];

/** A log by hand, with ids that no log with another `title` has. Its large filter has no false positive by chance. */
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

/** The log without a half of its entries, or without one. The filter stays as it is. */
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

/** The missing parents of a false positive are false positives too, so the filter denies none of them. */
export const hasDeepHole = (asked: Asked): boolean => {
  const [missing, hidden] = [missingIn(asked), hiddenIn(asked)];
  return asked.items.some(({ id, links }) => {
    const causes = links.filter((link) => missing.has(link));
    return hidden.has(id) && causes.length > 0 && causes.every((link) => hidden.has(link));
  });
};

/** Draws salts until the filter is as it should be. */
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
