/**
 * Collects the reference implementations of the layers that a node is built from, and reports which of them a learner
 * has replaced with their own code.
 */
import type { LayerReport, NodeLayers } from '#contracts/layers.ts';
import { create as content } from './content/content.ts';
import { create as council } from './council/council.ts';
import { create as discovery } from './discovery/discovery.ts';
import { create as frames } from './frames/frames.ts';
import { create as gossip } from './gossip/gossip.ts';
import { create as ledger } from './ledger/ledger.ts';
import { create as mailbox } from './mailbox/mailbox.ts';
import { create as quarantine } from './quarantine/quarantine.ts';
import { create as reconciliation } from './reconciliation/reconciliation.ts';
import { create as records } from './records/records.ts';
import { create as snapshot } from './snapshot/snapshot.ts';
import { create as swarm } from './swarm/swarm.ts';
import { create as trust } from './trust/trust.ts';

/** The reference implementation of every layer of a node. A node uses these unless it is given others. */
export const referenceLayers: NodeLayers = {
  content,
  frames,
  mailbox,
  trust,
  ledger,
  records,
  gossip,
  reconciliation,
  quarantine,
  snapshot,
  discovery,
  swarm,
  council,
};

/** Reports which layers of a node a learner wrote (`yours`), and which come from the reference. */
export const reportOn = (
  yours: readonly string[],
  warnings: readonly string[] = [],
): LayerReport => {
  const all = Object.keys(referenceLayers);
  return {
    yours: all.filter((name) => yours.includes(name)),
    reference: all.filter((name) => !yours.includes(name)),
    warnings,
  };
};
