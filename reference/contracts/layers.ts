/**
 * The factories of the layers of a node, in the order in which the course teaches them.
 *
 * No layer imports another. Each factory gets the layers that it needs as arguments (see `node/stack.ts`). So you can
 * replace one factory, and the node runs with your layer. `npm run lab 07 graft` does that.
 */
import type { CreateContent } from './content.ts';
import type { CreateCouncilLayer } from './council.ts';
import type { CreateDiscovery } from './discovery.ts';
import type { CreateFrames } from './frames.ts';
import type { CreateGossip } from './gossip.ts';
import type { CreateHierarchy } from './hierarchy.ts';
import type { CreateLedger } from './ledger.ts';
import type { CreateMailbox } from './mailbox.ts';
import type { CreateQuarantine } from './quarantine.ts';
import type { CreateReconciliation } from './reconciliation.ts';
import type { CreateRecords } from './records.ts';
import type { CreateSnapshot } from './snapshot.ts';
import type { CreateSwarm } from './swarm.ts';
import type { CreateTrust } from './trust.ts';

/** Every layer of the course, in teaching order. */
export interface Layers {
  readonly content: CreateContent; // lab 01
  readonly frames: CreateFrames; // lab 02
  readonly mailbox: CreateMailbox; // lab 03
  readonly trust: CreateTrust; // lab 04
  readonly ledger: CreateLedger; // lab 05
  readonly records: CreateRecords; // lab 06
  readonly gossip: CreateGossip; // lab 07
  readonly reconciliation: CreateReconciliation; // lab 08
  readonly quarantine: CreateQuarantine; // lab 09
  readonly snapshot: CreateSnapshot; // lab 10
  readonly discovery: CreateDiscovery; // lab 11
  readonly swarm: CreateSwarm; // lab 12
  readonly hierarchy: CreateHierarchy; // lab 13
}

/** The name of a layer, as `npm run lab` uses it. */
export type LayerName = keyof Layers;

/**
 * The layers of a node: all layers of the course except hierarchy, and the council (decisions by vote), which has no
 * lab.
 */
export type NodeLayers = Pick<
  Layers,
  | 'content'
  | 'frames'
  | 'mailbox'
  | 'trust'
  | 'ledger'
  | 'records'
  | 'gossip'
  | 'reconciliation'
  | 'quarantine'
  | 'snapshot'
  | 'discovery'
  | 'swarm'
> & { readonly council: CreateCouncilLayer };

/** Which layers of a node a learner wrote. Both lists are in the order of the course. */
export type LayerReport = {
  readonly yours: readonly string[];
  readonly reference: readonly string[];
  /** Warnings for people about where the learner's layers have differed from the reference since the start. */
  readonly warnings: readonly string[];
};
