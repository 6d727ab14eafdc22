/**
 * The properties ("laws") of `npm run sim ledgers`. Checks the payments of a run for linearizability, and against the
 * guarantees of the ledger's design.
 */
import { transition, type Balances } from '#reference/layers/raft/accounts.ts';
import {
  checkLinearizability,
  type Linearizability,
  type Model,
} from '../linearizability/check.ts';
import type { Design } from './designs.ts';
import { CHEAT, CREDIT_LIMIT, NAMES, type Payment } from './ledger.ts';
import type { Attempt, Village } from './village.ts';

export const LAWS = {
  quorum: 'a side without a quorum confirms no payment',
  once: 'at most one payment of a double spend counts in the end; except under gossip, at most one is ever confirmed',
  kept: 'a confirmed payment counts on every node in the end, except for one payment of a double spend under gossip',
  sums: 'the balances of a node are the sums of the payments that count there',
  linearizable: 'under Raft, the history is linearizable',
  answered: 'every honest payment is answered',
  converged: 'all nodes end with the same payments and balances',
} as const;
export type Law = keyof typeof LAWS;

export interface Violation {
  readonly law: Law;
  readonly detail: string;
}

/** A payment in words: `ann pays ben 2`. */
export const paymentText = ({ from, to, amount }: Omit<Payment, 'id' | 'node'>): string =>
  `${from} pays ${to} ${amount}`;

/** One copy of the accounts, as in lab 15. The answer to a payment is whether it was confirmed. */
const ONE_COPY: Model<Balances, Payment, boolean> = {
  initial: new Map(),
  step(before, payment) {
    const { balances, result } = transition(before, { type: 'pay', ...payment }, CREDIT_LIMIT);
    return { state: balances, output: result.ok };
  },
};

/** The history has each payment that was submitted, with its first answer. */
export const checkHistory = (attempts: readonly Attempt[]): Linearizability<Payment, boolean> =>
  checkLinearizability(
    ONE_COPY,
    attempts.flatMap((input) => {
      const { from: client, submittedAtMs: invokedAt, answeredAtMs: at, outcome } = input;
      const response = at !== undefined && { response: { output: outcome !== 'refused', at } };
      return invokedAt === undefined ? [] : { client, input, invokedAt, ...response };
    }),
  );

const wasConfirmed = ({ outcome }: Attempt): boolean =>
  outcome === 'confirmed' || outcome === 'taken back';

/** Checks the property `quorum`. Call it at the end of a partition, which began at `cutAtMs`. */
export const checkSides = (design: Design, village: Village, cutAtMs: number): Violation[] => {
  const sides = village.sides();
  const quorum = design.quorum(sides.flat().length);
  return village.attempts.flatMap((attempt): Violation[] => {
    const { length } = sides.find((side) => side.includes(attempt.node))!;
    if (attempt.askedAtMs < cutAtMs || !wasConfirmed(attempt) || length >= quorum) return [];
    const detail = `"${paymentText(attempt)}" was confirmed by a side of ${length}, and a quorum is ${quorum}`;
    return [{ law: 'quorum', detail }];
  });
};

/** Checks the other properties. Call it when all nodes run, and have had time to converge. */
export const checkEnd = (design: Design, village: Village): Violation[] => {
  const { ledger, attempts } = village;
  const nodes = village.sides().flat();
  const found: Violation[] = [];
  /** Keeps only the first violation of each property. */
  const report = (law: Law, detail: string): void => {
    if (!found.some((each) => each.law === law)) found.push({ law, detail });
  };
  const hasConverged = village.hasConverged();
  const halves = attempts.filter(({ from }) => from === CHEAT);

  if (design.isFinal && halves.filter(wasConfirmed).length > 1)
    report('once', 'both halves of the double spend were confirmed');
  for (const node of nodes) {
    const whose = `${NAMES[node]}'s node`;
    const counted = attempts.filter((attempt) => ledger.counts(node, attempt));
    if (halves.filter((half) => counted.includes(half)).length > 1)
      report('once', `both halves of the double spend count on ${whose}`);
    for (const [name, balance] of ledger.balances(node) ?? []) {
      const sum = counted.reduce(
        (hours, { from, to, amount }) =>
          hours + (Number(to === name) - Number(from === name)) * amount,
        0,
      );
      if (balance !== sum)
        report(
          'sums',
          `on ${whose}, ${name} has ${balance} hours, but the payments add up to ${sum}`,
        );
    }
    for (const attempt of attempts.filter(wasConfirmed)) {
      const mayGo =
        !design.isFinal && halves.some((half) => half !== attempt && counted.includes(half));
      if (hasConverged && !counted.includes(attempt) && !(mayGo && attempt.from === CHEAT))
        report('kept', `"${paymentText(attempt)}" was confirmed, and does not count on ${whose}`);
    }
  }
  const history = design.isLinearizable ? checkHistory(attempts) : undefined;
  if (history?.verdict === 'not linearizable')
    report(
      'linearizable',
      `no order of the payments explains the answer to "${paymentText(history.culprit.input)}"`,
    );
  for (const attempt of attempts) {
    if (attempt.from !== CHEAT && attempt.outcome === 'unanswered')
      report('answered', `"${paymentText(attempt)}" has no answer`);
  }
  if (!hasConverged) report('converged', 'the nodes end with different payments or balances');
  return found;
};
