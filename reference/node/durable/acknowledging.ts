/**
 * Keeps the file `acknowledged.json`, with which a node detects that its store has lost records. The node treats a
 * commit as durable only when `acknowledged.json` counts the commit's records too.
 *
 * A damaged store can lose whole commits and still look consistent. So the node keeps `acknowledged.json`, the _note_,
 * outside of the store. It contains _tallies_: the count and checksum of the records (`tally.ts`). Every commit takes
 * three steps:
 *
 *   1. the store syncs the writes
 *   2. the note with the new tallies is synced
 *   3. `done` runs: only now may the node confirm a payment, or send it to a peer
 *
 * The note therefore counts every acknowledged record, and never more than the store has held. It also keeps what the
 * signing guard must remember after a restart (`authoring/signing-guard.ts`).
 */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import { noteOf, NOTHING_YET, tallyOf, type Tallies } from './tally.ts';

/** Whether another machine has used this node's key. `passed over`: it has, and the owner chose this machine. */
type DuplicateKey = 'none' | 'met' | 'passed over';

/** Runs when the note is durable, or with the error of the failed write. */
type Done = (error?: Error) => void;

export interface Acknowledging {
  /** Commits like the store's `commit`, but `done` also waits for the note. */
  commit: DurableStore['commit'];
  /**
   * Adds writes that repair the store to the next commit. The tallies must already include them. A second call replaces
   * the writes that are still queued.
   */
  queueRepairs(writes: readonly Write[]): void;
  /** The tallies that the last run acknowledged. Undefined if there was no readable note. */
  readonly talliesAtStart: Tallies | undefined;

  /** False if the data directory may be a copy or a restored backup. */
  readonly isOriginal: boolean;
  /** True if the key was made in another directory, and neither a peer nor the owner has confirmed this one. */
  readonly isKeyCopied: boolean;
  /** Stores that this directory has all records of its key. */
  markOriginal(done: Done): void;
  /** Stores that this directory may lack records of its key, as after a restore. */
  markRestored(done: Done): void;

  readonly duplicateKey: DuplicateKey;
  /** Stores that another machine uses the same key. */
  markDuplicateKey(done: Done): void;
  /** Stores the owner's decision: this directory is the original, even if another machine has the key. */
  claim(done: Done): void;

  /**
   * The stewards who have answered since the directory was restored, copied or damaged. Undefined if no answers are
   * needed (`authoring/council-recovery.ts`).
   */
  readonly answeredStewards: readonly Did[] | undefined;
  /** Starts to collect answers, and keeps any earlier ones. The change is stored with the next note. */
  requireAnswers(): void;
  /** Stores the stewards who have answered. Undefined ends the collection. */
  saveAnswers(stewards: readonly Did[] | undefined): void;
}

/** The stored form of the note. Earlier versions read it too, so its fields keep their names. */
interface Note {
  /** The tally of the founding currencies and the council. */
  readonly tally: Json;
  /** The tally of added currencies. Absent if they have no records. */
  readonly added?: Json;
  readonly twin: DuplicateKey;
  /** The key that was made or confirmed in this directory, or null. Earlier versions do not write it. */
  readonly key?: Did | null;
  /**
   * The stewards who have answered. The field is present only while answers are needed. Earlier versions ignore it, and
   * drop it with their next note.
   */
  readonly answered?: readonly Did[];
}

const fieldsOf = (note: Json | undefined): Partial<Note> => (note ?? {}) as Partial<Note>;

/** The note with another key, and without the answers for the old key. If `note` is undefined, the tally is empty. */
export const noteWithKey = (note: Json | undefined, key: Did | null): Json => {
  const { answered: _forOldKey, ...kept } = fieldsOf(note);
  return { tally: noteOf(NOTHING_YET), twin: 'none' satisfies DuplicateKey, ...kept, key };
};

/** The key that was made or confirmed in a directory. A note without this field confirms `self`. */
const confirmedKeyIn = (notes: HomeNotes | undefined, self: Did): Did | null => {
  const { key = self } = fieldsOf(notes?.found);
  return key;
};

/** Whether the note of a directory shows that the key `self` was made elsewhere. */
export const isKeyCopiedIn = (notes: HomeNotes, self: Did): boolean =>
  confirmedKeyIn(notes, self) !== self;

/** The tallies in the note of a directory. Undefined if it has no readable note. */
export const talliesIn = (notes: HomeNotes | undefined): Tallies | undefined => {
  const { tally, added } = fieldsOf(notes?.found);
  if (tally === undefined) return undefined;
  return { founding: tallyOf(tally), added: added === undefined ? NOTHING_YET : tallyOf(added) };
};

/**
 * Wraps the commits of a store. `currentTallies` counts all records of the node, including those of the commit that is
 * about to start. Without `notes`, no note is written, and a commit waits for the store only.
 */
export const createAcknowledging = (
  self: Did,
  store: Pick<DurableStore, 'commit'>,
  notes: HomeNotes | undefined,
  currentTallies: () => Tallies,
): Acknowledging => {
  const stored = fieldsOf(notes?.found);
  const talliesAtStart = talliesIn(notes);
  let isOriginal = notes?.isInPlace ?? true;
  let duplicateKey = stored.twin ?? 'none';
  let confirmedKey = confirmedKeyIn(notes, self);
  // A copy needs new answers, because the original may have signed since the stored ones were given.
  let answered = isOriginal && confirmedKey === self ? stored.answered : [];
  /** The tallies of the newest note, durable or pending. Undefined forces the next note to be written. */
  let lastTallies = talliesAtStart;
  /** How many commits and notes have started and are not durable yet. */
  const pending = { commits: 0, notes: 0 };
  let repairs: readonly Write[] = [];

  const writeNote = (tallies: Tallies, done: Done): void => {
    const isUnchanged =
      lastTallies?.founding === tallies.founding && lastTallies.added === tallies.added;
    // While a note is pending, an equal one is written too, so that the callbacks run in the order of the commits.
    if (!notes || (isUnchanged && pending.notes === 0)) return done();
    lastTallies = tallies;
    pending.notes += 1;
    const note = {
      tally: noteOf(tallies.founding),
      ...(tallies.added !== NOTHING_YET && { added: noteOf(tallies.added) }),
      twin: duplicateKey,
      key: confirmedKey,
      ...(answered && { answered }),
    };
    notes.write(note, (error) => {
      pending.notes -= 1;
      done(error);
    });
  };

  const commit: DurableStore['commit'] = (writes, done) => {
    // The tallies are read before the commit, because afterwards they may already count records of a later commit.
    const tallies = currentTallies();
    const withRepairs = [...repairs, ...writes];
    repairs = [];
    pending.commits += 1;
    store.commit(withRepairs, (error) => {
      pending.commits -= 1;
      if (error) done(error);
      else writeNote(tallies, done);
    });
  };

  /** Writes the note although the tallies may be unchanged, because another of its fields has changed. */
  const rewriteNote = (done: Done): void => {
    lastTallies = undefined;
    // The note must not count records that the store lacks. So an empty commit first waits for pending commits, and
    // writes the repairs. In a directory without an earlier note, the tallies do not depend on the repairs.
    const isAheadOfStore =
      pending.commits > 0 || (talliesAtStart !== undefined && repairs.length > 0);
    if (isAheadOfStore) commit([], done);
    else writeNote(currentTallies(), done);
  };

  const markOriginal = (done: Done): void => {
    notes?.settle();
    isOriginal = true;
    confirmedKey = self;
    rewriteNote(done);
  };

  return {
    commit,
    queueRepairs: (writes) => void (repairs = writes),
    talliesAtStart,

    get isOriginal() {
      return isOriginal;
    },
    get isKeyCopied() {
      return confirmedKey !== self;
    },
    markOriginal,
    markRestored(done) {
      notes?.unsettle();
      isOriginal = false;
      rewriteNote(done);
    },

    get duplicateKey() {
      return duplicateKey;
    },
    markDuplicateKey(done) {
      duplicateKey = 'met';
      rewriteNote(done);
    },
    claim(done) {
      if (duplicateKey === 'met') duplicateKey = 'passed over';
      markOriginal(done);
    },

    get answeredStewards() {
      return answered;
    },
    requireAnswers: () => void (answered ??= []),
    saveAnswers(stewards) {
      answered = stewards;
      // An error needs no handling here: the note of the next commit fails too, and that stops the node.
      rewriteNote(() => undefined);
    },
  };
};
