/**
 * The types of the answers of the `network`, `trust` and `gossip` methods of `murmuration-kit/node`.
 * `modules/manual/json.md` explains the fields for rare cases.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { EntryCount, UnmovedPayment } from './ledger-types.ts';

/** How far this node trusts somebody. */
export interface Trust {
  name: string;
  did: Did;
  /** The trust score, from 0 to 1. */
  score: number;
  class: 'Isolated' | 'Known' | 'Partner' | 'Federated';
  /** This node's own statement of trust in the person, or null. */
  direct: { by: string; score: number; expiresAt: number | null } | null;
  /** The statements of others. `worth` is the score of a statement times this node's trust in its author. */
  vouchers: { by: string; score: number; expiresAt: number | null; worth: number }[];
  /** How that person's node has behaved on its links. `level` is `good`, `poor` or `ignored`. */
  conduct: { value: number; level: string };
}

/** A peer with an open link. */
export interface Peer {
  name: string;
  did: Did;
  address: string;
  /** The role of this node on the link: `dialler` or `listener`. */
  side: string;
  roundTripMs: number | null;
  class: Trust['class'];
  conduct: Trust['conduct'];
}

/** A topic that is open on this node. */
export interface OpenTopic {
  topic: string;
  /** Who reads it: `members`, `public`, `this node`, a list of names, or a text such as `trusted as Partner`. */
  access: string;
  /** Either `network`, or `local` if the topic is for this node only. */
  scope: string;
  /** The person who opened the topic, if it is private. */
  opener?: string;
}

/** A topic with the counts of its records. */
export interface TopicStatus extends OpenTopic {
  /** How many records the topic keeps, and for how long. Null if it keeps all records. */
  retention: { recordsMax: number; ageMsMax: number } | null;
  records: number;
  authors: number;
  heads: number;
  /** The number of records that wait for ancestors. `missing` counts the ancestors that this node lacks. */
  waiting: number;
  missing: number;
  /** The authors who have a fork. */
  forked: Did[];
  /** One hash of all records of the topic. Two nodes with the same fingerprint store the same records. */
  fingerprint: string;
  /** A private topic has this list. It is empty, because every supported version can read private topics. */
  outdated?: string[];
}

/** A node of another network or transport. */
export interface ForeignNode {
  peer: string;
  address: string;
  network: string | null;
  /** Whether it has proven its key. */
  proven: boolean;
}

/** The answer of `network.status`. */
export interface NetworkStatus {
  did: Did;
  name: string;
  network: { name: string; id: string };
  running: boolean;
  /** The address on which the node listens. `addresses` are those at which others reach it. */
  address: string | null;
  addresses: string[];
  /** The number of open links. */
  peers: number;
  records: number;
  /** The number of this node's payments that no peer is known to store, for each currency. */
  unconfirmed: EntryCount[];
  /** The fingerprint of this node's key. The field is present until the stewards have admitted the key. */
  newcomer?: { fingerprint: string };
  /** A warning if this node's key has a fork, or is replaced. */
  keyWarning?: string;
  unmoved: UnmovedPayment[];
  /**
   * Whether the node signs records. If it does not, `objection` has the reason. `loss` reports records that its store
   * has lost.
   */
  home: {
    signs: boolean;
    objection: { status: string; reason: string } | null;
    loss: { records: number; reason: string } | null;
    checking?: true;
    councilWait?: { stewards: Did[]; answersMissing: number; reason: string };
  };
  /** How far the clock of this computer is ahead of those of some peers. */
  clock: { aheadMs: number | null; peers: string[]; sure: boolean } | null;
  /** Each address that the node dials, with its peer or the reason why there is no link. */
  dials: {
    address: string;
    peer: string | null;
    reason: string | null;
    foreign: ForeignNode | null;
  }[];
  search: { places: string[]; reason: string | null } | null;
  foreign: ForeignNode[];
  cut: string[];
  /**
   * The linked peers whose records have differed from this node's for some time. `behind` is the side that lacks
   * records: `peer` or `self`.
   */
  lags: { peer: string; topic: string; behind: string; durationMs: number }[];
  counters: { [event: string]: number };
  layers?: { yours: string[]; reference: string[]; warnings: string[] };
}
