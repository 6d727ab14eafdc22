/**
 * `murmuration-kit/node`: runs a complete node of the kit in your own process.
 *
 * The node prints nothing, handles no signals, and leaves nothing open after `stop`. Several nodes can run in one
 * process. By default, only this computer can reach the node.
 */
import { realpath } from 'node:fs/promises';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import { readSettings } from '#reference/config.ts';
import { END_MS_MAX, startDaemon } from '#reference/daemon/daemon.ts';
import { createChanges } from '#reference/daemon/serving/changes.ts';
import { checkPeers, TRANSPORTS } from '#reference/daemon/transports.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { nameFault, normalName } from '#reference/layers/shared/names/names.ts';
import { eventView } from '#reference/operations/events.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { isMethod, methods, prepareMethod } from '#reference/operations/methods.ts';
import { ownAddressesOf } from '#reference/operations/network/reachable.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { asNodeError, NodeError, withNodeErrors, type NodeErrorCode } from './nodes/errors.ts';
import { createReader, type NodeEvent, type Reader } from './nodes/events.ts';
import { filesOf, type KeyOptions } from './nodes/homes.ts';
import type { NodeMethods } from './nodes/methods.ts';

export type { Did, RecordId } from '#contracts/identifiers.ts';
export type * from './nodes/council-types.ts';
export type { NodeErrorCode } from './nodes/errors.ts';
export type { NodeEvent } from './nodes/events.ts';
export { createHome, foundNetwork, joinNetwork } from './nodes/homes.ts';
export type { Founding, FoundingCurrency, Home, JoinedHome, KeyOptions } from './nodes/homes.ts';
export type * from './nodes/ledger-types.ts';
export type { NodeMethods } from './nodes/methods.ts';
export type * from './nodes/network-types.ts';
export { NodeError };

const DELIVERY_MS_DEFAULT = 15_000;
/** How long `stop` waits for a peer to confirm the payments of this run. */
const GRACE_MS = 1_500;

/** The options of `startNode`. */
export interface NodeOptions extends KeyOptions {
  /**
   * The address to listen on, as `host:port`. With port 0, the system chooses the port. By default, only this computer
   * can dial the node. With `mdns`, computers of the local network can dial it too.
   */
  readonly listen?: string | undefined;
  /** The addresses to dial, as `host:port`. For WebTransport, the form is `host:port/hash`. */
  readonly peers?: readonly string[] | undefined;
  /**
   * Asks the stewards (the members who decide on admissions) to admit this node's key under this name, unless it is
   * already a member. Give a steward the key's fingerprint, which is in the field `newcomer` of `network.status`.
   */
  readonly wishedName?: string | undefined;
  /**
   * Turns on discovery by mDNS. `true` uses every network interface. An IPv4 address selects one interface. Default:
   * false.
   */
  readonly mdns?: boolean | string | undefined;
  /**
   * Turns on peer exchange: members see the address of this node, and it dials some of them. `false` also withdraws an
   * address that an earlier run has shared. By default, the node does neither.
   */
  readonly shared?: boolean | undefined;
  /** The transport of the links (connections). Only nodes with the same transport can connect. Default: `quic`. */
  readonly transport?: 'quic' | 'webtransport' | undefined;
  /**
   * Starts the control server for the commands of `murmuration-kit node`, the live page and Prometheus. It listens on a
   * TCP port of 127.0.0.1, and requires a token that only your user can read. Default: false.
   */
  readonly control?: boolean | undefined;
  /** Settings by name, such as `{ linksMax: 32 }`. See `modules/manual/settings-and-limits.md`. */
  readonly settings?: { readonly [name: string]: number } | undefined;
  /** Called with each warning, as a line of JSON. By default, warnings are dropped. */
  readonly log?: ((line: string) => void) | undefined;
}

/** A node that runs in this process. The caller must call `stop` to release its files and ports. */
export interface RunningNode {
  readonly did: Did;
  /** The address on which the node listens. Other nodes can use it in their option `peers`. */
  readonly address: string;
  /**
   * Calls one of the `NodeMethods`, and resolves with a copy of the answer. Methods that change the node run one at a
   * time, in the order of the calls. Rejects with a `NodeError`.
   */
  ask<Name extends keyof NodeMethods>(
    method: Name,
    ...params: Parameters<NodeMethods[Name]>
  ): Promise<ReturnType<NodeMethods[Name]>>;
  /**
   * All events from this call on, for a `for await` loop. The loop ends when the node stops. During its last events, `ask`
   * already rejects with `node_not_running`.
   */
  events(): AsyncIterableIterator<NodeEvent>;
  /**
   * Resolves when each payment that this node has made so far, including those of earlier runs, is known to be stored
   * on a peer. Rejects with a `NodeError`: `deadline_exceeded` after `timeoutMs` (default: 15 000), or
   * `node_not_running` if the node stops first. The payments then stay stored and are sent over a later link, so do not
   * pay again.
   */
  waitForDelivery(options?: { readonly timeoutMs?: number | undefined }): Promise<void>;
  /**
   * Closes every link, file and port. Safe to call twice. If the node has paid in this run, and has a peer or looks for
   * one, it first waits up to 1.5 seconds for the delivery. Only `waitForDelivery` reports whether that succeeded.
   */
  stop(): Promise<void>;
  /**
   * Resolves when the node has ended: with undefined after `stop`, or with the error that ended the node. If a part of
   * the node does not close within five seconds, the error has the code `deadline_exceeded`.
   */
  readonly stopped: Promise<Error | undefined>;
}

/**
 * The key of the set of data directories whose nodes run in this process. The lock of the store keeps only other
 * processes out. The set is global, because a process may have loaded the kit twice.
 */
const RUNNING = Symbol.for('murmuration-kit running homes');
const shared = globalThis as { [RUNNING]?: Set<string> };
const running = (shared[RUNNING] ??= new Set());

const start = async (directory: string, options: NodeOptions): Promise<RunningNode> => {
  const { peers = [], mdns = false, transport = 'quic', control, log, wishedName } = options;
  const { listen = `${mdns === true ? '0.0.0.0' : mdns || '127.0.0.1'}:0` } = options;
  if (!TRANSPORTS.includes(transport)) {
    throw new Fault('usage', `transport: expected ${TRANSPORTS.join(' or ')}, got ${transport}`);
  }
  checkPeers(transport, peers);
  const fault = wishedName === undefined ? undefined : nameFault(wishedName);
  if (fault !== undefined) throw new Fault('usage', `wishedName: ${fault}`);
  const dials = peers.map((address) => ({ address, did: undefined }));
  const settings = readSettings(options.settings);
  const home = await filesOf(directory, options);
  // Symbolic links are resolved, because they lead to the same store. A missing folder is reported later.
  const place = await realpath(home.directory).catch(() => home.directory);
  if (running.has(place)) {
    throw new Fault('store_locked', `the node in ${home.directory} runs already, in this program`);
  }
  running.add(place);
  const changes = createChanges({ createMailbox: referenceLayers.mailbox });
  const daemon = await startDaemon({
    home,
    layers: referenceLayers,
    settings,
    transport,
    listen,
    peers: dials,
    async connect(node) {
      const bound = await node.start(listen, dials);
      if (options.shared) node.peerExchange.start(() => ownAddressesOf(node));
      else if (options.shared === false) node.peerExchange.withdraw();
      if (wishedName !== undefined) await requestToJoin(node, normalName(wishedName));
      return bound;
    },
    multicast: mdns === false ? undefined : mdns === true ? {} : { interface: mdns },
    logLevel: 'warn',
    // `log` runs in a microtask, so that its exceptions reach the program and do not break the node.
    log: {
      write: (line) => log && queueMicrotask(() => log(line)),
      close: () => Promise.resolve(),
    },
    controlPort: control ? 0 : 'none',
    changes,
  }).catch((error: unknown) => {
    running.delete(place);
    throw error;
  });
  // The node is saved here, because the daemon drops its reference to it when it closes.
  const { node, address } = daemon;
  const readers = new Set<Reader>();
  let hasSigned = false;
  node.watch((event) => {
    hasSigned ||= event.event === 'delivered' && event.record.author === node.did;
    if (readers.size === 0) return;
    const view = eventView(node, event);
    if ('reason' in view) view.reason &&= commandsHere(view.reason);
    for (const reader of readers) reader.tell(structuredClone(view) as NodeEvent);
  });
  let isStopping = false;
  const stopped = daemon.ended.then(({ cause, overdue }) => {
    running.delete(place);
    isStopping = true;
    changes.close();
    for (const reader of readers) reader.end();
    return cause === undefined && overdue.length > 0
      ? new NodeError('deadline_exceeded', `not closed after ${END_MS_MAX} ms: ${overdue.join()}`)
      : asNodeError(cause);
  });

  const stop = async (): Promise<void> => {
    isStopping = true;
    changes.close();
    const known = node.peers().length + node.dials().length + node.peerExchange.addresses().size;
    if (hasSigned && (mdns !== false || known > 0)) {
      // If the node has failed, `stopped` reports it.
      await node.waitForDelivery(GRACE_MS).catch(() => false);
    }
    await daemon.stop();
  };

  return {
    did: node.did,
    address,
    async ask(method, ...[params]) {
      if (isStopping) throw new NodeError('node_not_running', 'this node was stopped');
      const call = prepareMethod(method, params);
      const run = () => call(node);
      const answer = await withNodeErrors(() =>
        isMethod(method) && methods[method].changes ? changes.ask(run) : run(),
      );
      if (!answer.ok) throw new NodeError(answer.status as NodeErrorCode, answer.reason);
      return structuredClone(answer.value) as ReturnType<NodeMethods[typeof method]>;
    },
    events() {
      const reader = createReader(() => readers.delete(reader));
      if (isStopping) reader.end();
      else readers.add(reader);
      return reader.events;
    },
    async waitForDelivery({ timeoutMs = DELIVERY_MS_DEFAULT } = {}) {
      if (!Number.isFinite(timeoutMs) || timeoutMs < 0) {
        throw new NodeError(
          'params_invalid',
          `timeoutMs: expected a finite number from 0, got ${timeoutMs}`,
        );
      }
      if (await withNodeErrors(() => node.waitForDelivery(timeoutMs))) return;
      throw new NodeError(
        'deadline_exceeded',
        `after ${timeoutMs} ms, some of your payments are not known to have reached a peer. They are stored, and go out with a later link: do not pay again`,
      );
    },
    stop,
    stopped,
  };
};

/**
 * Starts the node of a data directory that `createHome` made. The caller must first found or join a network, with
 * `foundNetwork` or `joinNetwork`. Rejects with a `NodeError`, whose codes include:
 *
 * - `store_locked`: the node is already running.
 * - `network_missing`: the data directory belongs to no network.
 * - `port_in_use`: another socket uses the port.
 * - `transport_unavailable`: the package for QUIC is not installed.
 */
export const startNode = (directory: string, options: NodeOptions = {}): Promise<RunningNode> =>
  withNodeErrors(() => start(directory, options));
