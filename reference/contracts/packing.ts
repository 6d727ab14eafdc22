/**
 * Packing: a layer gives what it has computed from some records as a value, and takes that value back after a restart.
 *
 * So a node with many records starts without reading them all. Packing is optional. If the ledger or the gossip of a
 * node lacks it, the node gives every record to both again.
 */
import type { Json, RecordId } from './identifiers.ts';

/** Packs and unpacks what a layer keeps of its records. */
export interface Packing {
  /**
   * What the layer keeps of these records. They are given in the order in which they were added, with none left out
   * between them. Undefined if the layer cannot pack them, for example after it has removed a record.
   */
  pack(ids: readonly RecordId[]): Json | undefined;
  /**
   * Has the same effect as adding the packed records. Call it at start, before any other input, with each value that `pack`
   * returned, in the same order. If it throws, the layer must not be used any more.
   */
  unpack(packed: Json): void;
}
