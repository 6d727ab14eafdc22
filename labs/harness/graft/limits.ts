/** What a process that runs a learner's code may use. */

/** How often its thread shows that it comes back from its calls. */
export const BEAT_MS = 100;

export interface ProcessLimits {
  /** Of its heap. */
  readonly heapMB: number;
  /** Of everything, buffers outside the heap included. */
  readonly residentMB: number;
  /** Beats in a row that may be missed: counted, because a process that is stopped misses none. */
  readonly missedMax: number;
}

/** A node: each call works on a message or an entry. */
export const NODE: ProcessLimits = { heapMB: 256, residentMB: 768, missedMax: 20 };

/** Many agents in one process: one call may work on a million of them. */
export const SWARM: ProcessLimits = { heapMB: 1_024, residentMB: 1_536, missedMax: 200 };

/** A learner's own node: its store grows for weeks, and the labs ask for no fast code. */
export const OWN_NODE: ProcessLimits = SWARM;
