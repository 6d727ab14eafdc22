/** The rules of Raft that are about logs alone. Indexes begin at 1. No function changes a log. */
import type { AppendEntries, AppendEntriesReply, LogEntry, RequestVote } from '#contracts/raft.ts';

type Log = readonly LogEntry[];
type Conflict = Pick<AppendEntriesReply, 'conflictIndex' | 'conflictTerm'>;

/** 0 where there is no entry. Terms of entries begin at 1. */
export const termAt = (log: Log, index: number): number => log[index - 1]?.term ?? 0;

/** The election restriction (§5.4.1): whether a candidate's log is at least as up-to-date as this one. */
export const isUpToDate = ({ lastLogTerm, lastLogIndex }: RequestVote, log: Log): boolean => {
  const ownTerm = termAt(log, log.length);
  return lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm;
};

/** The log after a request that passed the consistency check. The same object if the request has nothing new. */
export const merged = (log: Log, { prevLogIndex, entries }: AppendEntries): Log =>
  entries.every(({ term }, offset) => termAt(log, prevLogIndex + offset + 1) === term)
    ? log
    : [...log.slice(0, prevLogIndex), ...entries];

/** What a follower reports of a failed consistency check: where its log ends, or where the term at `index` begins. */
export const conflictAt = (log: Log, index: number): Conflict => {
  if (index > log.length) return { conflictIndex: log.length + 1 };
  const conflictTerm = termAt(log, index);
  return { conflictTerm, conflictIndex: log.findIndex(({ term }) => term === conflictTerm) + 1 };
};

/** Where the leader tries next. The follower has all of the leader's entries of the conflicting term. */
export const nextAfter = (log: Log, { conflictIndex = 1, conflictTerm }: Conflict): number => {
  const lastShared = log.findLastIndex(({ term }) => term === conflictTerm) + 1;
  return lastShared > 0 ? lastShared + 1 : conflictIndex;
};
