/** The process that `start` measures: `node FOLDER` starts a node there, `read FOLDER` only reads. */
import { existsSync, readFileSync } from 'node:fs';
import { homeAt } from '#reference/daemon/home/home.ts';
import { CURRENCY } from '#test/support/cooperative.ts';
import { sink, timedAsync } from './measure.ts';
import { openStore } from '#test/support/rig.ts';
import { startNode } from './running-node.ts';

/** What the process says on its way out. Times count from its start. One that only reads has only the first figure. */
export interface Started {
  readonly tookMs: number;
  readonly paidMs: number;
  readonly checkedMs: number;
  /** The resident memory when the node answers. The other three sizes are measured when all records are checked. */
  readonly startedBytes: number;
  readonly heapBytes: number;
  readonly residentBytes: number;
  readonly fileBytes: number;
}

const STATUS = '/proc/self/status';

const readAll = async (folder: string): Promise<Pick<Started, 'tookMs'>> => {
  const store = await openStore(homeAt(folder).storePath);
  for await (const [, text] of store.load('record/')) sink.last = JSON.parse(text);
  const tookMs = performance.now();
  await store.close();
  return { tookMs };
};

const memory = (): Pick<Started, 'heapBytes' | 'residentBytes' | 'fileBytes'> => {
  for (let round = 0; round < 4; round++) globalThis.gc?.();
  const { heapUsed, external, rss } = process.memoryUsage();
  const status = existsSync(STATUS) ? readFileSync(STATUS, 'utf8') : '';
  const fileBytes = 1_024 * Number(/RssFile:\s*(\d+)/.exec(status)?.[1] ?? 0);
  return { heapBytes: heapUsed + external, residentBytes: rss, fileBytes };
};

const startAndCheck = async (folder: string): Promise<Started> => {
  const daemon = await startNode(homeAt(folder));
  const tookMs = performance.now();
  const { node } = daemon;
  const startedBytes = memory().residentBytes;
  const to = node.network.genesis.grants[1]!.account;
  const payingMs = await timedAsync(async () => {
    const paid = await node.pay({ currency: CURRENCY, to, amount: 1n });
    if (!paid.ok) throw new Error(paid.reason);
  });
  const checkingMs = await timedAsync(async () => {
    if (!(await node.check())) throw new Error('the store is damaged');
  });
  const paidMs = tookMs + payingMs;
  const started = { tookMs, paidMs, checkedMs: paidMs + checkingMs, startedBytes, ...memory() };
  await daemon.stop();
  return started;
};

const [, , what, folder] = process.argv;
if (what !== undefined && folder !== undefined) {
  console.log(JSON.stringify(await (what === 'read' ? readAll : startAndCheck)(folder)));
}
