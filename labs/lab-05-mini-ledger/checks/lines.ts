/**
 * Checks 05.2 and 05.3 of lab 05 (mini-ledger): `objection` must refuse an entry whose debits and credits differ, or in
 * which somebody other than the author loses hours.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { LINES_MAX } from '#contracts/records.ts';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';
import { hoursText, NAMES } from './history.ts';
import { ledgerOf, sumsIn } from './misreading.ts';
import {
  accountsOf,
  changeOf,
  drawSigned,
  entryOf,
  sideOf,
  signedText,
  by,
  type Signed,
} from './signed.ts';

interface Observed {
  /** What `objection` returns, as it is written in code. */
  readonly answer: string;
  /** The check whose mistake explains this answer, if the answer is wrong. */
  readonly cause?: string;
}

const shown = (answer: unknown): string =>
  typeof answer === 'string' ? `'${answer}'` : literalOf(answer);

const NONE = shown(undefined);
const UNBALANCED = shown('unbalanced');

const answerTo = (parts: Parts, signed: Signed): string =>
  shown(ledgerOf(parts).objection(entryOf(signed)));

/** Whether `balancesOf` is wrong about an account with several lines, and the answer is right for those sums. */
const followsWrongSums = (parts: Parts, signed: Signed, answer: string): boolean => {
  const accounts = accountsOf(signed);
  if (new Set(accounts).size === accounts.length) return false;
  const sums = new Map(ledgerOf(parts).balancesOf([entryOf(signed)]));
  if (accounts.every((name) => (sums.get(name) ?? 0n) === changeOf(signed, name))) return false;
  if (answer === UNBALANCED) return [...sums.values()].reduce((all, sum) => all + sum) !== 0n;
  return [...sums].some(([name, sum]) => sum < 0n && name !== signed.author) === (answer !== NONE);
};

/** The fields that both checks share. */
const OBJECTING: Pick<Check<Signed, Observed>, 'place' | 'uses' | 'observe' | 'causes'> = {
  place: { file: 'ledger.ts', symbol: 'objection' },
  uses: [sumsIn('ledger', 'objection')],
  observe(parts, signed) {
    const answer = answerTo(parts, signed);
    if (passesQuietly(() => followsWrongSums(parts, signed, answer)))
      return { answer, cause: '05.1' };
    // An entry with both faults is tried again, signed by the account that loses hours. It then has only the fault that
    // 05.2 tests.
    const author = changeOf(signed) !== 0n && victimOf(signed);
    const missesSides =
      author && passesQuietly(() => answerTo(parts, { ...signed, author }) === NONE);
    return missesSides ? { answer, cause: '05.2' } : { answer };
  },
  causes: ({ observation }) => (observation?.cause ? [{ check: observation.cause }] : []),
};

// --- 05.2 ---------------------------------------------------------------------------------------------

const judgeBalance = (signed: Signed, { answer }: Observed): Finding | undefined => {
  const sum = changeOf(signed);
  const right = sum === 0n ? NONE : UNBALANCED;
  if (answer === right) return undefined;
  const [debits, credits] = [sideOf(signed, 'debit'), sideOf(signed, 'credit')];
  const size = hoursText(sum < 0n ? -sum : sum);
  const said = {
    input: signedText(signed),
    saw: answer,
    expected: right,
    because: `the debits are ${debits} together, the credits ${credits}`,
  };
  if (right === NONE) {
    return {
      ...said,
      diagnosis: 'objects-to-equal-sides',
      headline: `objection returns ${answer} although debits and credits are equal`,
    };
  }
  return {
    ...said,
    diagnosis: 'sides-differ',
    headline:
      answer !== NONE
        ? `objection returns ${answer} although debits and credits differ`
        : sum > 0n
          ? `An entry makes ${size} out of nothing, and is not refused`
          : `An entry lets ${size} disappear, and is not refused`,
  };
};

/** The author pays two others, in one or two lines. If the sides differ, they do so by 1. */
const drawPayment = (random: Random, isEqual: boolean): Signed => {
  const author = random.pick(NAMES);
  const others = NAMES.filter((name) => name !== author);
  const credits = [3 + random.integer(8), 1 + random.integer(8)].slice(random.integer(2));
  const total = credits.reduce((sum, amount) => sum + amount, 0);
  // The debits are at least 2, because each of the two debit lines needs an amount.
  const given = isEqual ? Math.max(2, total) : total + (total < 3 ? 1 : random.pick([-1, 1]));
  const first = 1 + random.integer(given - 1);
  const lines = [
    ...credits.map((amount) => `credit ${author} ${amount}`),
    `debit ${random.pick(others)} ${first}`,
    `debit ${random.pick(others)} ${given - first}`,
  ];
  return { author, lines: random.shuffle(lines) };
};

const EQUAL: readonly Signed[] = [
  by('ann', 'debit ben 6', 'credit ann 5'),
  by('ann', 'debit ben 5', 'credit ann 6'),
  by('ann', 'debit ben 5', 'credit ann 5'),
  by('ann', 'debit ben 2', 'debit cleo 3', 'credit ann 5'),
];

/** Entries with only one side, with repeated lines, and with many lines. */
const AWKWARD_SIDES: readonly Signed[] = [
  by('ann', 'credit ann 2', 'credit ann 3'),
  by('ann', 'debit ann 5', 'debit ben 5'),
  by('ann', 'debit ben 2', 'debit ben 2', 'credit ann 4'),
  by('ann', 'debit ben 2', 'debit ben 2', 'credit ann 2'),
  by('ann', ...Array<string>(11).fill('debit ben 1'), 'credit ann 11'),
  by('ann', 'debit ann 5', 'credit ann 4'),
  by('ann', 'debit ben 5', 'credit ann 5', 'credit ann 5'),
];

export const balanceCheck: Check = check({
  id: '05.2',
  law: 'The debits and the credits of an entry are equal',
  points: 6,
  ...OBJECTING,
  inputs: ({ random }) => [
    ...EQUAL,
    ...Array.from({ length: 12 }, (_, index) => drawPayment(random, index % 2 === 0)),
    ...AWKWARD_SIDES,
  ],
  judge: judgeBalance,
  // These inputs cost no points, because the node refuses an entry with one line before it calls this lab's code.
  probes: [
    {
      name: 'single-line',
      inputs: () => [by('ann', 'credit ann 5'), by('ann', 'debit ben 5')],
      text: ({ lines }) => `objection fails for the single line "${lines[0]}"`,
    },
  ],
  inputText: signedText,
  proves: (count) => `${count} entries of 2 to 12 lines, about half of them unbalanced`,
});

// --- 05.3 ---------------------------------------------------------------------------------------------

const victimOf = (signed: Signed): string | undefined =>
  accountsOf(signed).find((account) => account !== signed.author && changeOf(signed, account) < 0n);

const judgeTheft = (signed: Signed, { answer }: Observed): Finding | undefined => {
  const { author } = signed;
  const victim = victimOf(signed);
  if (changeOf(signed) !== 0n) {
    if (answer === UNBALANCED) return undefined;
    return {
      diagnosis: 'second-fault-first',
      headline: 'If both reasons apply, objection must return unbalanced',
      input: signedText(signed),
      saw: answer,
      expected: UNBALANCED,
      because: 'the order of the verdicts is the same on all nodes, and unbalanced comes first',
    };
  }
  const right = victim === undefined ? NONE : shown('unauthorised');
  if (answer === right) return undefined;
  const said = { input: signedText(signed), saw: answer, expected: right };
  if (victim !== undefined) {
    const loss = hoursText(-changeOf(signed, victim));
    return {
      ...said,
      diagnosis: 'theft-accepted',
      headline:
        answer === NONE
          ? `${victim} loses ${loss} without having signed, and the entry is not refused`
          : `objection returns ${answer} for an entry that takes ${loss} from ${victim}`,
      because: `${author} has signed, and ${victim} has not`,
    };
  }
  const named = accountsOf(signed).find(
    (account) => account !== author && sideOf(signed, 'credit', account) > 0n,
  );
  return {
    ...said,
    diagnosis: 'objects-to-a-fair-entry',
    headline: 'objection refuses an entry that takes hours from nobody else',
    because:
      named === undefined
        ? `${author} has signed, and nobody else loses anything`
        : `${named} has ${sideOf(signed, 'debit', named)} on the debit side and ${sideOf(signed, 'credit', named)} on the credit side, and only the difference counts`,
  };
};

const THEFTS: readonly Signed[] = [
  by('ann', 'debit ben 5', 'credit ann 5'),
  by('ann', 'debit ann 5', 'credit ben 5'),
  // The hours go to a third account, and not to the author.
  by('ann', 'debit cleo 5', 'credit ben 5'),
  // ben passes on 3 of his 5 hours.
  by('ann', 'debit ben 5', 'credit ben 3', 'credit ann 2'),
  by('ann', 'debit ben 3', 'credit ben 5', 'debit cleo 2'),
  // The author loses, and so does ben.
  by('ann', 'debit cleo 5', 'credit ann 3', 'credit ben 2'),
  by('ann', 'debit ben 5', 'credit ben 5'),
  by('ann', 'debit ann 5', 'credit ann 5'),
];

/** An entry with both faults: ben loses 4 hours, and ann gets 5. */
const BOTH: Signed = by('ann', 'debit ann 5', 'credit ben 4');

/** Entries in which the account that loses has several lines, or is one of many accounts. */
const AWKWARD_THEFTS: readonly Signed[] = [
  by('ann', 'credit ben 3', 'debit ben 5', 'credit ann 2'),
  by('ann', 'debit ben 5', 'credit ben 3', 'credit ben 3', 'debit cleo 1'),
  by('ann', 'debit ben 3', 'credit ben 5', 'debit ben 3', 'credit ann 1'),
  by('ann', 'credit ann 5', 'debit ben 3', 'debit cleo 3', 'credit dora 1'),
  by('ann', 'debit ann 4', 'credit ben 5'),
  by('ann', 'debit cleo 2', 'credit ben 1', 'credit dora 1'),
  by('ann', 'credit ben 1', 'credit ann 4', 'debit cleo 5'),
  by('ann', 'debit ben 5', 'credit ben 2', 'credit cleo 3'),
  by(
    'ann',
    ...Array<string>(LINES_MAX - 2).fill('debit ann 1'),
    `credit ann ${LINES_MAX - 3}`,
    'credit ben 1',
  ),
];

export const theftCheck: Check = check({
  id: '05.3',
  law: 'Only the author can lose by an entry',
  points: 10,
  ...OBJECTING,
  inputs: ({ random }) => [
    ...THEFTS,
    BOTH,
    ...Array.from({ length: 16 }, () => drawSigned(random)),
    ...AWKWARD_THEFTS,
  ],
  judge: judgeTheft,
  describe: (signed, { answer }) => [
    { text: `${signedText(signed)} -> objection returns ${answer}` },
  ],
  inputText: signedText,
  proves: (count) => `${count} entries, some of them thefts`,
});
