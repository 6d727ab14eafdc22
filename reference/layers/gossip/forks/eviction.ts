/** Removes the surplus branches of forks from gossip's log. fork-limit.ts states which branches are surplus. */
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { LogEntry } from '../log-entry.ts';
import type { Log } from '../topic-log.ts';

/** Two children of one `previous` prove a fork. */
export const SIBLINGS_KEPT = 2;

/** Whether something outside the topic, such as a proposed checkpoint, refers to a record. */
export type IsNamed = (id: RecordId) => boolean;

/**
 * Whether `isNamed` is true for a record or one of its descendants, or another author's record links to one of them.
 */
const isNeeded = (log: Log, id: RecordId, isNamed: IsNamed): boolean => {
  const author = log.entry(id)?.author;
  const seen = new Set<RecordId>([id]);
  for (const each of seen) {
    if (isNamed(each)) return true;
    for (const dependent of log.entry(each)?.dependents ?? []) {
      if (log.entry(dependent)?.author !== author) return true;
      seen.add(dependent);
    }
  }
  return false;
};

/** A record of the log and its descendants, the deepest first. */
const withDescendants = (log: Log, root: RecordId): LogEntry[] => {
  const found = new Set<RecordId>([root]);
  for (const id of found)
    for (const dependent of log.entry(id)?.dependents ?? []) found.add(dependent);
  return [...found]
    .map((id) => log.entry(id))
    .filter((entry): entry is LogEntry => entry !== undefined)
    .sort((left, right) => right.depth - left.depth);
};

/** A record of the log and its author's records before it, back to the first. */
const chainUpTo = (log: Log, id: RecordId): LogEntry[] => {
  const entries: LogEntry[] = [];
  let entry = log.entry(id);
  while (entry) {
    entries.push(entry);
    entry = entry.previous === null ? undefined : log.entry(entry.previous);
  }
  return entries;
};

/**
 * Removes the surplus children of the forks that these records are in. A removed record may have been the reason why a
 * child of another fork was needed, so such forks are checked too. Returns the removed ids, descendants first.
 *
 * The order of removal does not matter, because a removal never makes another record needed.
 */
export const removeSurplus = (
  log: Log,
  records: readonly SignedRecord[],
  isNamed: IsNamed,
): RecordId[] => {
  const removed: RecordId[] = [];
  const forked = new Set(log.forked());
  const queue: Pick<LogEntry, 'author' | 'previous'>[] = [...records];
  for (const { author, previous } of queue) {
    if (previous !== null && !log.has(previous)) continue;
    const larger = [...log.children(author, previous)].sort().slice(SIBLINGS_KEPT);
    for (const child of larger) {
      if (isNeeded(log, child, isNamed)) continue;
      const branch = withDescendants(log, child);
      for (const { id } of branch) {
        log.remove(id);
        removed.push(id);
      }
      // All records of the branch have one author, and their `parents` have other authors, so no parent was removed.
      for (const parent of branch.flatMap(({ parents }) => parents)) {
        const held = log.entry(parent);
        if (!held || !forked.has(held.author)) continue;
        // A spread would fail, because a chain may be longer than the argument list of a call.
        for (const entry of chainUpTo(log, parent)) queue.push(entry);
      }
    }
  }
  return removed;
};
