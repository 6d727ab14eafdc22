/** 05.1: the balances that some entries come to. */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { balancesOf } from '../reference/ledger.ts';
import { AWKWARD_NAMES, nameOf, unquoted } from './accounts.ts';
import { amountText, changedFinding, changeIn, roundingOf, type Changed } from './arguments.ts';
import { ENTRIES_MAX, hoursText } from './history.ts';
import { by, drawSigned, entryOf, LARGE, signedText, type Signed } from './signed.ts';

type Rows = readonly (readonly [account: string, balance: string])[];

const paid = (author: string, to: string, amount: bigint | number): Signed =>
  by(author, `debit ${to} ${amount}`, `credit ${author} ${amount}`);

const entriesIn = (all: readonly Signed[]): Entry[] =>
  all.map((signed, index) => entryOf(signed, index + 1));

const listText = (all: readonly Signed[]): string =>
  [
    ...all.slice(0, 6).map(signedText),
    ...(all.length > 6 ? [`... (${all.length} entries)`] : []),
  ].join('; ') || 'no entries';

/** The second call gets the same list, with this entry added. */
const MORE = paid('cleo', 'ben', 1);

interface Observed {
  readonly first: Rows;
  readonly second: Rows;
  /** What the first result contains after the second call. */
  readonly firstLater: Rows;
  readonly changed?: Changed;
  readonly isListChanged: boolean;
}

const observe = (parts: Parts, all: readonly Signed[]): Observed => {
  const sum = parts['ledger']!['balancesOf'] as typeof balancesOf;
  const rowsOf = (sums: ReadonlyMap<string, bigint>): Rows =>
    [...sums].map(([account, balance]) => [nameOf(account), amountText(balance)]);
  const [entries, originals] = [entriesIn(all).map(unquoted), entriesIn(all).map(unquoted)];
  const list = [...entries];
  const result = named('first call', () => sum(list));
  const first = rowsOf(result);
  const isListChanged =
    list.length !== entries.length || list.some((entry, index) => entry !== entries[index]);
  const [changed] = entries.flatMap((entry, index) => {
    const change = changeIn(entry, originals[index]!);
    return change ? [{ symbol: 'balancesOf', id: 'an entry', change }] : [];
  });
  list.push(entryOf(MORE, all.length + 1));
  const second = rowsOf(named('second call', () => sum(list)));
  return { first, second, firstLater: rowsOf(result), isListChanged, ...(changed && { changed }) };
};

const judgeBalances = (all: readonly Signed[], rows: Rows): Finding | undefined => {
  const right = balancesOf(entriesIn(all));
  const seen = new Map(rows);
  const wrong = [...new Set([...right.keys(), ...seen.keys()])].filter(
    (account) => (seen.get(account) ?? '0') !== String(right.get(account) ?? 0n),
  );
  const [account] = wrong;
  if (account === undefined) return undefined;
  const expected = right.get(account) ?? 0n;
  const saw = seen.get(account) ?? 'no balance';
  const said = {
    input: listText(all),
    call: 'first call',
    saw: `${account} has ${saw}`,
    expected: `${account} has ${expected}`,
  };
  const isReversed = [...right].every(([name, sum]) => (seen.get(name) ?? '0') === String(-sum));
  const line = all[0]?.lines.find((each) => each.startsWith('debit'));
  if (isReversed && expected !== 0n && line) {
    const [, giver, hours] = line.split(' ');
    return {
      ...said,
      diagnosis: 'debit-and-credit-reversed',
      headline: `Debit and credit are reversed: ${giver} worked, and owes hours for it`,
      because: `${line} says that ${giver} worked ${hoursText(BigInt(hours!))}, so the balance of ${giver} rises`,
    };
  }
  return {
    ...said,
    diagnosis: 'another-balance',
    headline: `The balance of ${account} is wrong`,
    because: 'a balance is the sum of all debits of the account, minus all its credits',
    ...roundingOf(saw, expected),
  };
};

const judge = (all: readonly Signed[], observed: Observed): Finding | undefined => {
  const { first, second, firstLater, changed, isListChanged } = observed;
  const input = listText(all);
  if (changed) return { ...changedFinding('ledger.ts', changed), input };
  if (isListChanged) {
    return {
      diagnosis: 'changes-an-argument',
      headline: 'balancesOf changes the list that it was given',
      input,
      saw: 'other entries in the list after the call, or another order',
      expected: 'the same list as before the call',
      because: 'the list is read-only, and the caller uses it again; work on a copy',
    };
  }
  const found = judgeBalances(all, first);
  if (found) return found;
  const twice = `${input}; then a second call, after "${signedText(MORE)}" was added to the list`;
  const overwritten = judgeBalances(all, firstLater);
  const later = overwritten ?? judgeBalances([...all, MORE], second);
  if (!later) return undefined;
  const { saw, expected } = later;
  return {
    diagnosis: overwritten ? 'result-changes-later' : 'another-balance',
    headline: overwritten
      ? 'A second call of balancesOf changes the Map that the first one has returned'
      : 'The first call of balancesOf is right, and the second one is wrong',
    input: twice,
    saw,
    expected,
    because: 'each call returns a Map of its own, with the sums of exactly the entries that it got',
    call: 'second call',
  };
};

const BACK_TO_ZERO = [paid('ann', 'ben', 5), paid('ben', 'ann', 5)];

/** Empty, repeated and large things, and accounts that are easy to confuse. */
const AWKWARD: readonly (readonly Signed[])[] = [
  [],
  [by('ann'), paid('ann', 'ben', 5)],
  [paid('ann', 'ben', 5), paid('ben', 'ann', 5), paid('ann', 'ben', 5)],
  [by('ann', 'debit ben 2', 'debit ben 2', 'credit ann 4')],
  [by('ann', 'debit ben 6', 'credit ann 5')],
  [paid('ann', 'ben', LARGE - 2n), paid('ann', 'ben', 2)],
  [paid('ann', 'ben', LARGE ** 2n)],
  AWKWARD_NAMES.map((name) => paid('ann', name, 1)),
  Array.from({ length: ENTRIES_MAX }, () => paid('ann', 'ben', 1)),
  BACK_TO_ZERO,
  [by('ann', ...Array<string>(300).fill('debit ben 1'), 'credit ann 300')],
  [by('ann', 'debit ben 5'), by('ann', 'credit cleo 5')],
];

const smaller = (all: readonly Signed[]): readonly (readonly Signed[])[] => {
  if (all.length < 2) return [];
  const half = Math.ceil(all.length / 2);
  const shorter = all.slice(0, 20).map((_, index) => all.toSpliced(index, 1));
  return [
    ...(all.length > 2 ? [BACK_TO_ZERO] : []),
    all.slice(0, half),
    all.slice(half),
    ...shorter,
  ];
};

export const sumCheck: Check = check({
  id: '05.1',
  law: 'A debit raises a balance, a credit lowers it, and nothing is lost',
  points: 8,
  place: { file: 'ledger.ts', symbol: 'balancesOf' },
  inputs: ({ random }): readonly (readonly Signed[])[] => [
    [paid('ann', 'ben', 5)],
    [paid('ann', 'yours', 10), paid('ben', 'ann', 5), paid('yours', 'ben', 3)],
    [by('ann', 'credit ann 2', 'debit ben 5', 'credit ann 3')],
    [paid('ann', 'ben', LARGE)],
    ...Array.from({ length: 6 }, () => Array.from({ length: 20 }, () => drawSigned(random))),
    ...AWKWARD,
  ],
  observe,
  judge,
  inputText: listText,
  smaller,
  proves: (count) => `${count} lists of entries, some with amounts too large for a number`,
});
