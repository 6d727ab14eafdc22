/** Check 05.1 of lab 05 (mini-ledger): `balancesOf` must sum the debits and credits of a list of entries. */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { LINES_MAX } from '#contracts/records.ts';
import type { Entry } from '#given/lab-05-mini-ledger';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { balancesOf } from '../reference/ledger.ts';
import { balanceRows, type Rows } from './arguments.ts';
import { ENTRIES_MAX, hoursText } from './history.ts';
import { by, drawSigned, entryOf, paid, signedText, type Signed } from './signed.ts';

const entriesIn = (all: readonly Signed[]): Entry[] =>
  all.map((signed, index) => entryOf(signed, index + 1));

const listText = (all: readonly Signed[]): string =>
  [
    ...all.slice(0, 6).map(signedText),
    ...(all.length > 6 ? [`... (${all.length} entries)`] : []),
  ].join('; ') || 'no entries';

/** The second call gets the same entries and this one. */
const MORE = paid('cleo', 'ben', 1);

interface Observed {
  readonly first: Rows;
  readonly second: Rows;
  /** The content of the first result after the second call. */
  readonly firstLater: Rows;
  /** The result of a third call, which gets the first call's array, refilled with the entries of the second call. */
  readonly reused: Rows;
}

const observe = (parts: Parts, all: readonly Signed[]): Observed => {
  const sum = parts['ledger']!['balancesOf'] as typeof balancesOf;
  const rowsOf = (sums: ReadonlyMap<string, bigint>): Rows => balanceRows('balancesOf', sums);
  const list = entriesIn(all);
  const result = named('first call', () => sum(list));
  const first = rowsOf(result);
  const second = rowsOf(named('second call', () => sum(entriesIn([...all, MORE]))));
  const firstLater = rowsOf(result);
  list.splice(0, list.length, ...entriesIn([...all, MORE]));
  return { first, second, firstLater, reused: rowsOf(quietly(() => sum(list))) };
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
  };
};

/** A wrong balance that shows only with a second call. */
const ofSecondCall = (all: readonly Signed[], found: Finding | undefined): Finding | undefined =>
  found && {
    ...found,
    diagnosis: 'result-changes-later',
    headline: 'Two calls of balancesOf share their sums',
    input: `${listText(all)}; then a second call, after "${signedText(MORE)}" was added to the list`,
    because: 'each call returns a Map of its own, with the sums of exactly the entries that it got',
    call: 'second call',
  };

const judge = (all: readonly Signed[], { first, second }: Observed): Finding | undefined =>
  judgeBalances(all, first) ?? ofSecondCall(all, judgeBalances([...all, MORE], second));

const BACK_TO_ZERO = [paid('ann', 'ben', 5), paid('ben', 'ann', 5)];

/** Empty, repeated and long lists. */
const AWKWARD: readonly (readonly Signed[])[] = [
  [],
  [by('ann'), paid('ann', 'ben', 5)],
  [paid('ann', 'ben', 5), paid('ben', 'ann', 5), paid('ann', 'ben', 5)],
  [by('ann', 'debit ben 2', 'debit ben 2', 'credit ann 4')],
  [by('ann', 'debit ben 6', 'credit ann 5')],
  Array.from({ length: ENTRIES_MAX }, () => paid('ann', 'ben', 1)),
  BACK_TO_ZERO,
  [by('ann', ...Array<string>(LINES_MAX - 1).fill('debit ben 1'), `credit ann ${LINES_MAX - 1}`)],
  [by('ann', 'debit ann 5', 'debit ben 5'), by('ann', 'credit cleo 5', 'credit ann 1')],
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
    ...Array.from({ length: 6 }, () => Array.from({ length: 20 }, () => drawSigned(random))),
    ...AWKWARD,
  ],
  observe,
  judge,
  probes: [
    {
      name: 'shared-sums',
      inputs: () => [[paid('ann', 'ben', 5)]],
      text: () => 'balancesOf shares its sums between two calls',
      judge: (all, { firstLater, reused }) =>
        ofSecondCall(all, judgeBalances(all, firstLater) ?? judgeBalances([...all, MORE], reused)),
    },
  ],
  inputText: listText,
  smaller,
  proves: (count) => `${count} lists of up to ${ENTRIES_MAX} entries`,
});
