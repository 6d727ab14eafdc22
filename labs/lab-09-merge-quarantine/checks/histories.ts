/**
 * Draws, analyses, shrinks and prints histories (lists of entries) with forks, for the checks of lab 09 (merge and
 * quarantine). The file also has three simple fork choice rules.
 */
import type { TraceLine } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { families, signs, type Entry } from '../given.ts';

const AUTHORS = ['ann', 'ben', 'cleo'] as const;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

interface Move {
  readonly author: string;
  readonly previous: Move | undefined;
  readonly parents: readonly Move[];
}

/**
 * Turns each move into an entry with a name such as `ann#3`. Conflicting entries have the same number, and a letter
 * each. The letters are in random order, and no other entry has one.
 */
const named = (random: Random, moves: readonly Move[]): readonly Entry[] => {
  const names = new Map<Move, string>();
  for (const author of AUTHORS) {
    const own = moves.filter((move) => move.author === author);
    for (const [index, before] of [...new Set(own.map(({ previous }) => previous))].entries()) {
      const family = own.filter(({ previous }) => previous === before);
      for (const [place, move] of random.shuffle(family).entries()) {
        names.set(move, `${author}#${index + 1}${family.length > 1 ? LETTERS[place] : ''}`);
      }
    }
  }
  return moves.map((move) =>
    signs(
      names.get(move)!,
      move.previous ? names.get(move.previous)! : null,
      move.parents.map((parent) => names.get(parent)!),
    ),
  );
};

/** The same entry with other ids. */
export const renamed = (
  { id, author, previous, parents }: Entry,
  nameOf: (id: string) => string,
): Entry => ({
  id: nameOf(id),
  author,
  previous: previous === null ? null : nameOf(previous),
  parents: parents.map(nameOf),
});

const drawMoves = (random: Random, count: number): readonly Move[] => {
  const moves: Move[] = [];
  for (let made = 0; made < count; made++) {
    const author = random.pick(AUTHORS);
    const own = moves.filter((move) => move.author === author);
    const isRival = own.length > 0 && random.next() < 0.2;
    const previous = isRival ? random.pick([undefined, ...own]) : own.at(-1);
    const parents = AUTHORS.filter((other) => other !== author && random.next() < 0.5).flatMap(
      (other) => moves.findLast((move) => move.author === other) ?? [],
    );
    moves.push({ author, previous, parents });
  }
  return moves;
};

/** Ids of the conflicting entries. */
export const rivalsIn = (entries: readonly Entry[]): ReadonlySet<string> =>
  new Set(
    families(entries)
      .filter(({ length }) => length > 1)
      .flatMap((family) => family.map(({ id }) => id)),
  );

/** Maps each entry that follows a conflicting entry in its chain to the nearest such entry. */
export const afterRival = (
  entries: readonly Entry[],
  rivals = rivalsIn(entries),
): ReadonlyMap<string, string> => {
  const previousOf = new Map(entries.map(({ id, previous }) => [id, previous]));
  const found = new Map<string, string | undefined>();
  const rivalBefore = (id: string): string | undefined => {
    const previous = previousOf.get(id) ?? null;
    if (previous === null || rivals.has(previous)) return previous ?? undefined;
    if (!found.has(previous)) found.set(previous, rivalBefore(previous));
    return found.get(previous);
  };
  return new Map(
    entries.flatMap(({ id }) => {
      const rival = rivalBefore(id);
      return rival === undefined ? [] : [[id, rival] as const];
    }),
  );
};

/**
 * The entries that neither conflict nor follow a conflicting entry. As a fork choice rule: no conflicting entry counts.
 */
export const untouched = (entries: readonly Entry[]): ReadonlySet<string> => {
  const rivals = rivalsIn(entries);
  const after = afterRival(entries, rivals);
  return new Set(entries.map(({ id }) => id).filter((id) => !rivals.has(id) && !after.has(id)));
};

/** Entries that count if the conflicting entry with the smallest id does. */
export const smallest = (entries: readonly Entry[]): ReadonlySet<string> => {
  const after = afterRival(entries);
  const first = families(entries).map((family) => family.map(({ id }) => id).sort()[0]!);
  return new Set(first.filter((id) => !after.has(id)));
};

/** Entries that count if all conflicting entries do. */
export const notAfterRival = (entries: readonly Entry[]): ReadonlySet<string> => {
  const after = afterRival(entries);
  return new Set(entries.map(({ id }) => id).filter((id) => !after.has(id)));
};

/**
 * Draws a history in topological order, in which some author continues after a fork, and an entry that no fork affects
 * depends on a conflicting entry.
 */
export const drawHistory = (random: Random, count: number): readonly Entry[] => {
  for (;;) {
    const entries = named(random, drawMoves(random, count));
    const rivals = rivalsIn(entries);
    const after = afterRival(entries, rivals);
    const isSeen = entries.some(
      ({ id, parents }) =>
        !rivals.has(id) && !after.has(id) && parents.some((parent) => rivals.has(parent)),
    );
    if (isSeen && after.size > 0) return entries;
  }
};

/** Removes the letter from the name of each entry that does not conflict, for example after shrinking. */
export const withoutLetters = (entries: readonly Entry[]): readonly Entry[] => {
  const rivals = rivalsIn(entries);
  const nameOf = (id: string): string => (rivals.has(id) ? id : id.replace(/[a-z]$/, ''));
  return entries.map((entry) => renamed(entry, nameOf));
};

/** The history without these entries and those that follow them in their chains. */
export const without = (
  entries: readonly Entry[],
  isGone: (entry: Entry) => boolean,
): readonly Entry[] => {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const isKept = (id: string | null): boolean =>
    id === null || (!isGone(byId.get(id)!) && isKept(byId.get(id)!.previous));
  return entries
    .filter(({ id }) => isKept(id))
    .map((entry) => ({ ...entry, parents: entry.parents.filter(isKept) }));
};

/** The most entries of a long history at which shrinking tries to cut it. */
const CUTS_MAX = 25;

/**
 * Smaller histories for shrinking, the smallest first: without one author, without the end of a chain, or without the
 * `parents` of one entry.
 */
export const smallerHistories = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  const authors = [...new Set(entries.slice(0, CUTS_MAX).map(({ author }) => author))];
  const cuts = entries.filter((_, index) => index % Math.ceil(entries.length / CUTS_MAX) === 0);
  const parts = [
    ...authors.map((gone) => without(entries, ({ author }) => author === gone)),
    ...cuts.map((gone) => without(entries, (entry) => entry === gone)),
  ].toSorted((left, right) => left.length - right.length);
  const unseeing = entries.flatMap((entry, index) =>
    entry.parents.length > 0 ? [entries.with(index, { ...entry, parents: [] })] : [],
  );
  return [...parts, ...unseeing].filter(({ length }) => length > 0);
};

/** All orders of a few entries. */
export const ordersOf = (entries: readonly Entry[]): readonly (readonly Entry[])[] =>
  entries.length < 2
    ? [entries]
    : entries.flatMap((first) =>
        ordersOf(entries.filter((entry) => entry !== first)).map((rest) => [first, ...rest]),
      );

const LISTED_MAX = 8;

/** Lists ids as in `ann#1, ann#2`. Of a long list, it shows only the beginning and the end. */
export const namesText = (entries: readonly Pick<Entry, 'id'>[]): string => {
  const ids = entries.map(({ id }) => id);
  if (ids.length <= LISTED_MAX) return ids.join(', ') || 'no entries';
  return `${ids.slice(0, 3).join(', ')} ... ${ids.at(-1)} (${ids.length} entries)`;
};

/** Describes an entry as in `ann#2a comes after ann#1, depends on ben#1`. */
export const entryText = ({ id, previous, parents }: Entry): string =>
  [
    previous === null ? `${id} is a first entry` : `${id} comes after ${previous}`,
    ...(parents.length > 0 ? [`depends on ${parents.join(' ')}`] : []),
  ].join(', ');

export const historyText = (entries: readonly Entry[]): string =>
  (entries.length <= LISTED_MAX && entries.map(entryText).join('; ')) || namesText(entries);

/** A trace line for each entry. A long history is cut to `LISTED_MAX` lines that include the marked entry. */
export const linesOf = (
  entries: readonly Entry[],
  marked: string,
  mark: string,
): readonly TraceLine[] => {
  const first = Math.max(0, entries.findIndex(({ id }) => id === marked) + 1 - LISTED_MAX);
  return entries.slice(first, first + LISTED_MAX).map((entry) => ({
    text: entryText(entry),
    ...(entry.id === marked && { bad: true, mark }),
  }));
};
