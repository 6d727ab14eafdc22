/** The layers of simulated nodes: one of the learner's, among others of the reference. */
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { searching } from './searching.ts';

/**
 * `own`: the learner's layers, and the reference fills the rest. `others`: the reference, with rules that a network
 * must share.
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
