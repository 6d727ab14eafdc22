/**
 * Runs a node as a process: the supervisor opens and closes the components of `components.ts`. They are closed once,
 * within `END_MS_MAX`, whatever the cause is and in whichever phase the node is.
 */
import type { LogLevel } from '#contracts/host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Node } from '#contracts/node.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import { createHost, openLog } from '#reference/host/host.ts';
import { noStore, openStore } from '#reference/host/level-store.ts';
import { after } from '#reference/host/timer.ts';
import { createNode } from '#reference/node/node.ts';
import type { SupervisionEvent } from '#reference/host/supervision/supervision.ts';
import { createSupervisor, type Ending } from '#reference/host/supervision/supervisor.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import { componentsOf, type DaemonOptions } from './components.ts';
import type { Home } from './home/home.ts';
import { openNotes, peekNotes, readHomeNetwork, readIdentity } from './home/key-and-genesis.ts';
import { glance } from './home/remembered.ts';
import { addressBookOf } from './home/start-file.ts';
import { lazyTransport } from './lazy-transport.ts';
import type { ControlServer } from './serving/control.ts';

export type { DaemonOptions } from './components.ts';

/** A shutdown that takes longer is given up: the store is consistent at every moment anyway. */
export const END_MS_MAX = 5_000;

export interface Daemon {
  readonly node: Node;
  readonly address: string;
  /** The control server. It is undefined while it waits for a restart, or after it was given up. */
  readonly control: ControlServer | undefined;
  /** Why peers are not found by mDNS, if they are not. */
  readonly multicastUnavailable: string | undefined;
  /** Closes everything. Safe to call twice. */
  stop(): Promise<Ending>;
  /** Resolves when everything is closed, whatever ended it. */
  readonly ended: Promise<Ending>;
}

/**
 * Opens the node of a data directory, for calls while it is not running. It uses no network until its `start`.
 * `isStoreless` is for a directory that has no store: then none is created, and the node can change nothing.
 */
export const openOffline = async (
  home: Home,
  layers: NodeLayers,
  settings: NodeSettings,
  { isStoreless = false } = {},
): Promise<Node> => {
  const network = await readHomeNetwork(home);
  const { signer, seed } = await readIdentity(home);
  const store = isStoreless ? noStore : await openStore(home.storePath);
  const opening = isStoreless ? peekNotes(home) : openNotes(home, store);
  const notes = await opening.catch(async (error: unknown) => {
    await store.close();
    throw error;
  });
  try {
    const host = createHost({
      store,
      transport: lazyTransport(home, seed),
      log: openLog(),
      logLevelMin: 'error',
    });
    const remembered = await glance(home, layers, signer.did);
    return await createNode({
      host,
      network,
      signer,
      layers,
      settings,
      commandLines,
      notes,
      addressBook: addressBookOf(home),
      tracksDelivery: true,
      awaitedPeers: 'none',
      ...remembered,
    });
  } catch (error) {
    await store.close();
    await notes.close();
    throw error;
  }
};

/** Components without which a node goes on. */
const SPARE: readonly string[] = ['discovery', 'operations'];

/**
 * The log level of an event. It is a warning only if the operator has to know of it. The command itself reports a
 * failure at the start, and a failure that ends the node.
 */
const levelOf = (event: SupervisionEvent, hasRun: boolean): LogLevel => {
  if (event.event === 'failed' || event.event === 'lost') {
    return hasRun && SPARE.includes(event.name) ? 'warn' : 'debug';
  }
  return event.event === 'resting' ? 'info' : 'debug';
};

/** A daemon that is not started yet; `start` resolves as Supervisor.start does. */
const createDaemon = (options: DaemonOptions) => {
  const { host, node, network, discovery, operations, all } = componentsOf(
    options,
    (): void => void supervisor.stop(),
  );
  let hasRun = false;
  const supervisor = createSupervisor({
    components: all,
    after,
    now: () => performance.now(),
    endMsMax: END_MS_MAX,
    tell(event, reason) {
      hasRun ||= event.event === 'running';
      const { event: what, ...fields } = event;
      const subject = 'name' in event ? 'component' : 'daemon';
      host.current?.log(levelOf(event, hasRun), `${subject}_${what}`, {
        ...fields,
        ...(reason && { reason }),
      });
    },
  });
  return {
    start: () => supervisor.start(),
    stop: () => supervisor.stop(),
    ended: supervisor.ended,
    get node() {
      return node.value;
    },
    get address() {
      return network.value;
    },
    get control() {
      return operations.current;
    },
    get multicastUnavailable() {
      return discovery.current?.unavailable;
    },
  };
};

/** Starts everything; on a failure closes what was open and rejects with the Fault. */
export const startDaemon = async (options: DaemonOptions): Promise<Daemon> => {
  const daemon = createDaemon(options);
  if ((await daemon.start()) === 'running') return daemon;
  const { cause } = await daemon.ended;
  throw cause ?? new Error('the daemon ended before it ran');
};

/**
 * Calls `leave` on a signal to stop, or when the parent process is gone. Returns a function that stops watching the
 * parent.
 */
const onLeave = (parentWatched: boolean, leave: () => void): (() => void) => {
  // These listeners are never removed: a second signal must not cut the shutdown short, which has its own time limit.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, leave);
  if (parentWatched) {
    process.once('disconnect', leave);
    // The parent may have gone while this program was still loading. Its `disconnect` event is not repeated.
    if (!process.connected) leave();
  }
  // A listener on the channel to the parent would keep the process alive.
  return () => void process.off('disconnect', leave);
};

/** Exits the process if a component did not finish in time. Otherwise throws the error that ended the node, if any. */
const finish = ({ cause, overdue }: Ending): void => {
  if (overdue.length > 0) {
    process.stderr.write(`given up after ${END_MS_MAX} ms: ${overdue.join(', ')}\n`);
    process.exit(1);
  }
  if (cause) throw cause;
};

/**
 * Runs until a signal asks the daemon to stop, or its parent process is gone. Resolves when all is closed. Rejects with
 * Fault `store_failed` if a failure of the store ended it.
 */
export const untilStopped = async (daemon: Daemon, parentWatched: boolean): Promise<void> => {
  const forget = onLeave(parentWatched, () => void daemon.stop());
  const ending = await daemon.ended;
  forget();
  finish(ending);
};

/**
 * Starts a daemon and runs it like `untilStopped`. A signal during the start closes what is open by then. `running` is
 * called once everything is up. Resolves to whether that happened, or rejects with the error that ended the daemon.
 */
export const runDaemon = async (
  options: DaemonOptions,
  parentWatched: boolean,
  running: (daemon: Daemon) => void,
): Promise<boolean> => {
  const daemon = createDaemon(options);
  const forget = onLeave(parentWatched, () => void daemon.stop());
  const how = await daemon.start();
  if (how === 'running') running(daemon);
  const ending = await daemon.ended;
  forget();
  finish(ending);
  return how === 'running';
};
