/**
 * Packing: a layer returns what it has computed from some records as a JSON value, and loads that value after a
 * restart.
 *
 * So a node with many records starts without reading them all. Packing is optional. If the ledger or the gossip layer
 * of a node lacks it, the node passes every record to both layers again.
 */
import type { Json, RecordId } from './identifiers.ts';

/** Saves and restores the state that a layer has computed from its records. */
export interface Packing {
  /**
   * Returns the layer's state for these records. The caller must list them in the order in which they were added,
   * without gaps. Undefined if the layer cannot pack them, for example after it has removed a record.
   */
  pack(ids: readonly RecordId[]): Json | undefined;
  /**
   * Has the same effect as adding the packed records. The caller must call it at start, before any other input, with
   * each value that `pack` returned, in the same order. If it throws, the layer must not be used any more.
   */
  unpack(packed: Json): void;
}
