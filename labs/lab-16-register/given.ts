/** Given in lab 16 (register): the types of your replica and your client, and of the answers in `answers.ts`. */
import type { ProtocolNode } from '#contracts/protocol.ts';

/** A user's request to a client. A value is any whole number. */
export type Operation = { kind: 'read' } | { kind: 'write'; value: number };

/** The answer to a read is the value, and the answer to a write is `ok`. */
export type Result = number | 'ok';

/** The code of a replica, with your types for what it sends and what it stores. */
export type Replica<Message, Stored> = ProtocolNode<{ message: Message; stored: Stored }>;

/** The code of a client. It gets its next request only after it has answered, or after a crash. */
export type Client<Message, Stored> = ProtocolNode<{
  message: Message;
  stored: Stored;
  operation: Operation;
  result: Result;
}>;

/** A value with its timestamp, which is a count and the name of its writer. */
export interface Version {
  readonly value: number;
  readonly count: number;
  readonly writer: string;
}

/** Question 16.6: the versions on five replicas, and the quorums of a read, a write and another read. */
export interface TraceQuestion {
  readonly versions: { readonly [replica: string]: Version };
  readonly quorums: readonly (readonly string[])[];
}

interface Traced {
  readonly first: number;
  readonly count: number;
  readonly second: number;
}

/** The answer to question 16.6: the values that the two reads return, and the count that the write uses. */
export type Trace = Traced | ((question: TraceQuestion) => Traced);

/** The faults of question 16.7. */
export type Explained = 'counts-replies' | 'acknowledges-first';

/** The conditions of question 16.7: the client that must read 0, and the only replica that may store the written 5. */
export interface Wish {
  readonly reader: string;
  readonly holder: string;
}

type Schedules = { readonly [fault in Explained]: readonly string[] };

/**
 * The answer to question 16.7: at most five steps for each fault. If the answer is a function, it is called once for
 * each fault. It returns the steps for this fault, or the steps for both by name.
 */
export type Explain = Schedules | ((fault: Explained, wish: Wish) => readonly string[] | Schedules);
