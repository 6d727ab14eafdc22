/** 05.1: the balances that some entries come to. */
import { check, type Check, type Finding } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { balancesOf } from '../reference/ledger.ts';
import { hoursText } from './history.ts';
import { by, drawSigned, entryOf, LARGE, sideOf, signedText, type Signed } from './signed.ts';

type Rows = readonly (readonly [account: string, balance: string])[];

const paid = (author: string, to: string, amount: bigint | number): Signed =>
  by(author, `debit ${to} ${amount}`, `credit ${author} ${amount}`);

const judgeBalances = (all: readonly Signed[], rows: Rows): Finding | undefined => {
  const right = balancesOf(all.map((signed, index) => entryOf(signed, index + 1)));
  const seen = new Map(rows);
  const wrong = [...new Set([...right.keys(), ...seen.keys()])].filter(
    (account) => (seen.get(account) ?? '0') !== String(right.get(account) ?? 0n),
  );
  const [account] = wrong;
  if (account === undefined) return undefined;
  const expected = right.get(account) ?? 0n;
  const saw = seen.get(account) ?? 'no balance';
  const said = {
    input: all.slice(0, 6).map(signedText).join('; '),
    saw: `${account} has ${saw}`,
    expected: `${account} has ${expected}`,
  };
  const isReversed = [...right].every(([name, sum]) => (seen.get(name) ?? '0') === String(-sum));
  if (isReversed) {
    const line = all[0]!.lines.find((each) => each.startsWith('debit'))!;
    const [, giver, hours] = line.split(' ');
    return {
      ...said,
      diagnosis: 'debit-and-credit-reversed',
      headline: `Debit and credit are reversed: ${giver} worked, and owes hours for it`,
      because: `${line} says that ${giver} worked ${hoursText(BigInt(hours!))}, so the balance of ${giver} rises`,
    };
  }
  const isLarge = all.some((signed) => sideOf(signed, 'debit') >= LARGE);
  return {
    ...said,
    diagnosis: isLarge ? 'rounds-large-amounts' : 'another-balance',
    headline: isLarge
      ? `The balance of ${account} is wrong, because an amount is large`
      : `The balance of ${account} is wrong`,
    because: isLarge
      ? 'a number is exact only up to 9007199254740991; a bigint always is'
      : 'a balance is the sum of all debits of the account, minus all its credits',
  };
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
  ],
  observe(parts, all: readonly Signed[]): Rows {
    const sum = parts['ledger']!['balancesOf'] as (
      entries: readonly Entry[],
    ) => ReadonlyMap<string, bigint>;
    const entries = all.map((signed, index) => entryOf(signed, index + 1));
    return [...sum(entries)].map(([account, balance]) => [account, String(balance)]);
  },
  judge: judgeBalances,
  inputText: (all) => all.slice(0, 6).map(signedText).join('; '),
  smaller: (all) => (all.length < 2 ? [] : all.map((_, index) => all.toSpliced(index, 1))),
  proves: (count) => `${count} lists of entries, one with an amount that no number holds`,
});
