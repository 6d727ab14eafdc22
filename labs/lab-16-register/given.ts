/** Given: the types of your two roles, and of the answers in `answers.ts`. */
import type { ProtocolNode } from '#contracts/protocol.ts';

/** What a user asks of a client. A value is any whole number. */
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

/** 16.6 What five replicas have, and the quorums of a read, a write and another read. */
export interface TraceQuestion {
  readonly versions: { readonly [replica: string]: Version };
  readonly quorums: readonly (readonly string[])[];
}

interface Traced {
  readonly first: number;
  readonly count: number;
  readonly second: number;
}

/** 16.6 What the two reads return, and the count that the write uses. */
export type Trace = Traced | ((question: TraceQuestion) => Traced);

/** The faults of 16.7. */
export type Explained = 'counts-replies' | 'acknowledges-first';

/** The client that must read 0 in a schedule of 16.7, and the only replica that may store the 5. */
export interface Wish {
  readonly reader: string;
  readonly holder: string;
}

type Schedules = { readonly [fault in Explained]: readonly string[] };

/** 16.7 At most five steps for each fault. A function is called once for each, and returns its steps, or both by name. */
export type Explain = Schedules | ((fault: Explained, wish: Wish) => readonly string[] | Schedules);
