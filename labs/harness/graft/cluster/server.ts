/**
 * The process of one server in `npm run lab 15 graft`. It runs the learner's Raft and service with a real file and real
 * connections, and guards against their exceptions, endless loops and use of memory.
 */
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { messageOf } from '#contracts/faults.ts';
import type { CreateRaft, CreateService, PersistentState } from '#contracts/raft.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { discardFolder } from '#start/busy-files.mjs';
import type { Answer } from '../../raft-world/client.ts';
import { SETTINGS } from '../../raft-world/run.ts';
import type { Program } from '../../raft-world/server.ts';
import { guardedLayers, watched, type Watch } from '../guard.ts';
import { failed, guardProcess, partsOf, type Graft } from '../guarding.ts';
import { NODE } from '../limits.ts';
import { createHost, type Host } from './host.ts';
import { openLinks, type Links } from './links.ts';
import { NAMES, type Order, type Report, type Setup } from './protocol.ts';

const FIRST_BOOT: PersistentState = { currentTerm: 0, votedFor: null, log: [] };
/** The pause between two batches. */
const BATCH_MS = 5;

/** Sends a report. An error is ignored, because it means that the parent is gone, and `disconnect` follows. */
const report = (message: Report): void => void process.send!(message, () => {});

const programOf = async (graft: Graft): Promise<Program> => {
  const watch: Watch = { ...guardProcess(NODE), failed };
  const parts = watched(watch, 'create', () => partsOf(graft, watch));
  const raft = parts['raft']!['create'] as CreateRaft;
  const service = parts['service']!['create'] as CreateService;
  return guardedLayers({ raft, service }, watch);
};

/** Group commit: one write makes a whole batch durable, and only then do its messages leave. */
const flushForEver = async (host: Host, links: Links, file: string): Promise<never> => {
  let last = host.take();
  for (;;) {
    const beganAtMs = performance.now();
    await setTimeout(BATCH_MS);
    const batch = host.take();
    const { disk, outbox, state, isPaused, unstored } = batch;
    if (disk !== last.disk) await writeFileDurably(file, disk, 0o600);
    const batchMs = Math.round(performance.now() - beganAtMs);
    if (batchMs > SETTINGS.heartbeatMs) report({ type: 'slow', batchMs });
    if (state !== last.state || isPaused !== last.isPaused)
      report({ type: 'state', state, isPaused });
    for (const [to, messages] of outbox) {
      if (NAMES.includes(to)) links.send(to, [...messages]);
      else
        for (const json of messages) report({ type: 'answer', answer: JSON.parse(json) as Answer });
    }
    if (unstored && !last.unstored) report({ type: 'unstored', promised: unstored });
    last = batch;
  }
};

const run = async (): Promise<void> => {
  const [setup] = (await once(process, 'message')) as [Setup];
  const { name, directory, graft } = setup;
  // The parent was killed, so it cannot clean up.
  process.on('disconnect', () => {
    discardFolder(directory);
    process.kill(process.pid, 'SIGKILL');
  });
  const folder = join(directory, name);
  if (!existsSync(folder)) mkdirSync(folder);
  const file = join(folder, 'raft.json');
  const stored = existsSync(file)
    ? (JSON.parse(readFileSync(file, 'utf8')) as PersistentState)
    : FIRST_BOOT;
  const host = createHost(name, await programOf(graft), stored, report);
  const links = await openLinks(setup, homeAt(folder), host.receive);
  process.on('message', (order: Order) => {
    if (order.type === 'addresses') links.update(order.addresses);
    if (order.type === 'start') host.start(order.awaitsLeader);
    if (order.type === 'request') host.request(order.command);
    if (order.type === 'slowdown') host.slowDown(order.factor);
    if (order.type === 'pause') host.pause();
  });
  report({ type: 'listening', address: links.address });
  await flushForEver(host, links, file);
};

// Exceptions of the learner's code do not arrive here, because they end the process at once.
await run().catch((error: unknown) => report({ type: 'environment', reason: messageOf(error) }));
