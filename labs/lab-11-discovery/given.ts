/** Given in lab 11 (discovery): the types, the size of a table, and one helper. The lab page explains them. */
import { CANDIDATES_MAX } from '#contracts/discovery.ts';

/** The host in an address: `10.0.0.7` in `10.0.0.7:7001`. */
export { hostOf } from '#reference/layers/discovery/dialable.ts';

/** The maximum number of peers in a table. */
export const PEERS_MAX = CANDIDATES_MAX;

/** An advertised address: an unverified claim that this peer can be reached there. */
export interface Claim {
  /** The peer. In a node it is a long key. In the checks it is a name such as `ann`. */
  readonly did: string;
  /** IPv4 host and port, such as `10.0.0.7:7001`. */
  readonly address: string;
  /** The address expires at this moment. */
  readonly untilMs: number;
}

export type Table = readonly Claim[];

/** An announcement: the information in a packet about one peer. */
export interface Sighting {
  readonly did: string;
  /** The address that the peer advertises, or that it leaves. The host is always the one that has sent the packet. */
  readonly address: string;
  /** How long the address is valid, in whole seconds. 0 is a goodbye. */
  readonly ttlSeconds: number;
}

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** One packet of question 11.9. */
export interface Packet extends Sighting {
  /** The second at which the packet arrives. */
  readonly second: number;
}

/** The answer to question 11.9: the second at which each peer leaves the table. */
export type Trace = Answer<readonly Packet[], { readonly [name: string]: number }>;

/** The answer to question 11.10: the seconds at which you send a spoofed announcement. */
export type Explain = Answer<
  { readonly firstSecond: number; readonly everySeconds: number },
  readonly number[]
>;
