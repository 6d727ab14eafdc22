/**
 * The retention window: the rules that gossip follows in a topic that does not keep every record. A ledger has no
 * window.
 *
 * - Records are removed if they are too old, or if there are too many.
 * - A record that expired long ago is _overdue_. Either the node was off, or its wall clock has jumped ahead, and the
 *   node cannot tell which. So it logs a warning, and removes no record because of its age until the operator has had
 *   time to correct the clock.
 * - A record is refused if it was removed before, or if it is dated far in the future.
 * - The node stops waiting for a missing record after `GAP_MS_MAX`, so that one lost record does not block the later
 *   records of its author.
 * - Each peer is asked once for the gaps before the end of a chain, because version vectors do not show them.
 */
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { TopicWindow } from '#contracts/gossip.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { WindowLog } from './window-log.ts';

/** How long the node waits for a missing record to which another record links. */
export const GAP_MS_MAX = 30_000;
/** How far ahead of our clock a record may be dated, to allow for clock skew. */
const AHEAD_MS_MAX = 600_000;
/** A record that expired longer ago than this is overdue. A running node would have removed it within seconds. */
const OVERDUE_MS = 60_000;
/** How long a running node keeps overdue records after its warning. */
export const GRACE_MS = 600_000;

export interface Window extends Pick<WindowLog, 'restoreMark' | 'marks'> {
  /** Adds a stored record, whose links may have been removed. Returns false if it is damaged. */
  restore(record: SignedRecord, depth?: number): boolean;
  /** Returns the reason if a record must be refused. A record that is too old counts as removed from then on. */
  refuse(record: SignedRecord): GossipEvent | undefined;
  /** Removes the records that are too old or too many, and returns their ids. It leaves overdue ones to `review`. */
  trim(): readonly RecordId[];
  /** Warns of overdue records, and removes them `GRACE_MS` later. The caller must take `now` from a monotonic clock. */
  review(now: number): readonly Effect[];
  /**
   * Returns the ids that have been missing for too long. They no longer count as missing. The caller must pass all
   * missing ids each time, because the waiting time of an id that is left out begins again.
   */
  passOverdue(now: number, missing: readonly RecordId[]): readonly RecordId[];
  /**
   * The gaps before the end of a chain, as far as the peer's digest covers them. Their author may be unable to send
   * these records after a restart, but another peer may have them.
   */
  gaps(digest: Summary): readonly SequenceRange[];
  /** How many gaps have opened so far. A peer is asked again when this number grows. */
  readonly gapsOpened: number;
}

/** The maximum number of ranges in one query. */
const GAP_RANGES_MAX = 256;

export const createWindow = (options: TopicWindow, log: WindowLog): Window => {
  const { retention, now, aheadMsMax = AHEAD_MS_MAX } = options;
  /** For each missing id, the monotonic time since which it has been missing. */
  let since = new Map<RecordId, number>();
  /** When the operator was warned of overdue records, in monotonic time. Undefined while there are none. */
  let warnedAt: number | undefined;

  const oldest = (): number => now() - retention.ageMsMax;
  const hasOverdue = (): boolean => log.holdsBefore(oldest() - OVERDUE_MS);

  const review = (monotonic: number): readonly Effect[] => {
    if (!hasOverdue()) {
      warnedAt = undefined;
      return [];
    }
    if (warnedAt === undefined) {
      warnedAt = monotonic;
      const detail = `${log.topic} has records that are too old by this computer's clock. They will be deleted in ${GRACE_MS / 60_000} minutes. If the clock is wrong, set it or stop the node`;
      return [{ effect: 'log', event: 'records_overdue', detail }];
    }
    if (monotonic - warnedAt < GRACE_MS) return [];
    warnedAt = undefined;
    const removed = log.expire(oldest());
    const detail = `deleted ${removed.length} of the records in ${log.topic}: they were too old by this computer's clock`;
    return [
      ...removed.map((id): Effect => ({ effect: 'forget', id })),
      { effect: 'log', event: 'records_expired', detail },
    ];
  };

  return {
    refuse(record) {
      if (log.isBehind(record) || record.timestamp < oldest()) {
        log.skip(record);
        return 'record_behind';
      }
      return record.timestamp > now() + aheadMsMax ? 'record_dated_ahead' : undefined;
    },
    trim: () => [...(hasOverdue() ? [] : log.expire(oldest())), ...log.evict(retention.recordsMax)],
    review,
    passOverdue(monotonic, missing) {
      since = new Map(missing.map((id) => [id, since.get(id) ?? monotonic]));
      const passed = missing.filter((id) => monotonic - (since.get(id) ?? monotonic) >= GAP_MS_MAX);
      for (const id of passed) log.pass(id);
      return passed;
    },
    marks: log.marks,
    restoreMark: log.restoreMark,
    restore(record, depth) {
      for (const id of log.missing(record)) log.pass(id);
      return log.add(record, depth);
    },
    gaps: ({ clock }) =>
      log
        .gaps()
        .map((gap) => ({ ...gap, to: Math.min(gap.to, clock[gap.author] ?? 0) }))
        .filter(({ from, to }) => from <= to)
        .slice(0, GAP_RANGES_MAX),
    get gapsOpened() {
      return log.gapsOpened;
    },
  };
};
