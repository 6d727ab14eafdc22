/** The process that `start` measures: `node FOLDER` opens a node there, `read FOLDER` only reads. */
import { existsSync, readFileSync } from 'node:fs';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { AUTHORS, CURRENCY, foundCooperative } from '#test/support/cooperative.ts';
import { sink, timedAsync } from './measure.ts';
import { openNode, openStore } from '#test/support/rig.ts';

/** What the process says on its way out. One that only reads has only the first figure. */
export interface Started {
  readonly tookMs: number;
  readonly paidMs: number;
  readonly checkedMs: number;
  /** Resident when the node answers. The other three are measured when all records are checked. */
  readonly startedBytes: number;
  readonly heapBytes: number;
  readonly residentBytes: number;
  readonly fileBytes: number;
}

const STATUS = '/proc/self/status';

const readAll = async (folder: string): Promise<void> => {
  const store = await openStore(`${folder}/store`);
  for await (const [, text] of store.load('record/')) sink.last = JSON.parse(text);
  await store.close();
};

const memory = (): Pick<Started, 'heapBytes' | 'residentBytes' | 'fileBytes'> => {
  for (let round = 0; round < 4; round++) globalThis.gc?.();
  const { heapUsed, external, rss } = process.memoryUsage();
  const status = existsSync(STATUS) ? readFileSync(STATUS, 'utf8') : '';
  const fileBytes = 1_024 * Number(/RssFile:\s*(\d+)/.exec(status)?.[1] ?? 0);
  return { heapBytes: heapUsed + external, residentBytes: rss, fileBytes };
};

const startNode = async (folder: string): Promise<Started> => {
  const cooperative = foundCooperative(AUTHORS);
  const beganAt = performance.now();
  const more = { notes: await openAcknowledged(folder) };
  const { node } = await openNode({ cooperative, member: 0, folder: `${folder}/store`, more });
  const tookMs = performance.now() - beganAt;
  const startedBytes = memory().residentBytes;
  const to = cooperative.members[1]!.signer.did;
  const payingMs = await timedAsync(async () => {
    const paid = await node.pay({ currency: CURRENCY, to, amount: 1n });
    if (!paid.ok) throw new Error(paid.reason);
  });
  const checkingMs = await timedAsync(async () => {
    if (!(await node.check())) throw new Error('the store is damaged');
  });
  const paidMs = tookMs + payingMs;
  const started = { tookMs, paidMs, checkedMs: paidMs + checkingMs, startedBytes, ...memory() };
  await node.stop();
  return started;
};

const [, , what, folder] = process.argv;
if (what !== undefined && folder !== undefined) {
  const said =
    what === 'read' ? { tookMs: await timedAsync(() => readAll(folder)) } : await startNode(folder);
  console.log(JSON.stringify(said));
}
