/**
 * Shared code for the checks of `forks.ts` in lab 09 (merge and quarantine). It makes histories of entries, and asks
 * the learner's `standing` which entries count (affect the balances). The ids are readable names, or hashes as in a
 * real node.
 */
import type { Located } from '#labs/harness/checks/located.ts';
import { createHash } from 'node:crypto';
import type { Finding, Parts } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';
import { signs, type Entry } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import {
  drawHistory,
  historyText,
  renamed,
  smallerHistories,
  withoutLetters,
} from './histories.ts';
import { SMALL_HISTORIES } from './small-histories.ts';

export interface History {
  readonly entries: readonly Entry[];
  /** The learner's code gets a hash in place of each id. Findings still use the names. */
  readonly isHashed?: boolean;
  /**
   * The ids that the learner's code gets for the first two entries. They differ, and `how` says which comparison
   * confuses them.
   */
  readonly twins?: { readonly ids: readonly [string, string]; readonly how: string };
}

export const HISTORIES = 12;
export const ENTRIES = 25;

export const asHistories = (...histories: readonly (readonly Entry[])[]): readonly History[] =>
  histories.map((entries) => ({ entries }));

export const hashed = (history: History): History => ({ ...history, isHashed: true });

const SMALL = [
  signs('ann#1'),
  signs('ann#2a', 'ann#1'),
  signs('ann#2b', 'ann#1'),
  signs('ann#3', 'ann#2a'),
];

/** The number of random histories that are tried again with hashes as ids. */
const HASHED = 3;

export const drawHistories = (random: Random): readonly History[] => {
  const drawn = Array.from({ length: HISTORIES }, () => drawHistory(random, ENTRIES));
  return [
    ...asHistories(SMALL, ...drawn),
    ...asHistories(SMALL, ...drawn.slice(0, HASHED)).map(hashed),
  ];
};

/**
 * Smaller inputs for shrinking. The small handwritten histories come first, because one of them usually shows the same
 * mistake. Parts of this history follow.
 */
export const smallerOf = (history: History): readonly History[] =>
  [
    ...SMALL_HISTORIES.filter(({ length }) => length < history.entries.length),
    ...smallerHistories(history.entries).map(withoutLetters),
  ].map((entries) => ({ ...history, entries }));

const hashOf = (id: string): string => createHash('sha256').update(id).digest('hex');

const same = (id: string): string => id;

/** Returns a copy of the entries as the learner's code gets them, and a function that maps an id back to its name. */
export const disguised = ({ entries, isHashed, twins }: History) => {
  if (!isHashed && !twins)
    return { list: entries.map((entry) => renamed(entry, same)), nameOf: same };
  const idOf = (name: string): string =>
    twins?.ids[['ann#1a', 'ann#1b'].indexOf(name)] ?? hashOf(name);
  const ids = new Map(entries.map(({ id }) => [id, idOf(id)]));
  const names = new Map([...ids].map(([name, id]) => [id, name]));
  return {
    list: entries.map((entry) => renamed(entry, (name) => ids.get(name)!)),
    nameOf: (id: string): string => names.get(id) ?? id,
  };
};

/** The sorted names of the entries that count. */
export type Counting = readonly string[];

/** Calls the learner's `standing`. `call` labels the console output of that call. */
export const countingIn = (parts: Parts, history: History, call = 'standing'): Counting => {
  const { list, nameOf } = disguised(history);
  const result = named(call, () => functionsOf(parts).standing(list));
  const ids = idsIn(result);
  if (!ids)
    throw new TypeError(`standing must return a Set of ids, and returned ${literalOf(result)}`);
  return ids.map(nameOf).toSorted();
};

/** The finding about a function that changes a list of entries which it gets. */
export const changesTheList = (name: string): Finding => ({
  diagnosis: 'changes-the-list',
  headline: `${name} changes a list that it is called with`,
  saw: 'after the call, the list has another order or other entries, or an entry has changed',
  expected: 'the same list as before the call',
  because: 'the list belongs to the caller, who may go on using it',
});

/** Escapes each character of an id that is not printable ASCII. */
export const escaped = (id: string): string =>
  id.replaceAll(/[^ -~]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * Rewrites a finding to blame the ids, if the history has hashes or `twins` as ids. Such histories have already passed
 * with names as ids, so the ids are the cause.
 */
export const inHashes = (
  finding: Located,
  { entries, isHashed, twins }: History,
  name = 'standing',
): Located => {
  if (twins) {
    return {
      ...finding,
      diagnosis: 'confuses-ids',
      headline: `${name} takes two different ids for equal, so the order of arrival decides`,
      input: `ann#1a and ann#1b stand for ${twins.ids.map((id) => `"${escaped(id)}"`).join(' and ')}`,
      because: `these ids are equal for ${twins.how}; < tells any two strings apart, and alike on all computers`,
    };
  }
  if (!isHashed) return finding;
  const hashes = entries.slice(0, 2).map(({ id }) => `${hashOf(id).slice(0, 12)}... for ${id}`);
  return {
    ...finding,
    diagnosis: 'reads-ids',
    headline: `${name} goes wrong if the ids are hashes, as in a real node`,
    input: `hashes in place of ids: ${hashes.join(', ')}`,
    because:
      'a hash shows neither author nor position in the chain, and two hashes can share a part',
  };
};

export const inputText = ({ entries, isHashed, twins }: History): string =>
  `${isHashed || twins ? 'with other ids in place of these names: ' : ''}${historyText(entries)}`;
