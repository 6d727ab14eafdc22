/**
 * Limits how many bytes each peer may fetch from this node.
 *
 * Every byte of an answer is charged to the peer, whatever the topic. This debt falls at a constant rate. A peer that
 * owes more than the size of two full pulls has to wait: first for the shortest backoff of its trust class, and then
 * twice as long each time, up to the longest. The backoff is reset when the debt falls below one full pull. Each pull
 * also counts as open for the shortest backoff after its answer, and the number of open pulls is limited. This limits
 * many small pulls as well as a few large ones.
 *
 * No peer is refused for ever, and no peer waits for another. Reconnecting does not clear the debt.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { PullRequest, PullResponse } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';

/** The maximum number of peers whose accounts are kept in memory. Accounts without debt are evicted first. */
const ACCOUNTS_MAX = 4_096;
/** The largest debt that a peer may have without waiting, in units of one full pull. */
const PULLS_OWED_MAX = 2;

interface Account {
  /** The debt in bytes, at `updatedAt`. */
  owed: number;
  updatedAt: number;
  /** The last backoff, or 0 if the next one is the shortest again. */
  backOffMs: number;
  retryAfter: number;
  /** For each open pull, the time at which it stops counting as open. */
  open: readonly number[];
  /** The same times for the pulls that were answered with `wait`. */
  deferred: readonly number[];
}

/**
 * The answer to a pull. With `silence`, nothing is sent, because the peer asked again too often while it had to wait.
 */
export type PullAnswer =
  { readonly answer: 'served' | 'silence' } | { readonly answer: 'wait'; readonly waitMs: number };

/** The response to a pull that has to wait. It has no records, and tells the peer to ask again after `waitMs`. */
export const deferred = ({ topic, nonce }: PullRequest, waitMs: number): PullResponse => ({
  type: 'pull-response',
  topic,
  records: [],
  done: true,
  truncated: true,
  waitMs,
  nonce,
});

export interface ByteQuotas {
  /** Decides how to answer a peer's pull. If the pull is served, it counts as open. */
  pull(now: number, peer: Did): PullAnswer;
  /** Whether the peer may get records by id. */
  mayRequest(now: number, peer: Did): boolean;
  /** Adds `bytes` to the peer's debt. The caller must charge every answer that it sends. */
  charge(now: number, peer: Did, bytes: number): void;
  /** The number of bytes that the peer may still get before it has to wait. Negative if it already got more. */
  left(now: number, peer: Did): number;
}

export const createByteQuotas = (trust: Pick<Trust, 'budget'>): ByteQuotas => {
  const accounts = new Map<Did, Account>();

  /** If the table is full, evicts all accounts without debt and backoff, or else the oldest account. */
  const makeRoom = (now: number): void => {
    if (accounts.size < ACCOUNTS_MAX) return;
    for (const peer of accounts.keys()) {
      const { owed, retryAfter } = accountOf(now, peer);
      if (owed === 0 && retryAfter <= now) accounts.delete(peer);
    }
    const [first] = accounts.keys();
    if (accounts.size >= ACCOUNTS_MAX && first !== undefined) accounts.delete(first);
  };

  const open = (now: number, peer: Did): Account => {
    makeRoom(now);
    const account: Account = {
      owed: 0,
      updatedAt: now,
      backOffMs: 0,
      retryAfter: now,
      open: [],
      deferred: [],
    };
    accounts.set(peer, account);
    return account;
  };

  /** Returns the account of a peer, updated to the time `now`. Creates it if there is none. */
  const accountOf = (now: number, peer: Did): Account => {
    const account = accounts.get(peer) ?? open(now, peer);
    const { pullBytesMax, backOffMsMax } = trust.budget(peer);
    const elapsedMs = Math.max(0, now - account.updatedAt);
    account.owed = Math.max(0, account.owed - (elapsedMs * pullBytesMax) / backOffMsMax);
    account.updatedAt = now;
    account.open = account.open.filter((until) => until > now);
    account.deferred = account.deferred.filter((until) => until > now);
    if (account.owed < pullBytesMax) account.backOffMs = 0;
    return account;
  };

  const shareOf = (peer: Did): number => PULLS_OWED_MAX * trust.budget(peer).pullBytesMax;

  const owesTooMuch = ({ owed }: Account, peer: Did): boolean => owed > shareOf(peer);

  /** How long a pull has to wait; 0 if it is served at once. */
  const waitOf = (now: number, peer: Did, account: Account): number => {
    const { pullsMax, backOffMsMin, backOffMsMax } = trust.budget(peer);
    if (now >= account.retryAfter && owesTooMuch(account, peer)) {
      account.backOffMs = Math.min(backOffMsMax, Math.max(backOffMsMin, 2 * account.backOffMs));
      account.retryAfter = now + account.backOffMs;
    }
    const [first] = account.open;
    const isFull = account.open.length >= pullsMax && first !== undefined;
    return Math.ceil(Math.max(0, account.retryAfter - now, isFull ? first - now : 0));
  };

  return {
    pull(now, peer) {
      const account = accountOf(now, peer);
      const { pullsMax, backOffMsMin } = trust.budget(peer);
      const waitMs = waitOf(now, peer, account);
      if (waitMs === 0) {
        account.open = [...account.open, now + backOffMsMin];
        return { answer: 'served' };
      }
      if (account.deferred.length >= pullsMax) return { answer: 'silence' };
      account.deferred = [...account.deferred, now + backOffMsMin];
      return { answer: 'wait', waitMs };
    },
    mayRequest: (now, peer) => !owesTooMuch(accountOf(now, peer), peer),
    charge(now, peer, bytes) {
      accountOf(now, peer).owed += bytes;
    },
    left: (now, peer) => shareOf(peer) - accountOf(now, peer).owed,
  };
};
