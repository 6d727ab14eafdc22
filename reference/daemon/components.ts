/**
 * Declares the components of a running node, in the order in which they open. To add one, write it beside those that it
 * needs, and put it into the list.
 *
 * The key and the genesis are read before the store opens, so that a directory without them stays unchanged. Trust, the
 * ledger and gossip are parts of `node`: they hold no open resource, and get their first state from the store. The
 * components that others on the machine or the network can see open last, and close first.
 */
import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Candidate, DurableStore, LogLevel } from '#contracts/host.ts';
import type { LayerReport, NodeLayers } from '#contracts/layers.ts';
import { PROTOCOL } from '#contracts/messages.ts';
import type { Node } from '#contracts/node.ts';
import type { NodeSettings } from '#contracts/settings.ts';
import { startMdns } from '#reference/host/mdns/mdns.ts';
import { diskAdvice } from '#reference/host/disk-advice.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { createHost, openLog, type LogSink } from '#reference/host/host.ts';
import { openStore } from '#reference/host/level-store.ts';
import { isOpenToOthers } from '#reference/host/private-file.ts';
import { createNode } from '#reference/node/node.ts';
import { leaversMaxOf } from '#reference/node/peers/peering.ts';
import { createComponent } from '#reference/host/supervision/component.ts';
import type { RestartPolicy } from '#reference/host/supervision/supervision.ts';
import { createMetricStore } from '#reference/host/telemetry/metric-store.ts';
import { observeProcess } from '#reference/host/telemetry/process.ts';
import { parseAddress } from '#reference/host/transport/address.ts';
import { checkStoreIdentity } from '#reference/node/durable/store-identity.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import { dataWords, type Home } from './home/home.ts';
import { openNotes, readHomeNetwork, readIdentity } from './home/key-and-genesis.ts';
import { recall } from './home/remembered.ts';
import { indexInBackground } from './payment-index.ts';
import { blockedPortAdvice, isBlockedPort } from './serving/blocked-ports.ts';
import type { Changes } from './serving/changes.ts';
import { portOf } from './serving/client.ts';
import { startControl, type ControlServer } from './serving/control.ts';
import { openTransport, type TransportKind } from './transports.ts';

export interface DaemonOptions {
  readonly home: Home;
  readonly layers: NodeLayers;
  /** Reports on the layers that a learner wrote, if there are any. */
  readonly layerReport?: () => LayerReport;
  readonly settings: NodeSettings;
  /** The default is `quic`. */
  readonly transport?: TransportKind;
  /** `host:port`; port 0 lets the kernel choose. */
  readonly listen: string;
  /** The addresses to dial. Any node that answers there is accepted as the peer. */
  readonly peers: readonly Candidate[];
  /** Starts the node in place of `listen` and `peers`, and gives the bound address. The store is locked by then. */
  readonly connect?: (node: Node) => Promise<string>;
  readonly addressBook?: Node['addressBook'];
  /** mDNS uses all interfaces, or the one with this address. Undefined turns mDNS off. */
  readonly multicast: { readonly interface?: string } | undefined;
  readonly logLevel: LogLevel;
  /** Default: standard error. */
  readonly log?: LogSink;
  /** TCP port of the control server; 0 lets the kernel choose. `none`: there is no such server. */
  readonly controlPort?: number | 'none';
  /** A queue that the control server shares with the program that started the node, so changes run one at a time. */
  readonly changes?: Changes;
  /** Gives the store that the node uses in place of the opened one. A benchmark records the commits with it. */
  readonly wrapStore?: (store: DurableStore) => DurableStore;
}

/**
 * The restart policy for components that the node can do without. After five restarts in ten minutes, a further failure
 * makes the node go on without the component.
 */
export const RESTARTS: RestartPolicy = {
  restMsMin: 250,
  restMsMax: 30_000,
  restartsMax: 5,
  windowMs: 600_000,
};

const writeControl = async (home: Home, control: ControlServer, token: string): Promise<void> => {
  const text = JSON.stringify({ address: control.address, token, pid: process.pid });
  await writeFileDurably(home.tokenPath, token, 0o600);
  // The file is written atomically, because another process may be waiting to read it.
  await writeFileDurably(home.controlPath, `${text}\n`, 0o600);
};

/** Declares everything and opens nothing. `stop` is called if the operator asks the control server for it. */
export const componentsOf = (options: DaemonOptions, stop?: () => void) => {
  const { home, layers, settings, listen, multicast, controlPort = 0, changes } = options;
  const { wrapStore = (store) => store } = options;

  const identity = createComponent({
    name: 'identity',
    open: async () => ({ network: await readHomeNetwork(home), ...(await readIdentity(home)) }),
  });

  const storage = createComponent({
    name: 'storage',
    open: async () => wrapStore(await openStore(home.storePath)),
    close: (store) => store.close(),
  });

  const transport = createComponent({
    name: 'transport',
    needs: [identity],
    open: () =>
      openTransport({
        kind: options.transport ?? 'quic',
        home,
        seed: identity.value.seed,
        inboundLinksMax: settings.peering.linksMax + leaversMaxOf(settings.peering.linksMax),
        warned: (event, reason) => host.current?.log('warn', event, { reason }),
      }),
    close: (opened) => opened.close(),
  });

  const host = createComponent({
    name: 'host',
    needs: [storage, transport],
    open() {
      const telemetry = createMetricStore({
        now: () => performance.timeOrigin + performance.now(),
      });
      observeProcess(telemetry);
      return createHost({
        store: storage.value,
        transport: transport.value,
        telemetry,
        log: options.log ?? openLog(),
        logLevelMin: options.logLevel,
      });
    },
    close: (real) => real.halt(),
  });

  const node = createComponent({
    name: 'node',
    needs: [identity, host],
    async open(died) {
      const { network, signer } = identity.value;
      // With a wrong key the snapshot is refused too, but moving it away would not help.
      checkStoreIdentity(storage.value, network.id, signer.did);
      const remembered = await recall(home, layers, signer.did, host.value.log);
      const created = await createNode({
        host: host.value,
        network,
        signer,
        layers,
        addressBook: options.addressBook,
        layerReport: options.layerReport,
        settings,
        commandLines,
        notes: await openNotes(home, host.value.store),
        tracksDelivery: true,
        awaitedPeers: 'dialled',
        ...remembered,
      });
      created.watch((event) => {
        if (event.event === 'failed') died(new Fault('store_failed', event.reason));
      });
      return created;
    },
    close: (created) => created.stop(),
  });

  /** Its value is the address that was bound. */
  const network = createComponent({
    name: 'network',
    needs: [node],
    async open() {
      const address = await (options.connect?.(node.value) ??
        node.value.start(listen, options.peers));
      void indexInBackground(node.value);
      return address;
    },
    close: () => node.value.stop(),
  });

  const discovery = createComponent({
    name: 'discovery',
    needs: [node, network],
    restart: RESTARTS,
    whenLost: 'go_on',
    open: (died) =>
      startMdns({
        self: node.value.did,
        version: PROTOCOL,
        address: network.value,
        certificate: () => parseAddress(node.value.address ?? network.value)?.certificate,
        discovery: layers.discovery({ self: node.value.did }),
        report: (event) => {
          if (event.event === 'found') node.value.meet({ address: event.address, did: event.did });
          else node.value.lose(event.did, event.address);
        },
        searching: (search) => node.value.searching(search),
        unlike: (peer, address) => node.value.unlike(peer, address),
        isLinked: (peer) => node.value.peers().some(({ did }) => did === peer),
        // Only a connection can prove whether another node has our key.
        doubled: (address) => node.value.meet({ address, did: node.value.did }),
        // If two nodes announced the same key, peers would switch back and forth between them.
        isHiding: () => node.value.home().objection?.status === 'key_elsewhere',
        died: (reason) => died(new Error(reason)),
        ...multicast,
      }),
    close: (mdns) => mdns.close(),
  });

  const operations = createComponent({
    name: 'operations',
    needs: [storage, host, node],
    restart: RESTARTS,
    whenLost: 'go_on',
    async open(died) {
      const warn = (event: string, reason: string): void =>
        host.value.log('warn', event, { reason });
      const token = randomBytes(32).toString('base64url');
      const control = await startControl(node.value, token, {
        died,
        stop,
        mailbox: layers.mailbox,
        store: storage.value,
        dataWords: dataWords(home),
        ...(controlPort !== 'none' && { port: controlPort }),
        ...(changes && { changes }),
      });
      try {
        await writeControl(home, control, token);
      } catch (error) {
        await control.close();
        throw new Fault(
          'store_failed',
          `${home.controlPath} cannot be written (${messageOf(error)}): ${diskAdvice(error)}`,
          { cause: error },
        );
      }
      if (await isOpenToOthers(home.controlPath)) {
        warn(
          'token_open',
          `other users of this machine may read ${home.controlPath}, and can pay in your name while this node runs: this disk keeps no file modes`,
        );
      }
      const port = portOf(control);
      if (isBlockedPort(port)) warn('page_blocked', blockedPortAdvice(port));
      return control;
    },
    async close(control) {
      // If the folder has become read-only, the files stay. That is harmless, because clients do not call a dead
      // process.
      const files = [home.controlPath, home.tokenPath];
      await Promise.allSettled(files.map((path) => rm(path, { force: true })));
      await control.close();
    },
  });

  return {
    host,
    node,
    network,
    discovery,
    operations,
    all: [
      identity,
      storage,
      transport,
      host,
      node,
      network,
      ...(multicast ? [discovery] : []),
      ...(controlPort === 'none' ? [] : [operations]),
    ],
  };
};
