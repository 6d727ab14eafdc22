/**
 * Chooses the layers of the simulated nodes in an integration test: one node runs the learner's layers, and the others
 * run the reference's.
 */
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { searching } from './searching.ts';

/**
 * `own` has the learner's layers, and the reference's for the rest. `others` has the reference's layers, except for the
 * learner's rule for forks, which all nodes of a network must share.
 */
export const nodesWith = (
  layers: Partial<NodeLayers>,
): { readonly own: NodeLayers; readonly others: NodeLayers } => {
  const { gossip, ledger, quarantine } = layers;
  return {
    own: { ...referenceLayers, ...layers, ...(gossip && { gossip: searching(gossip) }) },
    // Nodes with different rules for forks would show different balances.
    others: { ...referenceLayers, ...(ledger && quarantine && { ledger, quarantine }) },
  };
};
