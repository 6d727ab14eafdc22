/**
 * The part of check 09.2 in lab 09 (merge and quarantine) that tests the return type of `standing`, and that a result
 * does not depend on an earlier call. Its probes (tests without points) also cover `forksIn`.
 */
import type { Finding, Parts, Probe } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { signs, type Entry } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import { changesTheList, disguised } from './counting.ts';
import { historyText } from './histories.ts';
import { FORK, SMALL_HISTORIES } from './small-histories.ts';

/** One call, perhaps after another one. */
export interface Calls {
  readonly symbol: 'forksIn' | 'standing';
  readonly entries: readonly Entry[];
  readonly earlier?: readonly Entry[];
  readonly isSameArray?: boolean;
}

export interface Called {
  /** The result without the earlier call, and after it. */
  readonly alone: string;
  readonly after: string;
  readonly isSetOfIds: boolean;
  /** The result without the earlier call, as a literal. */
  readonly returned: string;
  readonly isListChanged: boolean;
  readonly isResultChanged: boolean;
}

const textOf = (result: unknown): string => idsIn(result)?.toSorted().join(' ') || 'nothing';

export const observeCalls = (
  load: () => Parts,
  { symbol, entries, earlier, isSameArray }: Calls,
): Called => {
  const copy = (): Entry[] => disguised({ entries }).list;
  const list = copy();
  const result = named('alone', () => functionsOf(load())[symbol](list));
  const isKnown = (id: string): boolean => entries.some((entry) => entry.id === id);
  const alone = {
    alone: textOf(result),
    returned: literalOf(result),
    isSetOfIds: idsIn(result)?.every(isKnown) === true && 'has' in (result as object),
    isListChanged: JSON.stringify(list) !== JSON.stringify(copy()),
  };
  if (!earlier) return { ...alone, after: alone.alone, isResultChanged: false };
  const call = functionsOf(load())[symbol];
  const array = disguised({ entries: earlier }).list;
  const first = named('first', () => call(array));
  const returned = textOf(first);
  if (isSameArray) array.splice(0, array.length, ...copy());
  const after = textOf(named('then', () => call(isSameArray ? array : copy())));
  return { ...alone, after, isResultChanged: textOf(first) !== returned };
};

export const callsText = ({ entries, earlier, isSameArray }: Calls): string =>
  earlier
    ? `first ${historyText(earlier)}\nthen ${isSameArray ? 'in the same array: ' : ''}${historyText(entries)}`
    : historyText(entries);

const about = (calls: Calls): Pick<Finding, 'input' | 'place'> => ({
  input: callsText(calls),
  place: { file: 'forks.ts', symbol: calls.symbol },
});

export const judgeCalls = (
  calls: Calls,
  { alone, after, isSetOfIds, returned }: Called,
): Finding | undefined => {
  if (calls.symbol === 'standing' && !isSetOfIds) {
    return {
      ...about(calls),
      diagnosis: 'returns-no-set',
      headline: 'standing does not return a Set of ids',
      saw: returned,
      expected: 'a Set with the ids of the entries that count',
      because: 'the node asks this set about each entry',
    };
  }
  if (alone === after) return undefined;
  return {
    ...about(calls),
    diagnosis: 'remembers-a-call',
    headline: `The result of ${calls.symbol} depends on the call before`,
    saw: after,
    expected: `${alone}, as without the first call`,
    because: 'a result depends only on the entries that are in the list at the time of the call',
    call: 'then',
  };
};

const bothWays = (
  ...pairs: readonly (readonly [readonly Entry[], readonly Entry[]])[]
): readonly Calls[] =>
  pairs.flatMap(([one, other]) => [
    { symbol: 'standing', earlier: one, entries: other },
    { symbol: 'standing', earlier: other, entries: one },
  ]);

const [A, B] = FORK;
const AFTER_A = [A, signs('ann#2', A.id), signs('ann#3', 'ann#2')];

/**
 * Pairs of calls between which entries arrive or disappear. In a node, an entry disappears from the list if a
 * conflicting entry has been made final.
 */
export const TWO_CALLS = bothWays(
  [[A], FORK],
  [[B], [B, A]],
  [FORK, [A, signs('ben#1')]],
  [FORK, [...FORK, signs('ann#1c')]],
  [FORK, [...FORK, signs('ann#2', A.id)]],
  [AFTER_A, [...AFTER_A, B]],
);

/** Pairs of calls in which the same id stands for different entries. That cannot happen with hashes. */
const REUSED_IDS = bothWays(
  [FORK, [A, signs(B.id, A.id)]],
  [FORK, [A, { ...B, author: 'ben' }]],
  [AFTER_A, AFTER_A.with(2, signs('ann#3', A.id))],
  [
    [...AFTER_A, B],
    [...FORK, { ...A, id: 'ann#2', author: 'ben' }],
  ],
);

/**
 * Makes each call with both functions. `forksIn` comes first, because `standing` usually calls it and inherits its
 * mistakes.
 */
const ofBoth = (calls: readonly Omit<Calls, 'symbol'>[]): readonly Calls[] =>
  (['forksIn', 'standing'] as const).flatMap((symbol) =>
    calls.map((each) => ({ ...each, symbol })),
  );

/**
 * These cases are only probes, because the node makes a new list for each call, never passes an empty one, and reads
 * the result at once.
 */
export const callProbes: readonly Probe<Calls, Called>[] = [
  {
    name: 'changed-list',
    inputs: () =>
      ofBoth(
        [...SMALL_HISTORIES.slice(-3), [B, signs('ben#1', null, [B.id, A.id]), A]].map(
          (entries) => ({ entries }),
        ),
      ),
    text: ({ symbol, entries }) =>
      `${symbol} changes the list of ${entries.length} entries that it gets`,
    judge: (calls, { isListChanged }) =>
      isListChanged ? { ...changesTheList(calls.symbol), ...about(calls) } : undefined,
  },
  {
    name: 'shared-result',
    inputs: () => TWO_CALLS,
    text: () => 'a second call of standing changes the first result',
    judge: (calls, { isResultChanged }) =>
      isResultChanged
        ? {
            diagnosis: 'result-changes-later',
            headline: 'The next call of standing changes the Set that this call has returned',
            input: callsText(calls),
            saw: 'other ids in the first Set after the second call',
            expected: 'a result stays as it was returned',
            because: 'a caller such as merge compares what counted before with what counts now',
          }
        : undefined,
  },
  {
    name: 'reused-input',
    inputs: () =>
      ofBoth([...REUSED_IDS, ...TWO_CALLS.map((calls) => ({ ...calls, isSameArray: true }))]),
    text: ({ symbol, isSameArray }) =>
      `${symbol} fails if other entries reuse ${isSameArray ? 'an array' : 'the ids'}`,
  },
  {
    name: 'no-entries',
    inputs: () => ofBoth([{ entries: [] }]),
    text: ({ symbol }) => `${symbol} fails for an empty list`,
  },
];
