/**
 * A machine of a simulated cluster: a disk, notes and an identity, and the node that runs on them.
 *
 * The node may crash and be started again from the disk, be paused, and have a clock that is wrong.
 */
import type { Candidate, Host } from '#contracts/host.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Network as Cooperative, Node, NodeEvent } from '#contracts/node.ts';
import type { Records, Signer } from '#contracts/records.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';
import type { Telemetry } from '#contracts/telemetry.ts';
import { createNode } from '#reference/node/node.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import type { Observed } from './checkers.ts';
import { createDisk, type Disk } from './disk.ts';
import { CURRENCY } from './founding.ts';
import { createPauser, type Pauser } from './pause.ts';
import { createSimulatedHost, type LogLine, type SimulatedHost } from './host.ts';
import type { SimulatedNetwork } from './network/network.ts';
import { createNotes, type SimulatedNotes } from './notes.ts';
import type { Random } from './random.ts';
import type { Scheduler } from './scheduler.ts';

/** One place in the cluster: a disk and an identity that outlive the node running there. */
export interface NodePlace extends Observed {
  readonly index: number;
  readonly did: Did;
  readonly address: string;
  /** Its key: who wants to see a liar signs with it what the node would not. */
  readonly signer: Signer;
  readonly disk: Disk;
  /** What is noted beside the disk; it stays when the disk alone is put back from a backup. */
  readonly notes: SimulatedNotes;
  /** undefined while it is down. */
  readonly node: Node | undefined;
  /** The node runs and can promise nothing any more: its store failed. */
  readonly failed: boolean;
  /** Payments that the running node was asked for and has neither promised nor refused. */
  readonly unanswered: number;
}

/** What runs on the machines of a cluster, and who watches it. */
export interface Programs {
  readonly settings: NodeSettings;
  /** Layers of each node, by its index: a graft or a planted fault sits in one of them. */
  readonly layersOf: (index: number) => NodeLayers;
  /** The program that runs at a place: its `createNode`. This version's where nothing is given. */
  readonly programOf?: (index: number) => typeof createNode | undefined;
  /** Where a planted fault sits below the layers: the host that a node is given instead of its own. */
  readonly hostOf?: (index: number, host: Host) => Host;
  /** Where a node keeps its snapshots, asked at each start; nowhere unless told. */
  readonly snapshotsOf?: (index: number) => SnapshotStore;
  readonly log?: (node: string, line: LogLine) => void;
  /** What all nodes together count; nothing unless told. */
  readonly telemetry?: Telemetry;
  /** A node was started from what its disk held; nothing has happened to it yet. */
  readonly started?: (place: NodePlace) => void;
  /** A node ended as a power cut ends it. */
  readonly stopped?: (index: number) => void;
  /** Told of everything that happens on any node, as it happens. */
  readonly happened?: (place: NodePlace, event: NodeEvent) => void;
}

/** What the machines of one cluster share. */
export interface Surroundings {
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly network: SimulatedNetwork;
  readonly cooperative: Cooperative;
  readonly verify: Records['verify'];
  /** Counts the starts of all machines: each has chance of its own. */
  readonly nextStart: () => number;
}

export interface Machine {
  readonly place: NodePlace;
  /** Starts a node where none runs, from whatever the disk holds, and tells it of these peers. */
  start(peers: readonly Candidate[], coordination?: CoordinationState): Promise<void>;
  /** Ends the node as a power cut would; `survivors` as for the disk. */
  crash(survivors: number): void;
  /** The next start is at this address. Throws if a node runs. */
  move(address: string): void;
  pause(): void;
  resume(): void;
  setClock(offsetMs: number): void;
  freezeClock(isFrozen: boolean): void;
  /** Asks the node, if one runs, for a payment. `promised` is called when it is durable. */
  pay(to: Did, amount: bigint, promised: (id: RecordId) => void): void;
}

/** One start of a node. */
interface Running {
  readonly node: Node;
  readonly host: SimulatedHost;
  readonly pauser: Pauser;
}

export const createMachine = (
  index: number,
  signer: Signer,
  programs: Programs,
  surroundings: Surroundings,
): Machine => {
  const { scheduler, random, network, cooperative, verify, nextStart } = surroundings;
  const { did } = signer;
  const name = `node-${index + 1}`;
  let address = `10.0.0.${index + 1}:7000`;
  const disk = createDisk({ scheduler, random: random.fork(`disk ${index}`) });
  const notes = createNotes();
  let running: Running | undefined;
  let failed = false;
  let unanswered = 0;
  let clockOffsetMs = 0;
  let clockIsFrozen = false;

  const nodeNow = (): Node => {
    if (!running) throw new Error(`node ${index + 1} is down`);
    return running.node;
  };

  const place: NodePlace = {
    index,
    did,
    signer,
    name,
    disk,
    notes,
    get address() {
      return address;
    },
    get node() {
      return running?.node;
    },
    get failed() {
      return failed;
    },
    get unanswered() {
      return unanswered;
    },
    topics: () => nodeNow().topics(),
    balances: (topic) => nodeNow().balances(topic),
    exported: (topic) => nodeNow().exported(topic),
    verdict: (id) => nodeNow().verdict(id)?.status,
    load: () => ({
      ...network.load(address),
      timers: running?.host.timers ?? 0,
      frames: network.traffic(address).sent.frames,
    }),
  };

  const createHost = (): SimulatedHost => {
    const { telemetry, log } = programs;
    const created = createSimulatedHost({
      scheduler,
      random: random.fork(`host ${index} start ${nextStart()}`),
      store: disk.open(),
      transport: network.transport(address, did),
      clockOffsetMs,
      ...(telemetry && { telemetry }),
      ...(log && { log: (line) => log(name, line) }),
    });
    created.freezeClock(clockIsFrozen);
    return created;
  };

  return {
    place,
    async start(peers, coordination) {
      const pauser = createPauser();
      const host = createHost();
      const pausable = pauser.wrap(host);
      const snapshots = programs.snapshotsOf?.(index);
      const loaded = await snapshots?.load();
      const create = programs.programOf?.(index) ?? createNode;
      const node = await create({
        ...(snapshots && { snapshots }),
        ...(loaded?.ok && { coordination: loaded.value.state }),
        host: programs.hostOf?.(index, pausable) ?? pausable,
        notes: notes.open(),
        network: cooperative,
        signer,
        layers: programs.layersOf(index),
        settings: programs.settings,
        commandLines,
        verify,
        ...(coordination && { coordination }),
      });
      running = { node, host, pauser };
      failed = false;
      unanswered = 0;
      programs.started?.(place);
      node.watch((event) => {
        programs.happened?.(place, event);
        if (event.event === 'failed') failed = true;
      });
      await node.start(address, peers);
    },
    crash(survivors) {
      if (running) programs.stopped?.(index);
      running?.host.halt();
      running = undefined;
      failed = false;
      network.crash(address);
      disk.crash(survivors);
    },
    move(to) {
      if (running) throw new Error(`node ${index + 1} runs: crash it before it moves`);
      address = to;
    },
    pause: () => running?.pauser.pause(),
    resume: () => running?.pauser.resume(),
    setClock(offsetMs) {
      clockOffsetMs = offsetMs;
      running?.host.setClockOffset(offsetMs);
    },
    freezeClock(isFrozen) {
      clockIsFrozen = isFrozen;
      running?.host.freezeClock(isFrozen);
    },
    pay(to, amount, promised) {
      const asked = running;
      if (!asked) return;
      unanswered += 1;
      const answered = (): void => {
        // A node that was started since is asked for payments of its own.
        if (running === asked) unanswered -= 1;
      };
      void asked.node.pay({ currency: CURRENCY, to, amount }).then(
        (outcome) => {
          if (outcome.ok) promised(outcome.value);
          answered();
        },
        answered, // Its store failed: nothing was promised.
      );
    },
  };
};
