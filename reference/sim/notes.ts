/**
 * Simulates the note that a node keeps next to its store, to detect lost records and a copied data directory (see
 * `contracts/acknowledged.ts`). The note outlives the node, as its disk does.
 *
 * A note is durable at once. A crash between a commit and its note is the same as a crash right after the commit, which
 * `disk.ts` simulates. The effect of a crash on the note's file is tested with `files.ts`.
 */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { Json } from '#contracts/identifiers.ts';

export interface SimulatedNotes {
  open(): HomeNotes;
  /** The current note, as a backup. */
  copy(): Json | undefined;
  /** Restores a backup of the note. If there is one, the node will see its data directory as copied or restored. */
  restore(backup: Json | undefined): void;
}

export const createNotes = (): SimulatedNotes => {
  let kept: Json | undefined;
  let isInPlace = true;
  return {
    open() {
      let settles = isInPlace;
      return {
        found: kept,
        isInPlace,
        write(note, done) {
          kept = note;
          isInPlace = settles;
          done();
        },
        settle() {
          settles = true;
        },
        unsettle() {
          settles = false;
        },
        close: () => Promise.resolve(),
      };
    },
    copy: () => kept,
    restore(backup) {
      kept = backup;
      isInPlace = backup === undefined;
    },
  };
};
