/**
 * The simulator's network: a `Transport` for each address, in one process and in virtual time.
 *
 * Each `send` carries one frame. Frames can be delayed, dropped, duplicated, reordered and cut into chunks. Addresses
 * can be partitioned, in one direction or both, and bandwidth can be limited (`Conditions`). All of this may change at
 * any moment, and all random choices follow from the seed.
 *
 * The fault model is harsher than QUIC on purpose. QUIC retransmits what is lost, or ends the connection. Here a frame
 * may vanish from the middle of a link that stays open. Gossip may rely only on its own acknowledgements, and breaking
 * the transport's guarantee is the simplest way to test that. (With the default conditions a link keeps the whole
 * contract, and passes the same tests as QUIC.) Only whole frames vanish, so the frame boundaries stay intact, as they
 * would after any reconnection.
 *
 *   partitioned in flight   the frame is dropped if its direction is blocked at the time of its arrival
 *   dropped, duplicated     frames can be both, and goodbyes can be dropped; a handshake is repeated until the dial
 *                           times out, so it fails only if a direction is cut off
 *   crashed                 the links vanish without a goodbye; the other ends receive nothing from then on
 *   silence                 an end that nothing could reach for `silenceMs` reports its link as `lost`
 *
 * The simulated handshake proves the DID that the network was given for an address, and cannot be forged. False
 * identities are tested with records and sessions, not here.
 *
 * The promise of a transport's `close` resolves in virtual time, so run the scheduler before you await it.
 *
 *   endpoint.ts  one node: it listens, dials, and has its end of each link
 *   link.ts      two ends, with a queue and a window in each direction
 *   topology.ts  which address reaches which, and under which conditions (`conditions.ts`)
 *   path.ts      what happens to one frame in flight
 *   traffic.ts   the counters of frames and bytes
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
  /** The conditions that differ from the defaults, which are a fast network without faults. */
  readonly conditions?: Partial<Conditions>;
  /** The time until an end that nothing can reach reports its link as lost. The default is 3 000. */
  readonly silenceMs?: number;
  /** The time until a dial without an answer is `unreachable`. The default is 5 000. */
  readonly dialTimeoutMs?: number;
  /** How long `close` waits for frames that were accepted. The default is 1 000. */
  readonly flushMs?: number;
  /** With this many unsent bytes or more, `send` returns `full`. The default is 1 048 576. */
  readonly unsentBytesMax?: number;
  /** How many bytes may be in flight or wait for `open` before the sender must queue. The default is 1 048 576. */
  readonly windowBytes?: number;
}

/** Conditions and partitions may be changed at any moment: see Topology. */
export interface SimulatedNetwork extends Omit<Topology, 'path' | 'travel'> {
  /** The transport of a node that starts at this address; `did` is what its handshakes will prove. */
  transport(address: string, did?: Did): Transport;
  /** Crashes the transport at this address without notifying its peers. A new transport may then start there. */
  crash(address: string): void;
  /** The live counters of one address, or of all. A crash does not reset them. */
  traffic(address?: string): FrameCounts;
  /** The number of links of the node at this address, and the bytes that wait in their send queues. */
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
