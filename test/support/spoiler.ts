/**
 * Changes one byte after the other of a file in the store of a home, and opens the home each time:
 * `spoiler.ts HOME BACKUP FILE FIRST STEP`. Says each place before it is tried, and after it what is wrong.
 *
 * It is a process of its own, because a changed table may make an assertion in LevelDB fail, which ends the process.
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ledgerTopic } from '#contracts/identifiers.ts';
import { Fault } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import { readSettings } from '#reference/config.ts';
import { openOffline } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { referenceLayers } from '#reference/layers/layers.ts';

const [home = '', backup = '', file = '', first, step] = process.argv.slice(2);

const lengthOf = (node: Node): number =>
  node.knowledge(ledgerTopic('hours')).clock().get(node.did) ?? 0;

/** Restores the home in place from the backup: `acknowledged.json` keeps its inode, and the mark is not touched. */
const putBack = (): void => {
  rmSync(join(home, 'store'), { recursive: true });
  cpSync(join(backup, 'store'), join(home, 'store'), { recursive: true });
  writeFileSync(join(home, 'acknowledged.json'), readFileSync(join(backup, 'acknowledged.json')));
};

/** What is wrong with a node that opened: nothing where it has all payments, or says that some are missing. */
const faultOf = async (node: Node, payments: number): Promise<string> => {
  const length = lengthOf(node);
  if (length < payments && !node.home().loss) return `${length} payments and no word`;
  const { names } = node.network.genesis;
  const paid = await node.pay({ currency: 'hours', to: names['ben']!, amount: 1n });
  const isUsed = paid.ok && lengthOf(node) !== payments + 1;
  return isUsed ? `signed number ${lengthOf(node)} again` : '';
};

/** A store that cannot be opened is told, and what to do. */
const tried = async (payments: number): Promise<string> => {
  try {
    const node = await openOffline(homeAt(home), referenceLayers, readSettings());
    try {
      return await faultOf(node, payments);
    } finally {
      await node.stop();
    }
  } catch (error) {
    return error instanceof Fault ? '' : String(error);
  }
};

putBack();
const whole = await openOffline(homeAt(home), referenceLayers, readSettings());
const payments = lengthOf(whole);
await whole.stop();
const bytes = readFileSync(join(backup, 'store', file));
for (let at = Number(first); at < bytes.length; at += Number(step)) {
  putBack();
  const changed = Buffer.from(bytes);
  changed[at]! ^= 1 << (at % 8);
  writeFileSync(join(home, 'store', file), changed);
  process.stdout.write(`${at} `);
  process.stdout.write(`${await tried(payments)}\n`);
}
