/**
 * The simulator's cluster: real nodes in one process, each on a simulated machine, with one simulated network and one
 * virtual clock. Nodes may crash and restart from their disks, be paused, and have wrong clocks. The seed determines
 * everything.
 *
 * Each member has a _place_: an index, a key and a disk. Some members may be Byzantine ("liars"). They have a place and
 * a grant like the others, but no node. The caller decides what they send.
 *
 *   founding.ts   the cooperative: keys, genesis, trust
 *   machine.ts    one place: a disk, and the node that runs there
 *   network/      the network between the machines
 */
import { createHash } from 'node:crypto';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Network as Cooperative } from '#contracts/node.ts';
import type { CoordinationState } from '#contracts/snapshot.ts';
import { foundCooperative, type Membership } from './founding.ts';
import { createMachine, type Machine, type NodePlace, type Programs } from './machine.ts';
import { createNetwork, type Conditions, type SimulatedNetwork } from './network/network.ts';
import { createRandom, type Random } from './random.ts';
import { createScheduler, type Scheduler } from './scheduler.ts';

export { CURRENCY, TOPIC } from './founding.ts';
export type { NodePlace } from './machine.ts';

/** Virtual time begins here: a date that prints well. 2026-01-01T00:00:00Z. */
const START_MS = 1_767_225_600_000;

/** Everything a simulated cluster depends on. */
export interface ClusterOptions extends Membership, Programs {
  readonly conditions?: Partial<Conditions>;
  /** Whether a node gets the address of another place at each start. Unlike `neighboursOf`, this states no trust. */
  readonly dials?: (from: number, to: number) => boolean;
}

/** A cooperative in virtual time: nodes, liars, a network and disks, driven from outside. */
export interface Cluster {
  readonly scheduler: Scheduler;
  readonly network: SimulatedNetwork;
  readonly random: Random;
  /** The places of all members: first the nodes, then the liars. */
  readonly places: readonly NodePlace[];
  readonly honest: readonly NodePlace[];
  readonly liars: readonly NodePlace[];
  readonly cooperative: Cooperative;
  /** Records whose authors were told that they are durable. */
  readonly acknowledged: ReadonlySet<RecordId>;
  /** Records that somebody signed, acknowledged or not. */
  readonly authored: ReadonlySet<RecordId>;
  /** Starts the node of a place that is down, from its disk. `coordination` is the state that a snapshot saved. */
  start(index: number, coordination?: CoordinationState): Promise<void>;
  /** Stops a node as a power cut would. The first `survivors` of its pending commits become durable anyway. */
  crash(index: number, survivors?: number): void;
  /** A place whose node is down gets another address. */
  move(index: number, address: string): void;
  /** Nothing reaches the node until it is resumed. */
  pause(index: number): void;
  resume(index: number): void;
  /** Sets how far the node's wall clock is ahead of virtual time. The offset survives restarts. */
  setClock(index: number, offsetMs: number): void;
  /** Stops the node's wall clock, or lets it run again. */
  freezeClock(index: number, isFrozen: boolean): void;
  /** Adds a record to `authored` that was signed outside of any node. */
  signed(id: RecordId): void;
  /** Makes a payment between two places, if the payer's node is running and its own ledger allows it. */
  pay(from: number, to: number, amount: bigint): void;
  runFor(milliseconds: number): void;
  /** The SHA-256 hash of all deliveries, each with its time and place. Equal runs have equal hashes. */
  traceHash(): string;
}

/** Makes a cluster in which no node runs yet. Start its places, then let time pass. */
export const createCluster = (options: ClusterOptions): Cluster => {
  const { nodes, neighboursOf, conditions, dials = () => true } = options;
  const random = createRandom(options.seed);
  const scheduler = createScheduler(START_MS);
  const network = createNetwork({ scheduler, random, ...(conditions && { conditions }) });
  const { signers, cooperative, verify } = foundCooperative(options, options.layersOf(0));
  const acknowledged = new Set<RecordId>();
  const authored = new Set<RecordId>();
  const trace = createHash('sha256');
  let starts = 0;
  const nextStart = (): number => starts++;

  /** Updates `authored` and the trace, and passes each event on to the caller's hooks. */
  const programs: Programs = {
    ...options,
    started(place) {
      for (const { topic } of place.topics()) {
        // A crash can leave a signed record on the disk that no event has reported.
        const own = place.node?.knowledge(topic).run(place.did, 1, Infinity) ?? [];
        for (const id of own) authored.add(id);
      }
      options.started?.(place);
    },
    happened(place, event) {
      options.happened?.(place, event);
      if (event.event !== 'delivered' && event.event !== 'heard') return;
      const { id, author } = event.record;
      if (author === place.did) authored.add(id);
      if (event.event === 'heard') return;
      trace.update(`${scheduler.now()} ${place.index} ${id} ${event.verdict.status}\n`);
    },
  };
  const surroundings = { scheduler, random, network, cooperative, verify, nextStart };
  const machines = signers.map((signer, index) =>
    createMachine(index, signer, programs, surroundings),
  );
  const places = machines.map(({ place }) => place);

  const machineAt = (index: number): Machine => {
    const machine = machines[index];
    if (!machine) throw new Error(`the cluster has no node ${index + 1}`);
    return machine;
  };

  return {
    scheduler,
    network,
    random,
    places,
    honest: places.slice(0, nodes),
    liars: places.slice(nodes),
    cooperative,
    acknowledged,
    authored,
    async start(index, coordination) {
      const neighbours = neighboursOf?.(index);
      const isTold = (other: number): boolean =>
        other !== index && dials(index, other) && (neighbours?.includes(other) ?? true);
      const peers = places.filter((place) => isTold(place.index));
      await machineAt(index).start(
        peers.map(({ address, did }) => ({ address, did })),
        coordination,
      );
    },
    crash: (index, survivors = 0) => machineAt(index).crash(survivors),
    move: (index, address) => machineAt(index).move(address),
    pause: (index) => machineAt(index).pause(),
    resume: (index) => machineAt(index).resume(),
    setClock: (index, offsetMs) => machineAt(index).setClock(offsetMs),
    freezeClock: (index, isFrozen) => machineAt(index).freezeClock(isFrozen),
    signed: (id) => void authored.add(id),
    pay(from, to, amount) {
      const { did } = machineAt(to).place;
      machineAt(from).pay(did, amount, (id) => acknowledged.add(id));
    },
    runFor(milliseconds) {
      scheduler.runUntil(scheduler.now() + milliseconds);
    },
    traceHash: () => trace.copy().digest('hex'),
  };
};
