/**
 * How long the records of peers are still valid: a node asks again before they are over (RFC 6762 section 5.2), and says
 * in its questions what it knows (section 7.1).
 */
import type { Sighting } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';

/** Parts of the TTL at which a node asks again, as long as no answer comes. */
const REFRESHES = [0.8, 0.85, 0.9, 0.95];
/** The nodes of a network have heard the same packet, and should not all ask at once. */
const REFRESH_SPREAD = 0.02;
/** A flood of invented peers takes no more room than this. */
export const RECORDS_MAX = 512;

interface CachedRecord {
  readonly did: Did;
  readonly address: string;
  readonly atMs: number;
  readonly ttlMs: number;
  /** So many of REFRESHES are over. */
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
