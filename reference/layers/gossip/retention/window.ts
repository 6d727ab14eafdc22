/**
 * The retention window: the rules of a topic that does not keep every record. A ledger has no window.
 *
 * - Records that are too old or too many are removed.
 * - A record that is long past its age is _overdue_: the node was off, or its clock has jumped ahead. Nobody here can
 *   tell which. So the node warns, and removes nothing for its age until the owner has had time to set the clock.
 * - A record that was removed, or that is dated far in the future, does not enter.
 * - A gap that no peer fills within `GAP_MS_MAX` is passed over, so that one lost record does not block its author.
 * - Each peer is asked once for the gaps below the end of a chain, because no clock shows them.
 */
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { TopicWindow } from '#contracts/gossip.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { WindowLog } from './window-log.ts';

/** How long a missing link is waited for. */
export const GAP_MS_MAX = 30_000;
/** How far ahead of our clock a record may be dated, to allow for clock skew. */
const AHEAD_MS_MAX = 600_000;
/** A running node removes a record within seconds of its age. One that is older by this much is overdue. */
const OVERDUE_MS = 60_000;
/** How long a running node keeps overdue records after its warning. */
export const GRACE_MS = 600_000;

export interface Window extends Pick<WindowLog, 'restoreMark' | 'marks'> {
  /** Adds a stored record, whose links may have been removed. Returns false if it is damaged. */
  restore(record: SignedRecord, depth?: number): boolean;
  /** Returns the reason if a record may not enter. A record that is too old counts as removed from then on. */
  refuse(record: SignedRecord): GossipEvent | undefined;
  /** Removes the records that are too old or too many, and returns their ids. It leaves overdue ones to `review`. */
  trim(): readonly RecordId[];
  /** Warns of overdue records, and removes them `GRACE_MS` later. `now` is monotonic. */
  review(now: number): readonly Effect[];
  /** Returns the links that have been missing for too long. They no longer count as missing. */
  passOverdue(now: number, missing: readonly RecordId[]): readonly RecordId[];
  /**
   * The ranges that a peer's digest covers and that are missing here, below the end of a chain. The author could not
   * send them after a restart, but another peer may have them.
   */
  gaps(digest: Summary): readonly SequenceRange[];
  /** How many gaps have opened so far. A peer is asked again when this number grows. */
  readonly gapsOpened: number;
}

/** The maximum number of ranges in one query. */
const GAP_RANGES_MAX = 256;

export const createWindow = (options: TopicWindow, log: WindowLog): Window => {
  const { retention, now, aheadMsMax = AHEAD_MS_MAX } = options;
  /** Missing links, and since when. */
  let since = new Map<RecordId, number>();
  /** When the owner was warned of overdue records, in monotonic time. Undefined while there are none. */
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
