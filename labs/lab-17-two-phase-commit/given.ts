/** Given: the accounts and their shards, the bank that they stand for, and the types of your roles and your answers. */
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { Model } from '#reference/sim/linearizability/check.ts';

/** A balance begins at 0, and may go down to minus so many hours. */
export const CREDIT_LIMIT = 10;

/** The accounts that each shard keeps. */
export const ACCOUNTS: { readonly [shard: string]: readonly string[] } = {
  valley: ['ann', 'ben'],
  hill: ['dora', 'eli'],
};

/** The name of the shard that keeps this account. */
export const shardOf = (account: string): string =>
  Object.keys(ACCOUNTS).find((shard) => ACCOUNTS[shard]!.includes(account))!;

/** What a user asks of a coordinator. The two accounts differ, and the amount is a whole number above 0. */
export type Payment = { kind: 'pay'; from: string; to: string; amount: number };

/** The answer to a payment. */
export type Decision = 'commit' | 'abort';

/** What a user asks of the shard that keeps the account. The answer is the balance. */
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

/** What the checks compare your answers with: all accounts are in one place, and one operation runs at a time. */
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

/** 17.6 A payment, with what each disk has of it. A node that is missing has nothing. */
export interface Logged {
  readonly payment: Payment;
  readonly coordinator: string;
  readonly logs: { readonly [node: string]: 'yes' | 'commit' };
}

/** 17.6 What the disks have after a power cut. */
export interface TraceQuestion {
  readonly balances: Readonly<Balances>;
  readonly payments: readonly Logged[];
}

/** 17.6 The four balances after the recovery. */
export type Trace = Balances | ((question: TraceQuestion) => Balances);

/** The faults of 17.7. */
export type Explained = 'sends-first' | 'forgets-ids';

/** The coordinator of the payment in a schedule of 17.7, and the shard that must move more hours than the other. */
export interface Wish {
  readonly coordinator: string;
  readonly shard: string;
}

type Schedules = { readonly [fault in Explained]: readonly string[] };

/** 17.7 At most five steps for each fault. A function is called once for each, and returns its steps, or both by name. */
export type Explain = Schedules | ((fault: Explained, wish: Wish) => readonly string[] | Schedules);
