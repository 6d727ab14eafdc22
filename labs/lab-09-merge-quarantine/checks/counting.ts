/** What the checks of `forks.ts` ask, and what it answers: also for ids that are hashes, as in a real node. */
import { createHash } from 'node:crypto';
import type { Finding, Parts } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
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
  /** It gets these ids for the first two entries. They differ, and `how` says which comparison confuses them. */
  readonly twins?: { readonly ids: readonly [string, string]; readonly how: string };
  /** A call with other entries follows, after which the result must be the same. */
  readonly isFollowed?: boolean;
  /** The entries of a call before this one. */
  readonly earlier?: readonly Entry[];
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

/** Drawn histories that are tried again with hashes as ids. */
const HASHED = 3;

export const drawHistories = (random: Random): readonly History[] => {
  const drawn = Array.from({ length: HISTORIES }, () => drawHistory(random, ENTRIES));
  return [
    ...asHistories(SMALL, ...drawn),
    ...asHistories(SMALL, ...drawn.slice(0, HASHED)).map(hashed),
  ];
};

/** First the small histories by hand, one of which mostly shows the same mistake. Then parts of this one. */
export const smallerOf = (history: History): readonly History[] =>
  history.earlier
    ? []
    : [
        ...SMALL_HISTORIES.filter(({ length }) => length < history.entries.length),
        ...smallerHistories(history.entries).map(withoutLetters),
      ].map((entries) => ({ ...history, entries }));

const hashOf = (id: string): string => createHash('sha256').update(id).digest('hex').slice(0, 12);

/** Hashes are put between these, so that no end of an id tells two entries apart. */
const ZEROS = '0'.repeat(26);

const same = (id: string): string => id;

/** The entries as the learner's code gets them, and the way back from an id to its name. */
export const disguised = ({ entries, isHashed, twins }: History) => {
  if (!isHashed && !twins)
    return { list: entries.map((entry) => renamed(entry, same)), nameOf: same };
  const idOf = (name: string): string =>
    twins?.ids[['ann#1a', 'ann#1b'].indexOf(name)] ?? ZEROS + hashOf(name) + ZEROS;
  const ids = new Map(entries.map(({ id }) => [id, idOf(id)]));
  const names = new Map([...ids].map(([name, id]) => [id, name]));
  return {
    list: entries.map((entry) => renamed(entry, (name) => ids.get(name)!)),
    nameOf: (id: string): string => names.get(id) ?? id,
  };
};

/** The entries of the call before are the beginning of these. Then both calls get the same array. */
const hasGrown = ({ entries, earlier }: History): boolean =>
  JSON.stringify(earlier) === JSON.stringify(entries.slice(0, earlier?.length));

/** Makes the call before the one with `list`, if the history has one. */
export const callEarlier = (
  history: History,
  list: Entry[],
  act: (entries: readonly Entry[]) => unknown,
): void => {
  const { earlier } = history;
  if (!earlier) return;
  const later = hasGrown(history) ? list.splice(earlier.length) : undefined;
  named('the call before', () => act(later ? list : disguised({ entries: earlier }).list));
  list.push(...(later ?? []));
};

/** The finding about a result that is right without the call before. */
export const remembers = (
  name: string,
  history: History,
): Pick<Finding, 'diagnosis' | 'headline' | 'input' | 'because'> => ({
  diagnosis: 'remembers-a-call',
  headline: `The result of ${name} depends on the call before`,
  input: inputText(history),
  because: 'a result depends only on the entries that are in the list at the time of the call',
});

type Mistake = 'no-set' | 'list-changed' | 'result-changed' | 'unknown-id';

/** The ids that count, in order; or a mistake in the way `standing` is written. */
export type Counting = readonly string[] | Mistake;

/** `call` is the name under which the call prints. */
export const countingIn = (parts: Parts, history: History, call = 'standing'): Counting => {
  const { standing } = functionsOf(parts);
  const { list, nameOf } = disguised(history);
  callEarlier(history, list, standing);
  const before = JSON.stringify(list);
  const result = named(call, () => standing(list));
  const ids = idsIn(result);
  if (JSON.stringify(list) !== before) return 'list-changed';
  if (!ids || !('has' in (result as object))) return 'no-set';
  if (history.isFollowed) {
    quietly(() => standing([signs('zoe#1')]));
    if (idsIn(result)!.join() !== ids.join()) return 'result-changed';
  }
  const known = new Set(list.map(({ id }) => id));
  return ids.every((id) => known.has(id)) ? ids.map(nameOf).toSorted() : 'unknown-id';
};

/** The finding about a function that changes a list of entries which it gets. */
export const changesTheList = (name: string): Finding => ({
  diagnosis: 'changes-the-list',
  headline: `${name} changes a list that it is called with`,
  saw: 'after the call, the list has another order or other entries, or an entry has changed',
  expected: 'the same list as before the call',
  because: 'the list belongs to the caller, who goes on using it',
});

const MISTAKES: { readonly [Name in Mistake]: Finding } = {
  'no-set': {
    diagnosis: 'returns-no-set',
    headline: 'standing does not return a Set of ids',
    saw: 'another value',
    expected: 'a Set with the ids of the entries that count',
    because: 'the node asks this set about each entry',
  },
  'list-changed': changesTheList('standing'),
  'result-changed': {
    diagnosis: 'result-changes-later',
    headline: 'The next call of standing changes the Set that this call has returned',
    saw: 'other ids in the first Set after a call with other entries',
    expected: 'a result stays as it was returned',
    because: 'a node compares what counted before a batch with what counts after it',
  },
  'unknown-id': {
    diagnosis: 'counts-something-else',
    headline: 'standing returns something that is not the id of one of its entries',
    saw: 'a Set with another value in it',
    expected: 'only ids of the entries in the list',
    because: 'the answer depends on these entries alone',
  },
};

/** The finding about an answer that has no ids to look at. */
export const mistaken = (mistake: Mistake, { entries }: History): Finding => ({
  ...MISTAKES[mistake],
  input: historyText(entries),
});

const escaped = (id: string): string =>
  id.replaceAll(/[^ -~]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Such histories were right with names as ids. So with other ids, these ids are the reason. */
export const inHashes = (
  finding: Finding,
  { entries, isHashed, twins }: History,
  name = 'standing',
): Finding => {
  if (twins) {
    return {
      ...finding,
      diagnosis: 'confuses-ids',
      headline: `${name} takes two different ids for equal, so the order of arrival decides`,
      input: `a fork with the ids ${twins.ids.map((id) => `"${escaped(id)}"`).join(' and ')}, called ann#1a and ann#1b below`,
      because: `these ids are equal for ${twins.how}; < tells any two strings apart, and alike on all computers`,
    };
  }
  if (!isHashed) return finding;
  const hashes = entries.slice(0, 2).map(({ id }) => `0...0${hashOf(id)}0...0 for ${id}`);
  return {
    ...finding,
    diagnosis: 'reads-ids',
    headline: `${name} goes wrong if the ids are hashes, as in a real node`,
    input: `hashes in place of ids: ${hashes.join(', ')}`,
    because:
      'a hash shows neither author nor position in the chain, and two hashes can share a part',
  };
};

export const inputText = (history: History): string => {
  const { entries, earlier, isHashed, twins } = history;
  const text = historyText(entries);
  if (!earlier) return isHashed || twins ? `with ids as in a real node: ${text}` : text;
  return `first ${historyText(earlier)}\nthen ${hasGrown(history) ? 'the same array, with more entries: ' : ''}${text}`;
};
