/**
 * Pure functions that turn a replicated log into blocks, each with the term of its entry, as in the figures of the Raft
 * paper.
 */
import type { Replica } from '../../recording.ts';

/** One entry, or a long row of entries that look the same. */
export interface LogBlock {
  /** The log index of its first entry, counted from 1. */
  readonly index: number;
  readonly count: number;
  readonly term: number;
  readonly isCommitted: boolean;
}

/** A longer row of entries that look the same becomes one block. */
const ROW_MAX = 4;

export const blocksOf = ({
  log,
  commitIndex,
}: Pick<Replica, 'log' | 'commitIndex'>): readonly LogBlock[] => {
  const rows: LogBlock[][] = [];
  for (const [place, entry] of log.entries()) {
    const block = {
      index: place + 1,
      count: 1,
      term: Number.parseInt(entry),
      isCommitted: place < commitIndex,
    };
    const row = rows.at(-1);
    if (row?.[0]?.term === block.term && row[0].isCommitted === block.isCommitted) row.push(block);
    else rows.push([block]);
  }
  return rows.flatMap((row) => (row.length > ROW_MAX ? { ...row[0]!, count: row.length } : row));
};

/** Whether two servers have the same entries and the same commit index. */
export const isSameLog = (left: Replica, right: Replica): boolean =>
  left.commitIndex === right.commitIndex && left.log.join() === right.log.join();
