/**
 * The settings of a node. Times are in milliseconds. `config.ts` has the allowed range and the reason for each setting,
 * and `modules/manual/settings-and-limits.md` lists them.
 */
import type { GossipSettings } from './gossip.ts';

/** The settings for each connection. */
export interface SessionSettings {
  /** An unanswered Hello is sent again after this time. Default: 1 000. */
  readonly helloRetryMs: number;
  /** If the handshake is not complete after this time, the connection is closed. Default: 5 000. */
  readonly helloTimeoutMs: number;
  /** The interval between Pings to a peer that sends nothing. Default: 2 000. */
  readonly pingIntervalMs: number;
  /** If a peer sends no byte for this many intervals, it counts as dead. Default: 3. */
  readonly pingMissesMax: number;
  /** If a frame is not complete after this time, the connection is closed. Default: 30 000. */
  readonly frameTimeoutMs: number;
  /** Maximum size of the frames that wait to be sent, in bytes. Further frames are dropped. Default: 4 194 304. */
  readonly queuedBytesMax: number;
}

/** The settings for dialling peers. */
export interface PeeringSettings {
  /** The pause after the first failed dial. It doubles with each failure, up to `redialMsMax`. Default: 250. */
  readonly redialMsMin: number;
  /** The longest pause between two dials. Default: 5 000. */
  readonly redialMsMax: number;
  /** Maximum number of connections at one time. Default: 128. */
  readonly linksMax: number;
}

/** The settings for the node of a steward, a member who votes on the network's decisions. */
export interface CouncilSettings {
  /** With 1, the node votes automatically for checkpoints that it has verified. With 0, people vote. Default: 1. */
  readonly councilVotes: number;
  /**
   * The length of a turn. The stewards' nodes take turns to propose what results from a notice, so that usually only
   * one of them does. Default: 500.
   */
  readonly councilTurnMs: number;
}

/** All settings of a node, grouped by the part that uses them. */
export interface NodeSettings {
  readonly council: CouncilSettings;
  readonly gossip: GossipSettings;
  readonly session: SessionSettings;
  readonly peering: PeeringSettings;
}
