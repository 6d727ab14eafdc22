/**
 * Settlement in the incremental ledger: computes the frontier of a chain (frontier.ts), taking into account the
 * checkpoints of the stewards (the members who make final decisions).
 *
 * A checkpoint names the heads of some chains. A head and the records before it are _settled_: they stand (no fork
 * excludes them) in every later state, whatever the ids of conflicting records are. So the frontier is the join of only
 * those rows that extend the settled part. The other rows prove a fork, and change no balance:
 *
 *        1 ── 2 ── 3 ── 5        3 is settled: the chain stands up to 5, although 4 has the smaller id
 *              └── 4
 *
 * Of several heads in one chain, the one with the highest sequence counts. The result does not depend on the order of
 * the checkpoints, or on whether the records arrive before or after them.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { CutStatus } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { leadsTo, tipsOf } from './chain.ts';
import { findEntry, type StoredEntry } from './stored-entry.ts';
import { join } from './frontier.ts';
import { ROOT, type Chain, type Frontier, type LinkedRow, type Rows } from './state.ts';

export const createSettlement = (rows: Rows) => {
  const { ids, sequences } = rows;
  const checkpointed = new Set<RecordId>();

  const extendsSettled = ({ settled }: Chain, row: LinkedRow): boolean =>
    leadsTo(rows, settled, row);

  /** Computes the frontier of a chain from all its tips. */
  const frontierOf = (chain: Chain): Frontier => {
    let frontier = chain.settled;
    for (const tip of tipsOf(chain)) {
      if (extendsSettled(chain, tip)) frontier = join(rows, frontier, tip);
    }
    return frontier;
  };

  /** Whether a head has a higher sequence than the settled row. At the same sequence, the smaller id wins. */
  const isFurther = (row: LinkedRow, settled: LinkedRow): boolean =>
    sequences.at(row) > sequences.at(settled) ||
    (sequences.at(row) === sequences.at(settled) && ids.at(row) < ids.at(settled));

  const settleAt = (chain: Chain, row: LinkedRow): Frontier => {
    if (isFurther(row, chain.settled)) chain.settled = row;
    return frontierOf(chain);
  };

  return {
    frontierOf,
    /** The frontier as if no checkpoint existed. Credit uses this one, because no verdict depends on a checkpoint. */
    frontierWithoutCheckpoints: (chain: Chain): Frontier =>
      chain.settled === ROOT || chain.forks.size === 0
        ? chain.frontier
        : tipsOf(chain).reduce((frontier, tip) => join(rows, frontier, tip), 0),
    /** Returns the frontier of a chain after this row was inserted. The caller must pass it to `rebook`. */
    advance(chain: Chain, row: LinkedRow, id: RecordId): Frontier {
      if (checkpointed.has(id)) return settleAt(chain, row);
      return extendsSettled(chain, row) ? join(rows, chain.frontier, row) : chain.frontier;
    },
    /**
     * Notes that a checkpoint names this record, which may arrive later. Returns the new frontier of its chain, which
     * the caller must pass to `rebook`, or 0 if the record is in no chain.
     */
    markCheckpointed(id: RecordId, entry: StoredEntry | undefined): Frontier {
      checkpointed.add(id);
      return entry?.chain ? settleAt(entry.chain, entry.row) : 0;
    },
    isSettled: (entry: StoredEntry | undefined): boolean =>
      entry?.chain !== undefined && leadsTo(rows, entry.row, entry.chain.settled),
    /** The last settled row of each head's chain, if these heads were settled. It changes nothing. */
    endsAt(heads: readonly RecordId[]): Outcome<ReadonlyMap<Chain, LinkedRow>, CutStatus> {
      const ends = new Map<Chain, LinkedRow>();
      for (const id of heads) {
        const entry = findEntry(rows, id);
        if (!entry) return refused('head_unknown', `${id} is not held`);
        const { chain, row } = entry;
        if (!chain || row === chain.settled || !extendsSettled(chain, row)) {
          return refused('head_not_ahead', `${id} does not go beyond what is settled of its chain`);
        }
        if (ends.has(chain)) {
          return refused('head_twice', `two heads, ${id} the second, are of one chain`);
        }
        ends.set(chain, row);
      }
      return accepted(ends);
    },
    /**
     * Moves the settled row back to the last head that is still stored. The caller must call it after removing rows.
     */
    onRowsRemoved(chain: Chain): void {
      const remains = (row: LinkedRow): boolean => ids.isHeld(row) && checkpointed.has(ids.at(row));
      while (chain.settled !== ROOT && !remains(chain.settled)) {
        chain.settled = rows.previous.at(chain.settled);
      }
    },
  };
};
