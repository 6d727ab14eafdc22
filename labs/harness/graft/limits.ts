/** The limits on memory and time for a process that runs a learner's code in a real node or a swarm. */

/** The interval of the heartbeats with which the main thread shows the watchdog that it does not hang. */
export const BEAT_MS = 100;

export interface ProcessLimits {
  /** The limit on the heap. */
  readonly heapMB: number;
  /** The limit on all memory, including buffers outside the heap. */
  readonly residentMB: number;
  /** The heartbeats in a row that may be missed. They are counted, not timed, so a suspended process misses none. */
  readonly missedMax: number;
}

/** The limits for a node, where each call works on a message or an entry. */
export const NODE: ProcessLimits = { heapMB: 256, residentMB: 768, missedMax: 20 };

/** The limits for a swarm in one process, where one call may work on a million agents. */
export const SWARM: ProcessLimits = { heapMB: 1_024, residentMB: 1_536, missedMax: 200 };

/** The limits for a learner's own node. Its store grows for weeks, and the labs do not ask for fast code. */
export const OWN_NODE: ProcessLimits = SWARM;
