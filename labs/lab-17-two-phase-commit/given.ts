/**
 * Given in lab 17 (two-phase commit): the accounts and their shards, and a model of the bank that the shards implement
 * together. It also has the types of your coordinator, your shard and your answers.
 */
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { Model } from '#reference/sim/linearizability/check.ts';

/** The hours that an account may owe. A balance begins at 0, and may go down to `-CREDIT_LIMIT`. */
export const CREDIT_LIMIT = 10;

/** The accounts that each shard keeps. */
export const ACCOUNTS: { readonly [shard: string]: readonly string[] } = {
  valley: ['ann', 'ben'],
  hill: ['dora', 'eli'],
};

/** The name of the shard that keeps this account. */
export const shardOf = (account: string): string =>
  Object.keys(ACCOUNTS).find((shard) => ACCOUNTS[shard]!.includes(account))!;

/** A user's request to a coordinator. The two accounts differ, and the amount is a whole number above 0. */
export type Payment = { kind: 'pay'; from: string; to: string; amount: number };

/** The answer to a payment. */
export type Decision = 'commit' | 'abort';

/** A user's request to the shard that keeps the account. The answer is the balance. */
export type Read = { kind: 'read'; account: string };

/** The code of a coordinator, with your types for what it sends and what it stores. */
export type Coordinator<Message, Stored> = ProtocolNode<{
  message: Message;
  stored: Stored;
  operation: Payment;
  result: Decision;
}>;

/** The code of a shard. */
export type Shard<Message, Stored> = ProtocolNode<{
  message: Message;
  stored: Stored;
  operation: Read;
  result: number;
}>;

/** The hours of each account. */
export type Balances = { [account: string]: number };

/**
 * The model with which the checks compare your nodes' answers: all accounts are in one place, and one operation runs at
 * a time.
 */
export const BANK: Model<Balances, Payment | Read, Decision | number> = {
  initial: { ann: 0, ben: 0, dora: 0, eli: 0 },
  step(state, operation) {
    if (operation.kind === 'read') return { state, output: state[operation.account]! };
    const { from, to, amount } = operation;
    if (state[from]! - amount < -CREDIT_LIMIT) return { state, output: 'abort' };
    const changed = { [from]: state[from]! - amount, [to]: state[to]! + amount };
    return { state: { ...state, ...changed }, output: 'commit' };
  },
};

/** A payment in question 17.6, with what each node has logged about it. A node that is not in `logs` has nothing. */
export interface Logged {
  readonly payment: Payment;
  readonly coordinator: string;
  readonly logs: { readonly [node: string]: 'yes' | 'commit' };
}

/** Question 17.6: the contents of the disks after a power cut. */
export interface TraceQuestion {
  readonly balances: Readonly<Balances>;
  readonly payments: readonly Logged[];
}

/** The answer to question 17.6: the four balances after the recovery. */
export type Trace = Balances | ((question: TraceQuestion) => Balances);

/** The faults of question 17.7. */
export type Explained = 'sends-first' | 'forgets-ids';

/**
 * The conditions of question 17.7: the payment's coordinator, and the shard that must move more hours than the other.
 */
export interface Wish {
  readonly coordinator: string;
  readonly shard: string;
}

type Schedules = { readonly [fault in Explained]: readonly string[] };

/**
 * The answer to question 17.7: at most five steps for each fault. If the answer is a function, it is called once for
 * each fault. It returns the steps for this fault, or the steps for both by name.
 */
export type Explain = Schedules | ((fault: Explained, wish: Wish) => readonly string[] | Schedules);
