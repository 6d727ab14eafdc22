/**
 * Question 17.6 of lab 17 (two-phase commit): a power cut has stopped three payments at different points, and the
 * learner must tell the balances after the recovery.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import { operationText } from '#labs/harness/protocol-world/operations.ts';
import type { Random } from '#reference/sim/random.ts';
import { ACCOUNTS, shardOf, type Logged, type TraceQuestion } from '../given.ts';
import { COORDINATORS, MEMBERS, SHARDS } from './clusters.ts';
import { changeFor } from './laws.ts';

/**
 * The total change to an account by the payments that its shard has logged as `word`, and their coordinator as
 * committed.
 */
const changeOf = (payments: readonly Logged[], account: string, word: 'yes' | 'commit'): number =>
  payments
    .filter(
      ({ coordinator, logs }) => logs[coordinator] === 'commit' && logs[shardOf(account)] === word,
    )
    .reduce((sum, { payment }) => sum + changeFor(payment, account), 0);

const solve = ({ balances, payments }: TraceQuestion, account: string): number =>
  balances[account]! + changeOf(payments, account, 'yes');

/** Each account is locked by one payment. Two payments are applied on one shard, and the last has both votes. */
const drawTrace = (random: Random): TraceQuestion => {
  const [one, other] = random.shuffle(SHARDS) as [string, string];
  const [a, b] = random.shuffle(ACCOUNTS[one]!) as [string, string];
  const [x, y] = random.shuffle(ACCOUNTS[other]!) as [string, string];
  const [first, second] = random.shuffle(COORDINATORS) as [string, string];
  const amounts = random.shuffle([1, 2, 3, 4]);
  const logged = (accounts: string[], coordinator: string, logs: Logged['logs']): Logged => {
    const [from, to] = random.shuffle(accounts) as [string, string];
    return { payment: { kind: 'pay', from, to, amount: amounts.pop()! }, coordinator, logs };
  };
  const payments = random.shuffle([
    logged([b, x], first, { [first]: 'commit', [one]: 'commit', [other]: 'yes' }),
    logged([a, y], second, { [second]: 'commit', [one]: 'yes', [other]: 'commit' }),
    logged([b, y], first, { [one]: 'yes', [other]: 'yes' }),
  ]);
  // Before these payments, the balances add up to 0, and are high enough to cover all three.
  const [p, q] = [random.integer(3) + 1, random.integer(3) + 1];
  const balances = Object.entries({ [a]: p, [b]: -q, [x]: q, [y]: -p }).map(
    ([account, before]) => [account, before + changeOf(payments, account, 'commit')] as const,
  );
  return { balances: Object.fromEntries(balances), payments };
};

const balancesText = ({ balances }: TraceQuestion): string =>
  MEMBERS.map((account) => `${account} ${balances[account]}`).join(', ');

const loggedText = ({ payment, coordinator, logs }: Logged): string => {
  const disks = [coordinator, ...SHARDS].map(
    (node) => `${node} has ${logs[node] ?? 'no decision'}`,
  );
  return `${operationText(payment)}: ${disks.join(', ')}`;
};

export const traceCheck: Check = comparing<TraceQuestion>({
  id: '17.6',
  verb: 'trace',
  law: 'You can say what a recovery makes of unfinished payments',
  points: 5,
  symbol: 'trace',
  form: Object.fromEntries(MEMBERS.map((account) => [account, 'number'])),
  draw: ({ own }) => [drawTrace(own)],
  argumentsOf: (question) => [question],
  inputText: (question) => question.payments.map(loggedText).join('; '),
  partsOf: (question, answer) =>
    MEMBERS.map((account): Part => ({
      isRight: answer[account] === solve(question, account),
      diagnosis: 'trace-wrong',
      headline: `Your balance for ${account} is wrong`,
      saw: `${account}: ${printed(answer[account])}`,
      expected: 'the balance after the recovery',
      because: "only the coordinator's log decides, and each shard applies a payment once",
    })),
  question: (question) => ({
    lines: [
      `A power cut has stopped all nodes. The shards have these balances on their disks: ${balancesText(question)}. Three payments are unfinished:`,
      ...question.payments.map((each) => `  ${loggedText(each)}`),
      'A shard that has commit has applied that payment to the balances above, and one that has yes has not. The coordinators presume abort. All nodes restart, and nothing else fails. What are the four balances in the end?',
    ],
  }),
  proves: 'a recovery of three payments, drawn for you',
});
