/**
 * Estimates the clock skew between this computer and its peers, so that the node can warn its owner and date its
 * records correctly.
 *
 * A peer's nonces contain the time on its clock (nonces.ts). Two nonces that show about the same skew make a _reading_.
 * A single nonce is not enough: it may be random, or may have waited in a buffer while this computer slept. A peer can
 * claim any time, so the median of the readings decides. A new network has hardly any members, so strangers (untrusted
 * peers) count too, but only until there are readings from two members.
 *
 * If only one peer has a different time, either of the two clocks may be wrong. The time at which the kit was made is a
 * lower bound that needs no connection: a clock that shows an earlier time is behind.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { NodeEvent } from '#contracts/node.ts';
import type { ClockView, DateCause } from '#contracts/surroundings.ts';
import { timeOf } from './nonces.ts';

/** The first of January 2027, shortly before this version of the kit was made. Each release updates it. */
const MADE_MS = 1_798_761_600_000;
/**
 * Two clocks agree if they differ by at most this much. It is half of the skew that other nodes accept in a non-durable
 * topic (one that deletes old records), so the owner is warned before records are refused there. No live connection
 * delays a nonce for so long.
 */
export const CLOCKS_DIFFER_MS_MAX = 300_000;
/**
 * The skews that the two nonces of a reading show differ by at most this much. The margin allows for slow connections.
 */
const READING_DIFFERS_MS_MAX = 30_000;
/** The two nonces of a reading arrive at least this far apart. Nonces that waited in a buffer arrive together. */
const READING_SPACING_MS = 1_000;
/** A reading is valid for this long, so that a payment after the end of a connection also gets the right timestamp. */
const READING_AGE_MS_MAX = 3_600_000;
/** The maximum number of peers whose readings are kept. */
const PEERS_MAX = 128;

export interface ClocksOptions {
  readonly host: Pick<Host, 'now' | 'nowMsMin' | 'monotonic' | 'log'>;
  /** Whether a peer is a stranger: neither a member nor trusted by this node. */
  readonly isStranger: (peer: Did) => boolean;
  readonly emit: (event: NodeEvent) => void;
}

export interface Clocks {
  /** Processes a nonce that a peer has just made. The caller must have authenticated the peer. */
  onNonce(peer: Did, nonce: string): void;
  /** The current estimate of the skew. */
  view(): ClockView;
  /**
   * Bounds for the true current time. They are equal unless it is unclear which clock is right, for example if only one
   * peer has a different time. `latest` is Infinity if this computer's clock is behind and no valid reading shows by
   * how much.
   */
  possible(): { readonly earliest: number; readonly latest: number };
  dateCause(timestamp: number): DateCause | undefined;
  /** Reports if this computer's clock is behind while no peer sends its time. The caller must call it periodically. */
  review(): void;
}

/** A measurement of how far this computer's clock is ahead of a peer's clock. */
interface Reading {
  readonly aheadMs: number;
  /** The monotonic time of the measurement. */
  readonly atMs: number;
  /**
   * The wall clock minus the monotonic clock. It changes when somebody sets the clock, and when the computer sleeps.
   */
  readonly baseMs: number;
}

const AGREED: ClockView = { aheadMs: undefined, peers: [], isSure: false };

const differ = (left: number, right: number, byMs: number): boolean =>
  Math.abs(left - right) > byMs;

/** The median of the skews. If their number is even, this computer's own clock is added as the value 0. */
const medianOf = (values: readonly number[]): number => {
  const odd = values.length % 2 === 1 ? values : [...values, 0];
  return odd.toSorted((left, right) => left - right)[(odd.length - 1) / 2]!;
};

export const createClocks = ({ host, isStranger, emit }: ClocksOptions): Clocks => {
  /** The skew in each peer's last nonce. `readings` has the last skew that agreed with the one before it. */
  const claims = new Map<Did, Reading>();
  const readings = new Map<Did, Reading>();
  const { nowMsMin = MADE_MS } = host;
  let reported = AGREED;

  const counts = ({ atMs, baseMs }: Reading): boolean =>
    host.monotonic() - atMs <= READING_AGE_MS_MAX &&
    !differ(baseMs, host.now() - host.monotonic(), READING_DIFFERS_MS_MAX);

  const view = (): ClockView => {
    const current = [...readings].filter(([, reading]) => counts(reading));
    const members = current.filter(([peer]) => !isStranger(peer));
    const counting = members.length > 1 ? members : current;
    const aheadMs =
      counting.length > 0
        ? medianOf(counting.map(([, reading]) => reading.aheadMs))
        : Math.min(0, host.now() - nowMsMin);
    if (!differ(aheadMs, 0, CLOCKS_DIFFER_MS_MAX)) return AGREED;
    const peers = counting
      .filter(([, reading]) => !differ(reading.aheadMs, aheadMs, CLOCKS_DIFFER_MS_MAX))
      .map(([peer]) => peer);
    // Strangers are enough only if no member contradicts them.
    const isConfirmed =
      peers.length > 1 && (members.length === 0 || peers.some((peer) => !isStranger(peer)));
    return { aheadMs, peers: peers.sort(), isSure: isConfirmed || host.now() < nowMsMin };
  };

  /**
   * Emits an event if there is news for the owner: whether the clock is wrong, by how much, or that this is certain.
   */
  const compare = (): void => {
    const now = view();
    const isNews =
      (now.aheadMs === undefined) !== (reported.aheadMs === undefined) ||
      (now.isSure && !reported.isSure) ||
      // Without peers, the amount is ignored. It is only known that the clock is behind, and the number changes all the
      // time.
      (now.peers.length > 0 &&
        differ(now.aheadMs ?? 0, reported.aheadMs ?? 0, CLOCKS_DIFFER_MS_MAX));
    if (!isNews) return;
    reported = now;
    host.log('info', 'clock', { aheadMs: now.aheadMs ?? 0, peers: now.peers });
    emit({ event: 'clock', clock: now });
  };

  const possible: Clocks['possible'] = () => {
    const now = host.now();
    const { aheadMs = 0, peers, isSure } = view();
    const theirs = now - aheadMs;
    // Strangers may only make a timestamp earlier, because a timestamp in the future could never be corrected.
    const isTrusted = aheadMs > 0 || peers.every((peer) => !isStranger(peer));
    if (isSure && isTrusted) {
      return { earliest: theirs, latest: peers.length > 0 ? theirs : Infinity };
    }
    return { earliest: Math.max(nowMsMin, Math.min(now, theirs)), latest: Math.max(now, theirs) };
  };

  return {
    onNonce(peer, nonce) {
      const timeMs = timeOf(nonce);
      if (timeMs === undefined) return;
      if (timeMs < nowMsMin) {
        claims.delete(peer);
        readings.delete(peer);
        return;
      }
      const atMs = host.monotonic();
      const claim = { aheadMs: host.now() - timeMs, atMs, baseMs: host.now() - atMs };
      const before = claims.get(peer);
      const fits = before && !differ(before.aheadMs, claim.aheadMs, READING_DIFFERS_MS_MAX);
      if (fits && atMs - before.atMs < READING_SPACING_MS) return;
      setLatest(claims, peer, claim);
      if (!fits) {
        // No earlier nonce confirms this one, for example because one of the two clocks was set.
        readings.delete(peer);
        return;
      }
      setLatest(readings, peer, claim);
      compare();
    },
    view,
    possible,
    dateCause(timestamp) {
      if (timestamp > possible().latest + CLOCKS_DIFFER_MS_MAX) return 'previous';
      return differ(timestamp, host.now(), CLOCKS_DIFFER_MS_MAX) ? 'clock' : undefined;
    },
    review() {
      const { aheadMs, peers } = view();
      if (aheadMs !== undefined && peers.length === 0) compare();
    },
  };
};

/** Stores a peer's reading. If the map is full, it evicts the peer that was updated least recently. */
const setLatest = (readings: Map<Did, Reading>, peer: Did, reading: Reading): void => {
  readings.delete(peer);
  readings.set(peer, reading);
  const [oldest] = readings.keys();
  if (readings.size > PEERS_MAX) readings.delete(oldest!);
};
