/** Given in lab 18 (CRDTs): the types of your counter's and your set's replicas, and of the answers in `answers.ts`. */
import type { ProtocolNode } from '#contracts/protocol.ts';

/** A user's request to a counter. An amount is a whole number of either sign. */
export type CounterOperation = { kind: 'read' } | { kind: 'add'; amount: number };

/** The code of a counter's replica, with your types for what it sends and what it stores. */
export type CounterReplica<Message, Stored> = ProtocolNode<{
  message: Message;
  stored: Stored;
  operation: CounterOperation;
  result: number | 'ok';
}>;

/** A user's request to a set. An item is a word. */
export type SetOperation = { kind: 'read' } | { kind: 'add' | 'remove'; item: string };

/** The code of a set's replica. It answers a read with a list of the items, in any order. */
export type SetReplica<Message, Stored> = ProtocolNode<{
  message: Message;
  stored: Stored;
  operation: SetOperation;
  result: readonly string[] | 'ok';
}>;

/** A number for each replica. A missing replica has 0. */
export type Vector = { readonly [replica: string]: number };

/** A PN-counter in question 18.5: how much each replica has added, and how much it has subtracted. */
export interface CounterState {
  readonly plus: Vector;
  readonly minus: Vector;
}

/**
 * A set without tombstones in question 18.5. `live` has the item of each live tag, such as `ann.2`. `seen` has the
 * number of adds that this state has seen from each replica.
 */
export interface SetState {
  readonly live: { readonly [tag: string]: string };
  readonly seen: Vector;
}

/** Question 18.5: the states of ann and of ben. */
export interface TraceQuestion {
  readonly counters: readonly [CounterState, CounterState];
  readonly sets: readonly [SetState, SetState];
}

interface Traced {
  readonly count: number;
  readonly items: readonly string[];
}

/** The answer to question 18.5: the value of the counter and the items of the set after the merge. */
export type Trace = Traced | ((question: TraceQuestion) => Traced);

/** The faults of question 18.6. */
export type Explained = 'applies-twice' | 'order-per-sender';

/** The conditions of question 18.6: the replica that adds milk, and the only one that may have it in the end. */
export interface Wish {
  readonly adder: string;
  readonly keeper: string;
}

type Schedules = { readonly [fault in Explained]: readonly string[] };

/**
 * The answer to question 18.6: at most five steps for each fault. If the answer is a function, it is called once for
 * each fault. It returns the steps for this fault, or the steps for both by name.
 */
export type Explain = Schedules | ((fault: Explained, wish: Wish) => readonly string[] | Schedules);
