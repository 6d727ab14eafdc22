/**
 * The operations that the scenario of a gate (an integration test) performs on its simulated nodes. Operators order
 * payments, nodes start, lose power and are cut off, and dan, a Byzantine member, attacks them.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Mailbox } from '#contracts/mailbox.ts';
import type { CoordinationState } from '#contracts/snapshot.ts';
import { RETENTION_DEFAULT } from '#contracts/topics.ts';
import { CURRENCY, type Cluster } from '#reference/sim/cluster.ts';
import { discardFolder } from '#start/busy-files.mjs';
import { createByzantineMember } from './byzantine-member.ts';

/** The nodes of a gate, in the order of their indexes in the cluster. */
export const NAMES = ['ann', 'ben', 'yours'] as const;
/** A node of a gate. */
export type Name = (typeof NAMES)[number];

/** An amount of one hour, in minor units. */
export const HOUR = 100;
const STEP_MS = 50;
/** A topic beside the ledger. */
export const GARDEN: Topic = 'garden:plans';

/** The operations that an act of a gate can use. */
export interface Stage {
  start(name: Name): Promise<void>;
  /** The node ends as by a power cut; what its disk has confirmed stays. */
  crash(name: Name): void;
  /** Nothing passes between this node and the other two, until `heal`. dan reaches it. */
  cut(name: Name): void;
  heal(): void;
  /** The operator of `from` orders a payment: `from` owes `to` these hours. */
  pay(from: Name, to: Name, hours: number, memo?: string): void;
  /** dan signs that he owes `to` these hours, whatever his limit is, and sends it to all nodes. */
  overdraw(to: Name, hours: number): void;
  /** dan signs the next entry of `author` with his own key, with these hours in it, and sends it to all nodes. */
  forge(author: Name, hours: number): void;
  /** dan sends `to` the last entry of `author` with another number of hours in it. */
  change(author: Name, to: Name, hours: number): void;
  /** dan signs two chains of `count` entries, each of one hour to `to`. `name` gets one, the other nodes the other. */
  fork(name: Name, to: Name, count: number): void;
  /**
   * dan signs that he owes ann an hour, and then two chains after this entry, each of `count` entries of one hour.
   * `name` gets the chain that pays `name`; the other nodes get the one that pays `to`.
   */
  split(name: Name, to: Name, count: number): void;
  /** dan sends `to` his last message again and again, `perSecond` times a second. */
  flood(to: Name, perSecond: number, seconds: number): void;
  /** All three nodes open the topic `garden:plans`. */
  openGarden(): void;
  /** The operator of `name` writes a note in this topic. */
  write(name: Name, text: string): void;
  /** The node stores a snapshot of its topics. The next `start` reads it. */
  save(name: Name): Promise<void>;
  /** The operator of `name`, a steward, proposes to settle all payments so far. The nodes of all stewards vote. */
  settle(name: Name): void;
  wait(ms: number): Promise<void>;
}

/** Lets virtual time pass. The nodes' pending promises run between two steps. */
export const step = async (cluster: Cluster): Promise<void> => {
  cluster.runFor(STEP_MS);
  await new Promise((resolve) => void Promise.resolve().then(resolve));
};

interface Order {
  readonly to: Did;
  readonly amount: bigint;
  readonly memo?: string;
}

/** Reads the state back from a saved snapshot. */
type Saved = () => Promise<CoordinationState | undefined>;

/** Saves a state with the snapshot layer: in a folder if the layer has `storeAt`, and otherwise as bytes in memory. */
const saveWith = async (
  { snapshot, content }: NodeLayers,
  state: CoordinationState,
  folder: () => string,
): Promise<Saved> => {
  const layer = snapshot({ content: content() });
  const store = layer.storeAt?.(path.join(folder(), 'snapshot'));
  if (!store) {
    const bytes = layer.encode(state);
    return async () => {
      const found = layer.decode(bytes);
      return found.ok ? found.value : undefined;
    };
  }
  await store.save(state);
  return async () => {
    const found = await store.load();
    return found.ok ? found.value.state : undefined;
  };
};

/** Makes the stage for a simulated cluster. `layersOf` gives the layers of each node. */
export const createStage = (
  cluster: Cluster,
  layersOf: (index: number) => NodeLayers,
): Stage & { close(): void } => {
  const placeOf = (name: Name) => cluster.places[NAMES.indexOf(name)]!;
  const nodes = NAMES.map(placeOf);
  const othersThan = (name: Name) => cluster.honest.filter((place) => place !== placeOf(name));
  const dan = createByzantineMember(cluster, cluster.liars[0]!, cluster.honest);
  const snapshots = new Map<Name, Saved>();
  let folder: string | undefined;
  const folderOfSnapshots = (): string =>
    (folder ??= mkdtempSync(path.join(tmpdir(), 'murmuration-gate-')));

  /** A node handles one order at a time, as a real node does with the requests of its operator. */
  const createOrderQueue = (name: Name): Mailbox<Order> =>
    layersOf(NAMES.indexOf(name)).mailbox<Order>({
      async handle(order) {
        await placeOf(name).node?.pay({ currency: CURRENCY, ...order });
      },
      ended: () => {},
    });
  const orderQueues = new Map<Name, Mailbox<Order>>();

  return {
    async start(name) {
      orderQueues.set(name, createOrderQueue(name));
      await cluster.start(NAMES.indexOf(name), await snapshots.get(name)?.());
    },
    crash: (name) => cluster.crash(NAMES.indexOf(name)),
    cut(name) {
      const others = othersThan(name).map(({ address }) => address);
      cluster.network.partition([placeOf(name).address], others);
    },
    heal: () => cluster.network.heal(),
    pay(from, to, hours, memo) {
      const amount = BigInt(hours * HOUR);
      orderQueues
        .get(from)!
        .post({ to: placeOf(to).did, amount, ...(memo !== undefined && { memo }) });
    },
    overdraw: (to, hours) => dan.overdraw(placeOf(to), hours * HOUR),
    forge: (author, hours) => dan.forge(placeOf(author), hours * HOUR),
    change: (author, to, hours) => dan.change(placeOf(author), placeOf(to), hours * HOUR),
    fork(name, to, count) {
      const sides = [[placeOf(name)], othersThan(name)];
      dan.fork(sides, { to: placeOf(to), amount: HOUR }, count);
    },
    split(name, to, count) {
      const sides = [
        { members: [placeOf(name)], to: placeOf(name) },
        { members: othersThan(name), to: placeOf(to) },
      ];
      dan.split(placeOf('ann'), sides, HOUR, count);
    },
    flood: (to, perSecond, seconds) => dan.flood(placeOf(to), perSecond, seconds),
    openGarden() {
      const retention = RETENTION_DEFAULT;
      const policy = {
        topic: GARDEN,
        access: { access: 'Public' },
        scope: 'network',
        retention,
      } as const;
      for (const { node } of nodes) node?.open(policy);
    },
    write: (name, text) => void placeOf(name).node?.publish(GARDEN, text),
    async save(name) {
      const state = placeOf(name).node!.coordination();
      snapshots.set(name, await saveWith(layersOf(NAMES.indexOf(name)), state, folderOfSnapshots));
    },
    settle(name) {
      const { council } = placeOf(name).node!;
      const checkpoint = council.checkpoint([]);
      if (checkpoint.ok) void council.propose(checkpoint.value);
    },
    close() {
      if (folder !== undefined) discardFolder(folder);
    },
    async wait(ms) {
      const untilMs = cluster.scheduler.now() + ms;
      while (cluster.scheduler.now() < untilMs) await step(cluster);
    },
  };
};
