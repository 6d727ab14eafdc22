/** The baseline of a node's durable writes: a bare LevelDB and a bare `acknowledged.json`, which get the same writes. */
import { mkdir } from 'node:fs/promises';
import type { DurableStore, Write } from '#contracts/host.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { commitDurably, openStore } from '#test/support/rig.ts';

export interface Mirror {
  /** Wraps the store of the node, to record the commits that have records. Nobody waits for the others. */
  readonly wrapStore: (store: DurableStore) => DurableStore;
  /** Makes each recorded commit durable, and then its note. Forgets them. */
  readonly repeat: () => Promise<void>;
  readonly close: () => Promise<void>;
}

export const openMirror = async (folder: string): Promise<Mirror> => {
  await mkdir(folder);
  const bare = await openStore(homeAt(folder).storePath);
  const notes = await openAcknowledged(folder);
  const commits: (readonly Write[])[] = [];

  /** A line of that file fills a block of the disk, whatever the note says. */
  const writeNote = (): Promise<void> =>
    new Promise((resolve, reject) => {
      notes.write(null, (error) => (error ? reject(error) : resolve()));
    });

  return {
    wrapStore: (store) => ({
      ...store,
      commit(writes, done) {
        if (writes.some(({ key }) => key.startsWith('record/'))) commits.push(writes);
        store.commit(writes, done);
      },
    }),
    async repeat() {
      for (const writes of commits.splice(0)) {
        await commitDurably(bare, writes);
        await writeNote();
      }
    },
    close: async () => void (await Promise.all([bare.close(), notes.close()])),
  };
};
