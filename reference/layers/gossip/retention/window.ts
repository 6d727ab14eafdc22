/**
 * The window: what a topic that forgets does beside gossip.
 *
 * Four things happen in it and in no ledger. What is too old or too much leaves. What has left, and
 * what is dated far ahead, does not enter. A gap that nobody fills in `GAP_MS_MAX` is named and passed
 * over, so that one lost record does not silence its author for ever. And each peer is asked once for
 * what is missing below the end of a chain, because no clock shows it.
 */
import type { GossipEvent } from '#contracts/effects.ts';
import type { TopicWindow } from '#contracts/gossip.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { WindowLog } from './window-log.ts';

/** How long a missing link is waited for. */
export const GAP_MS_MAX = 30_000;
/** How often the window is looked at. */
export const WINDOW_TICK_MS = 5_000;
/** How far ahead of our clock a record may be dated: clocks differ, and not by more. */
const AHEAD_MS_MAX = 600_000;

export interface Window extends Pick<WindowLog, 'restoreMark' | 'marks' | 'skip'> {
  /** Takes a stored record, though what it names may have left; false if it is damaged. */
  restore(record: SignedRecord, depth?: number): boolean;
  /** Why a record may not enter, if it may not. */
  refusal(record: SignedRecord): GossipEvent | undefined;
  /** What has to leave: too many, or too old. */
  trim(): readonly RecordId[];
  /** Missing links that were waited for long enough. They count as missing no longer. */
  passed(now: number, missing: readonly RecordId[]): readonly RecordId[];
  /**
   * Runs that a peer claims to hold and that are missing here below the end of a chain: whoever signed the next
   * record after a restart could not give them, and somebody else may.
   */
  gaps(claim: Summary): readonly SequenceRange[];
  /** How many gaps have opened so far: a peer that was asked is asked again when there are more. */
  readonly gapsOpened: number;
}

/** Runs asked for at one time; a claimed length costs nothing. */
const GAPS_ASKED_MAX = 256;

export const createWindow = ({ retention, now }: TopicWindow, log: WindowLog): Window => {
  /** Missing links, and since when. */
  let since = new Map<RecordId, number>();

  return {
    refusal(record) {
      const oldest = now() - retention.ageMsMax;
      if (log.isBehind(record) || record.timestamp < oldest) return 'record_behind';
      return record.timestamp > now() + AHEAD_MS_MAX ? 'record_dated_ahead' : undefined;
    },
    trim: () => [...log.expire(now() - retention.ageMsMax), ...log.evict(retention.recordsMax)],
    passed(monotonic, missing) {
      since = new Map(missing.map((id) => [id, since.get(id) ?? monotonic]));
      const passed = missing.filter((id) => monotonic - (since.get(id) ?? monotonic) >= GAP_MS_MAX);
      for (const id of passed) log.pass(id);
      return passed;
    },
    skip: log.skip,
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
        .slice(0, GAPS_ASKED_MAX),
    get gapsOpened() {
      return log.gapsOpened;
    },
  };
};
