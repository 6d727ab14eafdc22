/** A home without a key file: whether it has data of a lost key, and what its owner can do then. */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import { talliesIn } from '#reference/node/durable/acknowledging.ts';
import { quoted } from '#reference/terminal/text.ts';
import type { Home } from './home.ts';

/** How many records of ledgers and stewards the store must hold; 0 if the home has no such note. */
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

/** The refusal for such a home. `join` goes on with the command that a steward types. */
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
