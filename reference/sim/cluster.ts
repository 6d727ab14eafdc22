/**
 * A cluster in one process: real nodes, each on a simulated machine, over one simulated network and one
 * virtual clock. Nodes may crash and restart from their disks, be paused, and have clocks that are wrong;
 * everything follows from the seed. Some members may be liars: they have a place, a key and a grant like
 * everybody, and no node; who speaks for them is not decided here.
 *
 *   founding.ts   the cooperative: keys, genesis, trust
 *   machine.ts    one place: a disk, and the node that runs there
 *   network/      what lies between them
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
  /** Nodes first, then liars. */
  readonly places: readonly NodePlace[];
  readonly honest: readonly NodePlace[];
  readonly liars: readonly NodePlace[];
  readonly cooperative: Cooperative;
  /** Records whose authors were told that they are durable. */
  readonly acknowledged: ReadonlySet<RecordId>;
  /** Records that somebody signed, acknowledged or not. */
  readonly authored: ReadonlySet<RecordId>;
  /** Starts a node where none runs, from whatever its disk holds, and what a snapshot kept. */
  start(index: number, coordination?: CoordinationState): Promise<void>;
  /** Ends a node as a power cut would; `survivors` as for the disk. */
  crash(index: number, survivors?: number): void;
  /** A place whose node is down gets another address. */
  move(index: number, address: string): void;
  /** Nothing reaches the node until it is resumed. */
  pause(index: number): void;
  resume(index: number): void;
  /** How far the node's wall clock is ahead of virtual time, over all its starts. */
  setClock(index: number, offsetMs: number): void;
  /** Its wall clock stands still, or runs again. */
  freezeClock(index: number, isFrozen: boolean): void;
  /** Somebody signed this outside of any node. */
  signed(id: RecordId): void;
  /** The place acknowledges a debt to another, if it is up and its own ledger allows. */
  pay(from: number, to: number, amount: bigint): void;
  runFor(milliseconds: number): void;
  /** SHA-256 over every delivery, its time and place: equal for equal runs. */
  traceHash(): string;
}

/** A cluster of which nothing runs yet: start its places, then let time pass. */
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

  /** Notes what the cluster promises to know, and tells whoever watches. */
  const programs: Programs = {
    ...options,
    started(place) {
      for (const { topic } of place.topics()) {
        // Signed, and durable although nobody was told so.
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
