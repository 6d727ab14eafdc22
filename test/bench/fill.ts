/** A data directory of the first member whose store has many entries, for benchmarks. */
import type { Json } from '#contracts/identifiers.ts';
import { BATCH_MAX } from '#contracts/messages.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { TOPIC, entriesOf, type Cooperative } from '#test/support/cooperative.ts';
import { openNode } from '#test/support/rig.ts';
import { makeHome } from './running-node.ts';

/**
 * Makes the data directory, and stores `count` entries as a running node does. Their signatures are valid, so that
 * check is skipped.
 */
export const fill = async (
  cooperative: Cooperative,
  folder: string,
  count: number,
): Promise<Home> => {
  const home = await makeHome(cooperative, 0, folder);
  const more = { notes: await openAcknowledged(folder), verify: () => true };
  const { node } = await openNode({ cooperative, member: 0, folder: home.storePath, more });
  const batch: unknown[] = [];
  for (const entry of entriesOf(cooperative, count)) {
    if (batch.push(entry) < BATCH_MAX) continue;
    await node.imported(TOPIC, batch.splice(0) as Json[]);
  }
  await node.imported(TOPIC, batch as Json[]);
  // Its own entries came from outside, so the node doubts that it has them all.
  await node.claim();
  await node.stop();
  return home;
};
