/**
 * Tracks the one pull (a request for the records that we lack) that gossip may have open in a topic. A response belongs
 * to it only if the peer and the nonce match.
 *
 * A slow peer must not block all other pulls. So a pull expires after `timeoutMs` without a new record, and after
 * `TIMEOUTS_MAX * timeoutMs` in any case.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Pull as PullQuery } from '#contracts/reconciliation.ts';

/** The longest duration of a pull, as a multiple of the timeout. */
const TIMEOUTS_MAX = 6;

export interface OpenPull {
  readonly peer: Did;
  readonly nonce: string;
  readonly query: PullQuery;
  /** How many rounds of the same search, directly before this one, brought no new record. */
  readonly emptyRounds: number;
  /** The pull expires at this time, unless a new record arrives before. */
  deadline: number;
  readonly deadlineMax: number;
  /** How many new records the pull has brought. */
  received: number;
}

export const createActivePull = (timeoutMs: number) => {
  let pull: OpenPull | undefined;

  /** Closes the pull and returns it. */
  const close = (): OpenPull | undefined => {
    const closed = pull;
    pull = undefined;
    return closed;
  };

  return {
    get isOpen(): boolean {
      return pull !== undefined;
    },
    /** Opens a pull. The caller must ensure that none is open, because an open one would be replaced. */
    open(now: number, request: Pick<OpenPull, 'peer' | 'query' | 'nonce' | 'emptyRounds'>): void {
      const deadlineMax = now + TIMEOUTS_MAX * timeoutMs;
      pull = { ...request, deadline: now + timeoutMs, deadlineMax, received: 0 };
    },
    matches: (peer: Did, nonce: string): boolean => pull?.peer === peer && pull.nonce === nonce,
    /** Counts new records, and extends the deadline if there are any. */
    onProgress(now: number, count: number): void {
      if (!pull || count === 0) return;
      pull.received += count;
      pull.deadline = Math.min(now + timeoutMs, pull.deadlineMax);
    },
    close,
    closeIfFrom: (peer: Did): OpenPull | undefined => (pull?.peer === peer ? close() : undefined),
    closeIfExpired: (now: number): OpenPull | undefined =>
      pull && now >= pull.deadline ? close() : undefined,
  };
};
export type ActivePull = ReturnType<typeof createActivePull>;
