/**
 * One machine of a simulated cluster: a disk, the note that a node keeps next to its store (`notes.ts`), a key, and the
 * node that runs on them.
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
  /** The member's key. To simulate a Byzantine member, use it to sign records that the node would not sign. */
  readonly signer: Signer;
  readonly disk: Disk;
  /** The note next to the store. It does not change when only the disk is restored from a backup. */
  readonly notes: SimulatedNotes;
  /** The running node. Undefined while it is down. */
  readonly node: Node | undefined;
  /** Whether the node still runs but its store has failed, so that it can acknowledge nothing more. */
  readonly failed: boolean;
  /** The number of payments that the running node was asked for and has neither acknowledged nor refused. */
  readonly unanswered: number;
}

/** What runs on the machines of a cluster, and who watches it. */
export interface Programs {
  readonly settings: NodeSettings;
  /** The layers of the node with this index. One of them may be a learner's layer (a graft), or have a planted bug. */
  readonly layersOf: (index: number) => NodeLayers;
  /** The `createNode` that runs at a place. The default is that of this version. */
  readonly programOf?: (index: number) => typeof createNode | undefined;
  /** Replaces the host that a node gets, to plant a bug below the layers. */
  readonly hostOf?: (index: number, host: Host) => Host;
  /** The store for a node's snapshots, requested at each start. By default a node keeps no snapshots. */
  readonly snapshotsOf?: (index: number) => SnapshotStore;
  readonly log?: (node: string, line: LogLine) => void;
  /** Receives the metrics of all nodes together. By default nothing is counted. */
  readonly telemetry?: Telemetry;
  /** Called when a node has been loaded from its disk, before it handles any event. */
  readonly started?: (place: NodePlace) => void;
  /** Called when a running node crashes. */
  readonly stopped?: (index: number) => void;
  /** Called for every event on any node, as it happens. */
  readonly happened?: (place: NodePlace, event: NodeEvent) => void;
}

/** What the machines of one cluster share. */
export interface Surroundings {
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly network: SimulatedNetwork;
  readonly cooperative: Cooperative;
  readonly verify: Records['verify'];
  /** Numbers the starts of all machines, so that each start gets its own random stream. */
  readonly nextStart: () => number;
}

export interface Machine {
  readonly place: NodePlace;
  /** Starts the node from its disk, and gives it the addresses of these peers. The node must be down. */
  start(peers: readonly Candidate[], coordination?: CoordinationState): Promise<void>;
  /** Stops the node as a power cut would. The first `survivors` of its pending commits become durable anyway. */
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
        // After a restart, `unanswered` counts only the payments of the new node.
        if (running === asked) unanswered -= 1;
      };
      void asked.node.pay({ currency: CURRENCY, to, amount }).then(
        (outcome) => {
          if (outcome.ok) promised(outcome.value);
          answered();
        },
        answered, // The store has failed, so the payment was not acknowledged.
      );
    },
  };
};
