/**
 * The options of `createNode` (`node.ts`). The simulator passes another host, and a learner passes a layer of a lab.
 */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { Host } from '#contracts/host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Network, Node } from '#contracts/node.ts';
import type { Records, Signer } from '#contracts/records.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';
import type { CommandLines } from './command-lines.ts';

export interface NodeOptions {
  readonly host: Host;
  readonly network: Network;
  readonly signer: Signer;
  readonly layers: NodeLayers;
  readonly layerReport?: Node['layerReport'];
  readonly addressBook?: Node['addressBook'];
  readonly settings: NodeSettings;
  /** The commands that refusals and warnings recommend to the operator. */
  readonly commandLines: CommandLines;
  /** Replaces the signature check (see `RecordsOptions`). The simulator uses it to cache the results. */
  readonly verify?: Records['verify'] | undefined;
  /** The state from the last snapshot: topics, subscriptions, and the last records of this node's own chains. */
  readonly coordination?: CoordinationState | undefined;
  /** Stores the next snapshots. By default none are made. */
  readonly snapshots?: SnapshotStore;
  /**
   * The bookkeeping that is kept outside the store. Without it, a node does not detect lost records or a copied data
   * directory.
   */
  readonly notes?: HomeNotes | undefined;
  /**
   * Whether the node asks a peer about each own payment, and stores the confirmation (`delivery/delivery.ts`). The
   * simulator leaves it off, so that its runs count only the messages and commits of the protocol.
   */
  readonly tracksDelivery?: boolean;
  /**
   * The peers whose digests the node waits for before its first record in a ledger (`authoring/own-chain.ts`).
   *
   * - `connected`: those that are connected. This is the default.
   * - `dialled`: also those at given addresses that may still answer.
   * - `none`: the caller has waited already (`daemon/catch-up.ts`).
   */
  readonly awaitedPeers?: 'connected' | 'dialled' | 'none';
  /** The number of records in a page of the resume point (`durable/resume-point.ts`). Tests make it small. */
  readonly pageRecords?: number;
}
