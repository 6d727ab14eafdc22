/**
 * The waiting room: the buffer of gossip for causal delivery. It holds the records whose ancestors are missing, and
 * those that refer to a certificate which has no quorum yet.
 *
 * It is in memory only, so its records are fetched again after a crash. It is bounded, and one author may use a quarter
 * of it, so that an author who invents ancestors cannot displace everybody's records. The oldest record is dropped
 * first.
 *
 * The last five methods are for forks/fork-limit.ts, which keeps two children at a fork and refuses the others as
 * _surplus_, unless they are needed. A waiting record may need two surplus children, neither of which may enter the log
 * alone. So such a child is deferred, and tried again when another record enters. A deferred record still counts as
 * missing, and may be received again.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

/** The records whose dependencies are not all met. */
export interface WaitingRoom {
  readonly size: number;
  has(id: RecordId): boolean;
  /** The waiting records, oldest first. */
  records(): readonly SignedRecord[];
  /** How many waiting records are by this author. */
  countOf(author: Did): number;
  /**
   * Adds a record, and returns the ids of the records that were dropped to make room. The caller must pass at least one
   * unmet dependency, and must not add a record that is already waiting.
   */
  add(record: SignedRecord, missing: readonly RecordId[]): readonly RecordId[];
  /** Marks a dependency as met. Removes and returns the records that lack nothing else, oldest first. */
  release(id: RecordId): readonly SignedRecord[];
  /** Drops the records that wait for `id`, directly or indirectly, and returns their ids. */
  abandon(id: RecordId): readonly RecordId[];
  /** Whether a record waits for `id`. */
  awaits(id: RecordId): boolean;
  /** The ids to request: the missing ancestors that are not waiting here themselves. */
  missing(): readonly RecordId[];

  /** Handles records that were removed from the log: the waiting records that link to them wait for them too. */
  onEvicted(ids: readonly RecordId[]): void;
  /**
   * Whether a record of an author other than `author` waits for `id`, directly or indirectly. A record also counts if
   * `isNamed` is true for it, which means that something outside the topic, such as a checkpoint, refers to it.
   */
  isAwaitedByOthers(id: RecordId, author: Did, isNamed: (id: RecordId) => boolean): boolean;
  /**
   * Whether a record that counts for `isAwaitedByOthers` would lack nothing if `id` and the deferred records entered
   * the log. The result is also true if `isNamed(id)` is true.
   */
  unblocksOthers(id: RecordId, author: Did, isNamed: (id: RecordId) => boolean): boolean;
  /** Keeps a surplus child of a fork, so that it can be tried again later. */
  defer(record: SignedRecord): void;
  /** Removes and returns the deferred records, oldest first. */
  takeDeferred(): readonly SignedRecord[];
}

/** The limit for deferred records. It is enough for several waiting records, each with at most 16 parents. */
const DEFERRED_MAX = 256;

interface Waiter {
  readonly record: SignedRecord;
  readonly missing: Set<RecordId>;
}

/** Makes an empty waiting room for `sizeMax` records, of which one author may fill a quarter. */
export const createWaitingRoom = (sizeMax: number): WaitingRoom => {
  const waiters = new Map<RecordId, Waiter>();
  /** For each unmet dependency, the records that wait for it. */
  const dependents = new Map<RecordId, Set<RecordId>>();
  const deferred = new Map<RecordId, SignedRecord>();
  const perAuthor = new Map<Did, number>();
  const perAuthorMax = Math.max(1, Math.floor(sizeMax / 4));

  const remove = (id: RecordId): Waiter | undefined => {
    const waiter = waiters.get(id);
    if (!waiter) return undefined;
    waiters.delete(id);
    const { author } = waiter.record;
    const count = (perAuthor.get(author) ?? 1) - 1;
    if (count > 0) perAuthor.set(author, count);
    else perAuthor.delete(author);
    for (const link of waiter.missing) {
      const set = dependents.get(link);
      set?.delete(id);
      if (set?.size === 0) dependents.delete(link);
    }
    return waiter;
  };

  const oldest = (matches: (waiter: Waiter) => boolean): RecordId | undefined => {
    for (const [id, waiter] of waiters) if (matches(waiter)) return id;
    return undefined;
  };

  /**
   * Whether one of these records needs `id` as an ancestor. Certificates have their own topic, and are not requested.
   */
  const isLink = (id: RecordId, set: ReadonlySet<RecordId>): boolean => {
    for (const each of set) if (waiters.get(each)?.record.certificate !== id) return true;
    return false;
  };

  const makeRoom = (author: Did): RecordId[] => {
    const isOverQuota = (perAuthor.get(author) ?? 0) >= perAuthorMax;
    if (!isOverQuota && waiters.size < sizeMax) return [];
    const leaving = oldest((waiter) => !isOverQuota || waiter.record.author === author);
    if (leaving === undefined) return [];
    remove(leaving);
    return [leaving];
  };

  return {
    get size() {
      return waiters.size;
    },
    has: (id) => waiters.has(id),
    records: () => [...waiters.values()].map(({ record }) => record),
    countOf: (author) => perAuthor.get(author) ?? 0,

    add(record, missing) {
      const displaced = makeRoom(record.author);
      waiters.set(record.id, { record, missing: new Set(missing) });
      perAuthor.set(record.author, (perAuthor.get(record.author) ?? 0) + 1);
      for (const link of missing) {
        dependents.getOrInsertComputed(link, () => new Set()).add(record.id);
      }
      return displaced;
    },

    release(id) {
      const ready: SignedRecord[] = [];
      for (const dependent of dependents.get(id) ?? []) {
        const waiter = waiters.get(dependent);
        waiter?.missing.delete(id);
        if (waiter?.missing.size === 0) ready.push(waiter.record);
      }
      dependents.delete(id);
      for (const record of ready) remove(record.id);
      return ready;
    },

    onEvicted(ids) {
      const gone = new Set(ids);
      for (const { record, missing } of waiters.values()) {
        for (const link of [...record.parents, record.previous]) {
          if (link === null || !gone.has(link)) continue;
          missing.add(link);
          dependents.getOrInsertComputed(link, () => new Set()).add(record.id);
        }
      }
    },

    abandon(id) {
      const dropped: RecordId[] = [];
      const queue = [...(dependents.get(id) ?? [])];
      for (const dependent of queue) {
        if (!remove(dependent)) continue;
        dropped.push(dependent);
        queue.push(...(dependents.get(dependent) ?? []));
      }
      return dropped;
    },

    isAwaitedByOthers(id, author, isNamed) {
      const seen = new Set<RecordId>([id]);
      for (const link of seen) {
        for (const dependent of dependents.get(link) ?? []) {
          if (waiters.get(dependent)?.record.author !== author || isNamed(dependent)) return true;
          seen.add(dependent);
        }
      }
      return false;
    },

    unblocksOthers(id, author, isNamed) {
      if (isNamed(id)) return true;
      /** The records that would enter the log, and whether each depends on `id`. */
      const entering = new Map<RecordId, boolean>([[id, true]]);
      for (const other of deferred.keys()) if (other !== id) entering.set(other, false);
      for (const [link] of entering) {
        for (const dependent of dependents.get(link) ?? []) {
          const waiter = waiters.get(dependent);
          const missing = [...(waiter?.missing ?? [])];
          if (!waiter || !missing.every((each) => entering.has(each))) continue;
          const dependsOnId = missing.some((each) => entering.get(each));
          const isOthers = waiter.record.author !== author || isNamed(dependent);
          if (dependsOnId && isOthers) return true;
          entering.set(dependent, dependsOnId);
        }
      }
      return false;
    },

    defer(record) {
      deferred.delete(record.id);
      deferred.set(record.id, record);
      const [oldestDeferred] = deferred.keys();
      if (deferred.size > DEFERRED_MAX) deferred.delete(oldestDeferred!);
    },

    takeDeferred() {
      const records = [...deferred.values()];
      deferred.clear();
      return records;
    },

    awaits: (id) => dependents.has(id),
    missing: () =>
      [...dependents].filter(([id, set]) => !waiters.has(id) && isLink(id, set)).map(([id]) => id),
  };
};
