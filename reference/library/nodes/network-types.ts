/** What the methods of links, trust and topics answer. `modules/manual/json.md` explains the fields for rare cases. */
import type { Did } from '#contracts/identifiers.ts';
import type { EntryCount, UnmovedPayment } from './ledger-types.ts';

/** How far this node trusts somebody. */
export interface Trust {
  name: string;
  did: Did;
  /** From 0 to 1. */
  score: number;
  class: 'Isolated' | 'Known' | 'Partner' | 'Federated';
  /** The statement of this node. */
  direct: { by: string; score: number; expiresAt: number | null } | null;
  /** The statements of others. `worth` is their score times the trust in them. */
  vouchers: { by: string; score: number; expiresAt: number | null; worth: number }[];
  /** How that node has behaved on its links. `level` is `good`, `poor` or `ignored`. */
  conduct: { value: number; level: string };
}

/** A peer with an open link. */
export interface Peer {
  name: string;
  did: Did;
  address: string;
  /** What this node is on the link: `dialler` or `listener`. */
  side: string;
  roundTripMs: number | null;
  class: Trust['class'];
  conduct: Trust['conduct'];
}

/** A topic that is open on this node. */
export interface OpenTopic {
  topic: string;
  access: string;
  /** `network` or `local`. */
  scope: string;
  /** Who has opened a private topic. */
  opener?: string;
}

/** A topic with the counts of its records. */
export interface TopicStatus extends OpenTopic {
  /** Null if the topic keeps all records. */
  retention: { recordsMax: number; ageMsMax: number } | null;
  records: number;
  authors: number;
  heads: number;
  /** Records that wait for other records, which are `missing` on this node. */
  waiting: number;
  missing: number;
  /** The authors who have a fork. */
  forked: Did[];
  /** Two nodes with one fingerprint hold the same records. */
  fingerprint: string;
  /** Linked readers whose version is too old for private topics. */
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
  /** Where the node listens, and the `addresses` at which others reach it. */
  address: string | null;
  addresses: string[];
  /** Open links. */
  peers: number;
  records: number;
  /** Own payments that no peer is known to hold. */
  unconfirmed: EntryCount[];
  /** Set until the stewards have admitted this key. */
  newcomer?: { fingerprint: string };
  /** Set if this key has a fork, or is replaced. */
  keyWarning?: string;
  unmoved: UnmovedPayment[];
  /** Whether the node signs, why not, and whether its store has lost records. */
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
  /** The linked peers to which a difference has lasted. `behind` is the side that lacks records: `peer` or `self`. */
  lags: { peer: string; topic: string; behind: string; durationMs: number }[];
  counters: { [event: string]: number };
  layers?: { yours: string[]; reference: string[]; warnings: string[] };
}
