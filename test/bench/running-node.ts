/** Nodes for benchmarks: the daemon that `start` runs, in this process, with default settings and without mDNS. */
import { mkdir } from 'node:fs/promises';
import { createPrinter } from '#reference/commands/node/serving/printing.ts';
import { readSettings } from '#reference/config.ts';
import {
  openOffline,
  startDaemon,
  type Daemon,
  type DaemonOptions,
} from '#reference/daemon/daemon.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import { writeNetwork } from '#reference/daemon/home/key-and-genesis.ts';
import { newsOf } from '#reference/daemon/serving/news.ts';
import { createKeyFile } from '#reference/host/key-file.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { eventView } from '#reference/operations/events.ts';
import type { Cooperative } from '#test/support/cooperative.ts';
import { sink } from './measure.ts';

/** Makes the data directory of a member. */
export const makeHome = async (
  { members, network }: Cooperative,
  member: number,
  folder: string,
): Promise<Home> => {
  const home = homeAt(folder);
  await mkdir(home.directory);
  await createKeyFile(home.keyPath, { seed: members[member]!.seed });
  await writeNetwork(home, network.genesis);
  // A key that was not made in its directory counts as copied until it is claimed.
  const node = await openOffline(home, referenceLayers, readSettings());
  await node.claim();
  await node.stop();
  return home;
};

/** Formats a line for each event as `start` does, and drops it. */
export const formatEvents = ({ node }: Daemon): void => {
  const print = createPrinter((line) => (sink.last = line));
  node.watch((event) => print(eventView(node, event), newsOf(node, event)));
};

/** The options with which `start` runs a node on loopback. */
export const optionsOf = (home: Home): DaemonOptions => ({
  home,
  layers: referenceLayers,
  settings: readSettings(),
  listen: '127.0.0.1:0',
  peers: [],
  multicast: undefined,
  logLevel: 'warn',
});

/** Starts the node of a data directory. */
export const startNode = async (
  home: Home,
  more: Pick<DaemonOptions, 'wrapStore'> = {},
): Promise<Daemon> => {
  const daemon = await startDaemon({ ...optionsOf(home), ...more });
  formatEvents(daemon);
  return daemon;
};
