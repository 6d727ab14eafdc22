/**
 * Handles a data directory (`Home`) without a key file: checks whether it has the data of a lost key, and says what its
 * owner can do then.
 */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import { talliesIn } from '#reference/node/durable/acknowledging.ts';
import { quoted } from '#reference/terminal/text.ts';
import type { Home } from './home.ts';

/**
 * How many records of the ledgers and the stewards the store must hold, according to `acknowledged.json`. It is 0
 * without such a note.
 */
export const acknowledgedCount = async ({ directory }: Home): Promise<number> => {
  const notes = await openAcknowledged(directory);
  const tallies = talliesIn(notes);
  await notes.close();
  return tallies ? tallies.founding.records + tallies.added.records : 0;
};

/** Whether a home has a store, a snapshot or acknowledged records. A node with a new key could use none of them. */
export const hasDataOfKey = async (home: Home): Promise<boolean> => {
  const { storePath, snapshotPath } = home;
  if (await hasStore(storePath)) return true;
  if ([snapshotPath, `${snapshotPath}.previous`].some(existsSync)) return true;
  return (await acknowledgedCount(home)) > 0;
};

/** The Fault for a home that has data but no key. The `join` that it suggests prints the command for a steward. */
export const lostKey = ({ keyPath, networkPath }: Home): Fault => {
  const network = existsSync(networkPath) ? quoted(networkPath) : 'FILE';
  const sentences = [
    `there is no key file ${keyPath}, and a new key cannot use the data in this directory`,
    'If you have a copy of the file, put it back',
    'If you have a backup, type "npm run node restore FILE data DIR" with a new directory. To keep your newer records, move its key.json here, and go on here',
    `If you have neither, type "npm run node join ${network} data DIR" with a new directory. The stewards can then replace your key, if they have a quorum without it`,
  ];
  return new Fault('key_missing', sentences.join('. '));
};
