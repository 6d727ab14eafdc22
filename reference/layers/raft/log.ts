/** The rules of Raft that are about logs alone. Indexes begin at 1. No function changes a log. */
import type { AppendEntries, AppendEntriesReply, LogEntry, RequestVote } from '#contracts/raft.ts';

type Log = readonly LogEntry[];
type Conflict = Pick<AppendEntriesReply, 'conflictIndex' | 'conflictTerm'>;

/** The term of the entry at `index`, or 0 if there is no such entry. Terms of entries begin at 1. */
export const termAt = (log: Log, index: number): number => log[index - 1]?.term ?? 0;

/** The election restriction (§5.4.1): whether a candidate's log is at least as up-to-date as this one. */
export const isUpToDate = ({ lastLogTerm, lastLogIndex }: RequestVote, log: Log): boolean => {
  const ownTerm = termAt(log, log.length);
  return lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm;
};

/**
 * Returns the log with the entries of a request, or the same object if the request has nothing new. The caller must
 * have made the consistency check.
 */
export const merged = (log: Log, { prevLogIndex, entries }: AppendEntries): Log =>
  entries.every(({ term }, offset) => termAt(log, prevLogIndex + offset + 1) === term)
    ? log
    : [...log.slice(0, prevLogIndex), ...entries];

/** A follower's hint after a failed consistency check: where its log ends, or where the term at `index` begins. */
export const conflictAt = (log: Log, index: number): Conflict => {
  if (index > log.length) return { conflictIndex: log.length + 1 };
  const conflictTerm = termAt(log, index);
  return { conflictTerm, conflictIndex: log.findIndex(({ term }) => term === conflictTerm) + 1 };
};

/**
 * The index that the leader tries after a failed consistency check. If the leader has entries of the conflicting term,
 * it continues after the last of them, because the follower has them all.
 */
export const nextAfter = (log: Log, { conflictIndex = 1, conflictTerm }: Conflict): number => {
  const lastShared = log.findLastIndex(({ term }) => term === conflictTerm) + 1;
  return lastShared > 0 ? lastShared + 1 : conflictIndex;
};
