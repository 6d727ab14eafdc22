/** The members, the network conditions and the interface that the three ledgers of `npm run sim ledgers` share. */
import type { Balances } from '#reference/layers/raft/accounts.ts';
import type { Conditions } from '../network/conditions.ts';
import type { Scheduler } from '../scheduler.ts';

/** Each of these members runs one node. A node's number is the index of its owner. */
export const NAMES = ['ann', 'ben', 'cleo', 'dora', 'eli', 'finn', 'gita', 'hugo', 'ida'];
/** The member who spends twice. She has no node, so all nodes are correct. */
export const CHEAT = 'mallory';
/** The hours that each member may owe. */
export const CREDIT_LIMIT = 10;

export interface Setup {
  readonly seed: string;
  readonly nodes: number;
  /** The share of messages that are lost. */
  readonly loss: number;
}

/** The network of each ledger. */
export const conditionsOf = ({ loss }: Setup): Partial<Conditions> => ({
  delayMsMin: 20,
  delayMsMax: 40,
  dropRate: loss,
});

/** The numbers of all nodes. */
export const nodesOf = ({ nodes }: Pick<Setup, 'nodes'>): readonly number[] =>
  Array.from({ length: nodes }, (_, node) => node);

export interface Payment {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  /** The amount in whole hours. */
  readonly amount: number;
  /** The node at which it is submitted: the payer's own, or for the cheat that of the payee. */
  readonly node: number;
}

/** The callback that a ledger calls once for a payment. False means that the payment is refused. */
export type Answer = (isConfirmed: boolean) => void;

/** All nodes of one design, in virtual time. */
export interface Ledger {
  readonly scheduler: Scheduler;
  /** The node must be running. A payer has at most one unanswered payment at a node. It survives a restart. */
  submit(payment: Payment, answer: Answer): void;
  /** Replaces the partition. No message passes between two of these sides. */
  partition(sides: readonly (readonly number[])[]): void;
  /** Crashes a node, which keeps only what it has stored. */
  stop(node: number): void;
  restart(node: number): Promise<void> | void;
  /** The balances in hours. Undefined while the node is stopped, or has not rebuilt them after a restart. */
  balances(node: number): Balances | undefined;
  /** Whether the payment is part of this node's balances. Undefined if the node has no verdict on it. */
  counts(node: number, payment: Payment): boolean | undefined;
  /** How many messages the nodes have sent to each other, lost ones included. */
  messages(): number;
  /** The running nodes that take themselves for the leader. */
  leaders?(): readonly number[];
  /** How many votes for the payment its node has collected. */
  votes?(payment: Payment): number;
}
