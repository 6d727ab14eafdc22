/**
 * A network in one process: a `Transport` for each address, over virtual time.
 *
 * Each `send` carries one frame. Frames are delayed, dropped, doubled, overtaken and cut; addresses are
 * parted from each other, in one direction or both; bandwidth is limited (`Conditions`). All of it may
 * be changed at any moment and is drawn from the seed.
 *
 * Fault model, harsher than QUIC on purpose: QUIC repeats what is lost, or ends the connection; here a
 * frame may vanish from the middle of a link that lives on. Gossip may not rely on more than its own
 * acknowledgements, and the shortest way to see that is to break the promise. (With the default
 * conditions a link keeps all of the contract, and passes the suite that QUIC passes.) Frames vanish
 * whole: a link's bytes still have edges, as they would after any reconnection.
 *
 *   parted while under way   the frame is dropped, even when the partition heals before its time
 *   dropped, doubled         frames and goodbyes; a handshake is repeated until the dial times out, so
 *                            that only a direction which is cut off fails it
 *   crashed                  the links vanish without goodbye; the other ends hear nothing from then on
 *   silence                  an end that nothing could reach for `silenceMs` takes its link for `lost`
 *
 * Identity: the simulated handshake proves the DID that the network was told for an address. Nobody
 * can lie to it: lying about identity is tried with records and sessions, not here.
 *
 * A promise of a transport's `close` is kept by virtual time: run the scheduler before awaiting it.
 *
 *   endpoint.ts  one node: it listens, dials, and has its end of each link
 *   link.ts      two ends, with a queue and a window in each direction
 *   topology.ts  which address reaches which, and under which conditions (`conditions.ts`)
 *   path.ts      what becomes of one frame on its way
 *   traffic.ts   what is counted
 */
import assert from 'node:assert/strict';
import type { Did } from '#contracts/identifiers.ts';
import type { Transport } from '#contracts/transport.ts';
import type { Random } from '../random.ts';
import type { Scheduler } from '../scheduler.ts';
import type { Conditions } from './conditions.ts';
import { createEndpoint, type Common, type Endpoint } from './endpoint.ts';
import { createTopology, type Topology } from './topology.ts';
import { createTrafficBook, type FrameCounts } from './traffic.ts';

export type { Conditions } from './conditions.ts';
export type { Heal } from './topology.ts';
export type { TrafficCounter, FrameCounts } from './traffic.ts';

export interface NetworkOptions {
  readonly scheduler: Scheduler;
  readonly random: Random;
  /** Where they differ from a short cable without faults. */
  readonly conditions?: Partial<Conditions>;
  /** Until an end that hears nothing takes its link for lost. 3 000. */
  readonly silenceMs?: number;
  /** Until a dial that nobody answers is `unreachable`. 5 000. */
  readonly dialTimeoutMs?: number;
  /** How long `close` waits for frames that were accepted. 1 000. */
  readonly flushMs?: number;
  /** From here on `send` answers `full`. 1 048 576. */
  readonly unsentBytesMax?: number;
  /** What is on its way, or waits for `open`, before the sender feels it. 1 048 576. */
  readonly windowBytes?: number;
}

/** Conditions and partitions may be changed at any moment: see Topology. */
export interface SimulatedNetwork extends Omit<Topology, 'path' | 'travel'> {
  /** The transport of a node that starts at this address; `did` is what its handshakes will prove. */
  transport(address: string, did?: Did): Transport;
  /** The node at this address is gone without a word; a new transport may start there. */
  crash(address: string): void;
  /** Live counters of one address, or of all; they go on over a crash. */
  traffic(address?: string): FrameCounts;
  /** Links that the node at this address has, and the bytes that it has said and they have not taken. */
  load(address: string): { readonly links: number; readonly unsentBytes: number };
}

export const createNetwork = (options: NetworkOptions): SimulatedNetwork => {
  const { scheduler, conditions = {} } = options;
  /** Nodes that run, by their addresses. */
  const endpoints = new Map<string, Endpoint>();
  const traffic = createTrafficBook();
  const { path, travel, ...faults } = createTopology({
    scheduler,
    random: options.random.fork('network'),
    conditions,
    traffic,
    changed() {
      for (const { ends } of endpoints.values()) for (const end of ends) end.reviewSilence();
    },
  });
  let linkCount = 0;
  const common: Common = {
    settings: {
      scheduler,
      silenceMs: options.silenceMs ?? 3_000,
      flushMs: options.flushMs ?? 1_000,
      unsentBytesMax: options.unsentBytesMax ?? 1_048_576,
      windowBytes: options.windowBytes ?? 1_048_576,
    },
    dialTimeoutMs: options.dialTimeoutMs ?? 5_000,
    topology: { path, travel },
    listeners: new Map(),
    newBinding: () => `simulated-link-${++linkCount}`,
  };

  return {
    ...faults,
    transport(address, did) {
      assert(!endpoints.has(address), `a node runs at ${address}: crash or close it first`);
      const gone = (): void => void endpoints.delete(address);
      const endpoint = createEndpoint(common, { address, did, gone });
      endpoints.set(address, endpoint);
      return endpoint.transport;
    },
    crash: (address) => endpoints.get(address)?.crash(),
    traffic: (address) => traffic.of(address),
    load(address) {
      const ends = [...(endpoints.get(address)?.ends ?? [])];
      const unsentBytes = ends.reduce((sum, { link }) => sum + link.unsentBytes, 0);
      return { links: ends.length, unsentBytes };
    },
  };
};
