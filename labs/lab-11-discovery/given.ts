/** Given: the types of lab 11, the size of a table, and one helper. The lab page explains them. */
import { CANDIDATES_MAX } from '#contracts/discovery.ts';

/** The host in an address: `10.0.0.7` in `10.0.0.7:7001`. */
export { hostOf } from '#reference/layers/discovery/dialable.ts';

/** A table has room for so many peers. */
export const PEERS_MAX = CANDIDATES_MAX;

/** An advertised address: somebody says that this peer can be reached there. */
export interface Claim {
  /** The peer. In a node it is a long key. In the checks it is a name such as `ann`. */
  readonly did: string;
  /** IPv4 host and port, such as `10.0.0.7:7001`. */
  readonly address: string;
  /** The address expires at this moment. */
  readonly untilMs: number;
}

export type Table = readonly Claim[];

/** An announcement: what a packet says of one peer. */
export interface Sighting {
  readonly did: string;
  /** Where the peer is, or which address it leaves. The host is always the one that has sent the packet. */
  readonly address: string;
  /** How long the address lasts, in whole seconds. 0 is a goodbye. */
  readonly ttlSeconds: number;
}

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** One packet of question 11.9. */
export interface Packet extends Sighting {
  /** When it comes. */
  readonly second: number;
}

/** 11.9 The second at which each peer leaves the table. */
export type Trace = Answer<readonly Packet[], { readonly [name: string]: number }>;

/** 11.10 The seconds at which you send a spoofed announcement. */
export type Explain = Answer<
  { readonly firstSecond: number; readonly everySeconds: number },
  readonly number[]
>;
