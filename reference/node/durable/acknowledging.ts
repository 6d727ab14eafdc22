/**
 * Acknowledging: each commit is noted outside of the store, before the node reports to anybody that it is durable.
 *
 * So the note never counts more than the store holds, and it counts everything that was acknowledged. If the store
 * later holds less than the note counts, it has lost something (`tally.ts`).
 */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import { noteOf, NOTHING_YET, tallyOf, type Tallies } from './tally.ts';

/** Another machine with the same key: never met, met, or `passed over`, because the owner chose this one. */
export type Twin = 'none' | 'met' | 'passed over';

export interface Acknowledging {
  /** What was noted before this start. */
  readonly noted: Tallies | undefined;
  /** False if this directory may be a copy, or was put back from a backup. */
  readonly isInPlace: boolean;
  /** Whether the key was made elsewhere, and neither a peer nor its owner has confirmed this directory since. */
  readonly isKeyCopied: boolean;
  readonly twin: Twin;
  /**
   * The stewards who have answered since this directory was restored, copied or damaged. Undefined if it needs no
   * answers (`authoring/council-recovery.ts`).
   */
  readonly answered: readonly Did[] | undefined;
  /** Begins to collect answers, unless that has begun. It is written with the next note. */
  awaitAnswers(): void;
  /** Notes a new value of `answered`, behind the commits that are on their way. */
  noteAnswered(stewards: readonly Did[] | undefined): void;
  /** Writes that repair the store, for the next commit. The tallies include them, so they come before the next note. */
  repair(writes: readonly Write[]): void;
  /** As the store's own `commit`, but `done` runs when the commit is noted too. */
  commit: DurableStore['commit'];
  /**
   * Notes what is known of another machine with this key, and whether this directory is now known to be the right one.
   */
  change(twin: Twin, isHere: boolean, done: (error?: Error) => void): void;
  /** Notes that this directory may lack records that the key has signed. */
  doubt(done: (error?: Error) => void): void;
}

interface Note {
  readonly tally: Json;
  /** Of added currencies. A home without such records notes the same as a home of an earlier version. */
  readonly added?: Json;
  readonly twin: Twin;
  /** The key that was made or confirmed in this directory; null if there is none. Earlier versions do not note it. */
  readonly key?: Did | null;
  /** Only while answers of stewards are needed. Earlier versions ignore it, and drop it with their next note. */
  readonly answered?: readonly Did[];
}

/** The note that was found, with another `key`. If none was found, the home has acknowledged nothing. */
export const noteWithKey = (found: Json | undefined, key: Did | null): Json => {
  const { answered: _forOldKey, ...kept } = (found ?? {}) as Partial<Note>;
  return { tally: noteOf(NOTHING_YET), twin: 'none' satisfies Twin, ...kept, key };
};

/** The key that was made or confirmed in a home. A note of an earlier version counts for the key that is there. */
const keyIn = (notes: HomeNotes | undefined, self: Did): Did | null => {
  const { key = self } = (notes?.found ?? {}) as Partial<Note>;
  return key;
};

/** Whether the notes of a home say that this key was made elsewhere. */
export const isKeyCopiedIn = (notes: HomeNotes, self: Did): boolean => keyIn(notes, self) !== self;

/** What was noted in earlier runs. */
export const notedBefore = (notes: HomeNotes | undefined): Tallies | undefined => {
  const found = notes?.found as unknown as Note | undefined;
  const { tally, added } = found ?? {};
  if (tally === undefined) return undefined;
  return { founding: tallyOf(tally), added: added === undefined ? NOTHING_YET : tallyOf(added) };
};

/** `tallies`: what is kept at the moment of a commit, by that commit too. Without notes nothing is noted. */
export const createAcknowledging = (
  self: Did,
  store: Pick<DurableStore, 'commit'>,
  notes: HomeNotes | undefined,
  tallies: () => Tallies,
): Acknowledging => {
  const noted = notedBefore(notes);
  let isInPlace = notes?.isInPlace ?? true;
  const found = notes?.found as unknown as Note | undefined;
  let twin = found?.twin ?? 'none';
  let key = keyIn(notes, self);
  // The answers in a copy are older than what the original has signed since.
  let answered = isInPlace && key === self ? found?.answered : [];
  /**
   * The tallies of the last note, written or on its way. Undefined: the next note must be written, even if it is equal.
   */
  let latest = noted;
  /** Commits and notes that are on their way. */
  const underWay = { commits: 0, notes: 0 };
  /** They travel with the next commit. */
  let repairs: readonly Write[] = [];

  const note = (now: Tallies, done: (error?: Error) => void): void => {
    const isNoted = latest?.founding === now.founding && latest.added === now.added;
    // Behind notes that are on their way, so that answers keep their order.
    if (!notes || (isNoted && underWay.notes === 0)) return done();
    latest = now;
    underWay.notes += 1;
    const added = now.added === NOTHING_YET ? {} : { added: noteOf(now.added) };
    const answers = answered && { answered };
    notes.write({ tally: noteOf(now.founding), ...added, twin, key, ...answers }, (error) => {
      underWay.notes -= 1;
      done(error);
    });
  };

  const commit: DurableStore['commit'] = (writes, done) => {
    const now = tallies();
    const all = [...repairs, ...writes];
    repairs = [];
    underWay.commits += 1;
    store.commit(all, (error) => {
      underWay.commits -= 1;
      if (error) done(error);
      else note(now, done);
    });
  };

  /** Notes all of it again. */
  const renew = (done: (error?: Error) => void): void => {
    latest = undefined;
    // A tally may count what is not committed yet; only a home that has noted something counts on repairs.
    const isAhead = underWay.commits > 0 || (noted !== undefined && repairs.length > 0);
    if (isAhead) commit([], done);
    else note(tallies(), done);
  };

  return {
    noted,
    get isInPlace() {
      return isInPlace;
    },
    get isKeyCopied() {
      return key !== self;
    },
    get twin() {
      return twin;
    },
    get answered() {
      return answered;
    },
    awaitAnswers: () => void (answered ??= []),
    noteAnswered(stewards) {
      answered = stewards;
      // If this note fails, so does that of the next commit, which ends the node.
      renew(() => undefined);
    },
    repair: (writes) => void (repairs = writes),
    commit,
    change(to, isHere, done) {
      twin = to;
      if (isHere) {
        notes?.settle();
        isInPlace = true;
        key = self;
      }
      renew(done);
    },
    doubt(done) {
      notes?.unsettle();
      isInPlace = false;
      renew(done);
    },
  };
};
