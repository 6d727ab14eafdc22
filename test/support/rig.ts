/**
 * Nodes for tests: a LevelDB in a fresh folder, no network, the reference's layers and default settings. They lack
 * parts of a running node, such as its notes, so benchmarks time those of `test/bench/running-node.ts`.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Transport } from '#contracts/transport.ts';
import { readSettings } from '#reference/config.ts';
import { createHost } from '#reference/host/host.ts';
import { openStore } from '#reference/host/level-store.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import type { Node } from '#contracts/node.ts';
import { createNode } from '#reference/node/node.ts';
import type { NodeOptions } from '#reference/node/options.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import type { Cooperative } from './cooperative.ts';

/** Runs `work` with a fresh folder and removes it afterwards, however that went. */
export const withFolder = async <Value>(
  work: (folder: string) => Promise<Value>,
): Promise<Value> => {
  const folder = await mkdtemp(join(tmpdir(), 'murmuration-bench-'));
  try {
    return await work(folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};

/** Commits and waits for the disk. */
export const commitDurably = (store: DurableStore, writes: readonly Write[]): Promise<void> =>
  new Promise((resolve, reject) => {
    store.commit(writes, (error) => (error ? reject(error) : resolve()));
  });

/** The transport of a node that has no network. */
export const noTransport: Transport = {
  listen: (address) => Promise.resolve({ address, close: () => Promise.resolve() }),
  dial: (_address, _expected, done) => done({ status: 'unreachable', reason: 'no network' }),
  close: () => Promise.resolve(),
};

const silent = { write: () => undefined, close: () => Promise.resolve() };

export interface RigOptions {
  readonly cooperative: Cooperative;
  /** Which member the node is. */
  readonly member: number;
  readonly folder: string;
  /** More options of the node, such as its notes. */
  readonly more?: Partial<NodeOptions>;
}

/** Opens a node on the store in a folder; nothing is started yet. */
export const openNode = async (
  options: RigOptions,
): Promise<{ node: Node; store: DurableStore }> => {
  const { cooperative, member, folder } = options;
  const store = await openStore(folder);
  const host = createHost({ store, transport: noTransport, log: silent, logLevelMin: 'error' });
  const node = await createNode({
    host,
    network: cooperative.network,
    signer: cooperative.members[member]!.signer,
    layers: referenceLayers,
    settings: readSettings(),
    commandLines,
    ...options.more,
  });
  return { node, store };
};

export { openStore };
