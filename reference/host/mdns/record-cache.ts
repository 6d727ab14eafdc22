/**
 * Tracks how long the mDNS records of peers are still valid. A node queries again before they expire (RFC 6762 section
 * 5.2), and lists them in its queries as known answers (section 7.1).
 */
import type { Sighting } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';

/** The fractions of the TTL at which a node queries again, as long as no answer comes. */
const REFRESHES = [0.8, 0.85, 0.9, 0.95];
/**
 * The largest random delay, as a fraction of the TTL. All nodes have received the same packet, and should not query at
 * once.
 */
const REFRESH_SPREAD = 0.02;
/** A flood of invented peers takes no more room than this. */
export const RECORDS_MAX = 512;

interface CachedRecord {
  readonly did: Did;
  readonly address: string;
  readonly atMs: number;
  readonly ttlMs: number;
  /** How many of the times in `REFRESHES` have passed. */
  refreshes: number;
}

export interface Known {
  readonly did: Did;
  readonly ttlSeconds: number;
}

export interface RecordCache {
  take(now: number, sighting: Sighting): void;
  /** Addresses for which it is time to ask again. Each time is reported once. */
  due(now: number): readonly string[];
  /** Peers at such an address whose records are valid for at least half of their TTL, and for how long they are. */
  known(now: number, isHere: (address: string) => boolean): readonly Known[];
  forget(isGone: (address: string) => boolean): void;
}

export const createRecordCache = (random: () => number): RecordCache => {
  const records = new Map<string, CachedRecord>();
  return {
    take(now, { did, address, ttlSeconds }) {
      const key = `${did} ${address}`;
      records.delete(key);
      if (ttlSeconds > 0 && records.size < RECORDS_MAX)
        records.set(key, { did, address, atMs: now, ttlMs: ttlSeconds * 1_000, refreshes: 0 });
    },
    due(now) {
      const due: string[] = [];
      for (const [key, record] of records) {
        const age = (now - record.atMs) / record.ttlMs;
        const next = REFRESHES[record.refreshes];
        if (age >= 1) records.delete(key);
        else if (next !== undefined && age >= next + random() * REFRESH_SPREAD) {
          record.refreshes = REFRESHES.filter((part) => part <= age).length;
          due.push(record.address);
        }
      }
      return due;
    },
    known: (now, isHere) =>
      [...records.values()]
        .filter(({ atMs, ttlMs, address }) => now - atMs <= ttlMs / 2 && isHere(address))
        .map(({ did, atMs, ttlMs }) => ({
          did,
          ttlSeconds: Math.floor((atMs + ttlMs - now) / 1_000),
        })),
    forget(isGone) {
      for (const [key, { address }] of records) if (isGone(address)) records.delete(key);
    },
  };
};
