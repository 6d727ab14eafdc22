/**
 * Samples for lab 05 (mini-ledger): small calls of each function with one unusual account or amount. The functions use
 * each other, so a mistake with such a value shows in several of them. One check or probe therefore tries the value on
 * all functions, and reports the first that fails.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Check, Finding, Parts, Place, Probe } from '#checkpoint';
import { AMOUNT_MAX } from '#contracts/ledger.ts';
import type { Entry } from '#given/lab-05-mini-ledger';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import * as ledger from '../reference/ledger.ts';
import { createPast } from '../reference/past.ts';
import { amountText, copyOf, wordOf } from './arguments.ts';
import { createPastOf } from './asking.ts';
import { by, entryOf, paid, signedText, type Signed } from './signed.ts';

type Name = 'balancesOf' | 'objection' | 'balance' | 'verdictOf' | 'add' | 'balances';
type Row = readonly [name: Name, ...entries: Signed[]];

/** The calls for an amount `n`, which is also the credit limit. Each entry has all earlier ones as parents. */
const rowsFor = (n: bigint): readonly Row[] => {
  const sums = [paid('cleo', 'ben', n), paid('ben', 'ann', 2), paid('ann', 'ben', 5)];
  const debts = [paid('ben', 'ann', n), paid('ann', 'cleo', 1), paid('ben', 'ann', 1)];
  return [
    ['balancesOf', paid('ann', 'ben', n + 1n)],
    ['balancesOf', ...sums],
    ['objection', by('ben', `debit ann ${n + 1n}`, `credit ben ${n}`)],
    ['objection', by('ben', `debit ann ${n + 1n}`, 'credit ben 1')],
    ['objection', by('ben', `credit ben ${n + 1n}`, `debit ann ${n}`, 'debit cleo 1')],
    ['objection', by('ann', `debit ben ${n}`, `credit ben ${n + 1n}`, 'debit ann 1')],
    ['objection', by('ben', 'debit ben 1', 'credit ann 1')],
    ['balance', ...sums],
    ['verdictOf', ...debts],
    ['add', ...debts],
    ['balances', ...sums],
  ];
};

export interface Sample {
  /** The index of the call in the list of `rowsFor`. */
  readonly row: number;
  /** The name that replaces `ben` as an account. */
  readonly account?: string;
  readonly amount?: string;
}

const ORDINARY_AMOUNT = 100n;
export const amountOf = ({ amount }: Sample): bigint => BigInt(amount ?? ORDINARY_AMOUNT);
export const rowOf = (sample: Sample): Row => rowsFor(amountOf(sample))[sample.row]!;

const samplesWith = (value: Omit<Sample, 'row'>): readonly Sample[] =>
  rowsFor(ORDINARY_AMOUNT).map((_, row) => ({ row, ...value }));

export const entriesIn = (sample: Sample): readonly Entry[] => {
  const [, ...all] = rowOf(sample);
  const rename = (name: string): string => (name === 'ben' ? (sample.account ?? name) : name);
  const entries = all.map((signed, place) =>
    entryOf(
      signed,
      all.slice(0, place + 1).filter(({ author }) => author === signed.author).length,
    ),
  );
  return entries.map(({ id, author, lines }, place) => ({
    id,
    author: rename(author),
    links: entries.slice(0, place).map((parent) => parent.id),
    lines: lines.map((line) => ({ ...line, account: rename(line.account) })),
  }));
};

/** Calls the function of a sample, and returns the result as text. */
const resultOf = (parts: Parts, sample: Sample, entries = entriesIn(sample)): string => {
  const { balancesOf, objection, create } = parts['ledger'] as unknown as typeof ledger;
  const [name] = rowOf(sample);
  const { account = 'ben' } = sample;
  const has = (balance: unknown): string => `ben has ${amountText(balance)}`;
  const hasIn = (sums: ReadonlyMap<string, bigint>): string => {
    const all = new Map(sums);
    return all.has(account) ? has(all.get(account)) : 'ben has no balance';
  };
  const last = entries.at(-1)!;
  if (name === 'balancesOf') return hasIn(balancesOf(entries));
  if (name === 'objection') return wordOf(objection(last));
  if (name === 'balance') {
    const past = createPastOf(parts)();
    for (const entry of entries) {
      past.balance(entry.links, account);
      past.keep(entry, true);
    }
    return has(past.balance([last.id], account));
  }
  const own = create(() => amountOf(sample), createPast());
  if (name === 'verdictOf') {
    for (const entry of entries.slice(0, -1)) own.add(copyOf(entry));
    return wordOf(own.verdictOf(last));
  }
  const decided = entries.toReversed().flatMap((entry) => [...own.add(entry)]);
  if (name === 'balances') return hasIn(own.balances());
  const decision = decided.find(({ id }) => id === last.id);
  return decision ? wordOf(decision.verdict) : 'no verdict';
};

const REFERENCE: Parts = { ledger: { ...ledger }, past: { createPast } };

export interface Observed {
  /** The result. It is missing if the function also fails with ordinary values, which its own check reports. */
  readonly saw?: string;
  readonly isChanged?: boolean;
}

const observe = (sample: Sample, load: () => Parts): Observed => {
  const ordinary = { row: sample.row };
  const right = resultOf(REFERENCE, ordinary);
  if (!passesQuietly(() => resultOf(load(), ordinary) === right)) return {};
  const entries = entriesIn(sample);
  const saw = resultOf(load(), sample, entries);
  return { saw, isChanged: !isDeepStrictEqual(entries, entriesIn(sample)) };
};

const placeOf = (sample: Sample): Place => {
  const [symbol] = rowOf(sample);
  return { file: symbol === 'balance' ? 'past.ts' : 'ledger.ts', symbol };
};

/** Returns the name to blame in feedback. For `balance` it is the file, because `keep` may be at fault too. */
const subjectOf = (sample: Sample): string => rowOf(sample)[0].replace(/^balance$/, 'past.ts');

const sampleText = (sample: Sample): string => {
  const [name, ...all] = rowOf(sample);
  return [
    ...all.map(signedText),
    ...(name === 'verdictOf' || name === 'add'
      ? [
          `the verdict of the last entry, with the others as parents and a limit of ${amountOf(sample)}`,
        ]
      : []),
    ...(sample.account === undefined ? [] : [`the account of ben is "${sample.account}"`]),
  ].join('; ');
};

const judge = (sample: Sample, { saw }: Observed): Finding | undefined => {
  const expected = resultOf(REFERENCE, sample);
  if (saw === expected) return undefined;
  const said = { input: sampleText(sample), saw: saw ?? '', expected, place: placeOf(sample) };
  if (saw === undefined) {
    return {
      ...judge({ row: sample.row }, { saw: 'another result, or an error' })!,
      diagnosis: 'another-balance',
      headline: `${subjectOf(sample)} is wrong for these entries`,
      because: 'the same entries give the same result on every node',
    };
  }
  return sample.amount === undefined
    ? {
        ...said,
        diagnosis: 'reads-accounts',
        headline: `The result of ${subjectOf(sample)} depends on the name of an account`,
        because:
          'it is right for an account named "ben"; compare whole names, and use them as keys of a Map',
      }
    : {
        ...said,
        diagnosis: 'rounds-large-amounts',
        headline: `${subjectOf(sample)} is right for small amounts, and wrong for large ones`,
        because: 'a number is exact only up to 9007199254740991; a bigint always is',
      };
};

/** Amounts and an account that a peer can send. */
export const REAL_SAMPLES: readonly Sample[] = [
  { amount: String(2n ** 53n) },
  { amount: String(AMOUNT_MAX - 1n) },
  { account: 'did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK' },
].flatMap(samplesWith);

/** A probe with unusual account names. They cost no points, because an account in the node is a DID. */
export const ODD_ACCOUNT: Probe<Sample, Observed> = {
  name: 'odd-account',
  inputs: () =>
    ['constructor', '__proto__', '', 'Ann', 'ann,b|c#1 '].flatMap((account) =>
      samplesWith({ account }),
    ),
  text: (sample) => `${subjectOf(sample)} fails for an account named "${sample.account}"`,
  judge: (sample, seen) => (seen.saw === undefined ? undefined : judge(sample, seen)),
};

/** A probe for code that changes its arguments. That is only bad practice, unless a wrong result fails a check. */
export const CHANGED_ARGUMENT: Probe<Sample, Observed> = {
  name: 'changed-argument',
  inputs: () => samplesWith({}),
  text: (sample) => `${subjectOf(sample)} changes an entry or a list that it gets`,
  judge: (sample, { isChanged }) =>
    isChanged
      ? {
          diagnosis: 'changes-an-argument',
          headline: `${subjectOf(sample)} changes its argument`,
          input: sampleText(sample),
          saw: 'other content after the call, or another order',
          expected: 'the same entries and lists as before the call',
          because: 'a caller may use them again; work on a copy',
          place: placeOf(sample),
        }
      : undefined,
};

/** The checks that judge a function with ordinary values, and those of the functions that it may call. */
const checksOf = (name: Name): readonly string[] => {
  if (name === 'balancesOf') return ['05.1'];
  if (name === 'balance') return ['05.4', '05.1'];
  if (name === 'objection') return ['05.2', '05.3', '05.1'];
  return ['05.6', ...(name === 'verdictOf' ? [] : ['05.7']), ...checksOf('objection')];
};

export const isSample = (input: unknown): input is Sample => Object.hasOwn(input as object, 'row');

/** The same check, with one more probe, and with these samples after its own inputs. */
export const withSamples = (
  own: Check,
  probe: Probe<Sample, Observed>,
  samples: readonly Sample[] = [],
): Check => ({
  ...own,
  inputs: (draw) => [...own.inputs(draw), ...samples],
  probes: [probe, ...(own.probes ?? [])],
  observe: (parts, input, others, load = () => parts) =>
    isSample(input) ? observe(input, load) : own.observe(parts, input, others, load),
  judge: (input, seen) =>
    isSample(input) ? judge(input, seen as Observed) : own.judge(input, seen),
  causes(failed) {
    if (!isSample(failed.input)) return own.causes?.(failed) ?? [];
    const seen = failed.observation as Observed | undefined;
    const checks = seen && seen.saw === undefined ? checksOf(rowOf(failed.input)[0]) : [];
    return checks.map((check) => ({ check }));
  },
  inputText: (input) => (isSample(input) ? sampleText(input) : own.inputText!(input)),
  smaller: (input) => (isSample(input) ? [] : own.smaller!(input)),
});
