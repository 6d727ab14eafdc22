/**
 * What must hold after each packet, whichever addresses the learner keeps. The table is compared with the one before.
 *
 * Each check names the properties that it is about, so that it does not fail for the task of a later one.
 */
import type { Finding } from '#checkpoint';
import { hostOf, PEERS_MAX, type Claim, type Sighting, type Table } from '../given.ts';
import {
  claimOf,
  DAY_SECONDS,
  secondsText,
  SLOTS_MAX,
  tableText,
  type Seen,
  type Step,
} from './plays.ts';

interface Mistake extends Omit<Finding, 'input' | 'trace' | 'place'> {
  /** What is said of the step at which it happened. */
  readonly mark: string;
}

/** Looks at one step: the claims before it that have not expired, the packet, and the result. */
export type Law = (before: Table, step: Step, seen: Seen) => Mistake | undefined;

export const isSame = (one: Claim | Sighting, other: Claim | Sighting): boolean =>
  one.did === other.did && one.address === other.address;

const findIn = (table: Table, like: Claim): Claim | undefined =>
  table.find((claim) => isSame(claim, like));

const claimsOf = (table: Table, did: string): Table => table.filter((claim) => claim.did === did);
const peersIn = (table: Table): number => new Set(table.map(({ did }) => did)).size;

const unspoiled: Law = (_, __, { spoils }) =>
  spoils
    ? {
        diagnosis: 'changes-the-old-table',
        headline: 'take changes the table that it gets',
        saw: 'the old list, or a claim in it, is different after the call',
        expected: 'a new table, and the old one as it was',
        because: 'the node compares the two tables to see which addresses are new',
        mark: 'the old table changes',
      }
    : undefined;

const listed: Law = (before, { sighting }, { table, expired, hidden }) => {
  const { did, address, ttlSeconds } = sighting;
  const isFirst = claimsOf(before, did).length === 0;
  if (ttlSeconds === 0 || (isFirst && hidden + peersIn(before) >= PEERS_MAX)) return undefined;
  if (claimsOf(table, did).some((claim) => !isFirst || claim.address === address)) return undefined;
  const late = expired.find((claim) => isSame(claim, sighting));
  return {
    diagnosis: 'not-listed',
    headline: `${did} is announced, and is not in the table`,
    saw: late
      ? `only an expired claim, with untilMs ${late.untilMs ?? 'NaN'}`
      : `the table: ${tableText(table, hidden)}`,
    expected: `${did} at ${address}`,
    because: `an announced peer is in the table, unless ${PEERS_MAX} other peers have addresses that have not expired`,
    mark: `${did} is not there`,
  };
};

const once: Law = (_, __, { table, hidden }) => {
  const copy = table.find((claim) => findIn(table, claim) !== claim);
  if (!copy) return undefined;
  const twice = `${copy.did} at ${copy.address}`;
  return {
    diagnosis: 'address-twice',
    headline: `The table has ${twice} ${table.filter((claim) => isSame(claim, copy)).length} times`,
    saw: `the table: ${tableText(table, hidden)}`,
    expected: `${twice}, once`,
    because:
      'announcements are repeated all the time, and a table with duplicates grows without limit',
    mark: 'a duplicate',
  };
};

const refreshed: Law = (before, step, { table }) => {
  const [old, now] = [before, table].map((each) =>
    each.find((claim) => isSame(claim, step.sighting)),
  );
  const isLater = old && now && step.sighting.ttlSeconds > 0 && claimOf(step).untilMs > old.untilMs;
  if (!isLater || now.untilMs !== old.untilMs) return undefined;
  return {
    diagnosis: 'keeps-its-first-end',
    headline: `${old.did} is announced again, and the address does not last longer`,
    saw: `untilMs is ${old.untilMs}, as before`,
    expected: `${claimOf(step).untilMs}, because the TTL starts again at now`,
    because: 'a peer refreshes its address to show that it is still there',
    mark: 'not refreshed',
  };
};

const ended: Law = (before, { sighting }, { table }) => {
  const { did, address, ttlSeconds } = sighting;
  if (ttlSeconds > 0) return undefined;
  if (table.some((claim) => isSame(claim, sighting))) {
    return {
      diagnosis: 'goodbye-ignored',
      headline: `${did} has said goodbye, and is still in the table`,
      saw: `${did} at ${address}`,
      expected: `no claim with ${did} and ${address}`,
      because: 'a goodbye works at once, or the node would dial a peer that has gone',
      mark: `${did} is still there`,
    };
  }
  const gone = before.find((claim) => !isSame(claim, sighting) && !findIn(table, claim));
  if (!gone) return undefined;
  const isOther = gone.did !== did;
  return {
    diagnosis: isOther ? 'goodbye-ends-a-neighbour' : 'goodbye-ends-another-address',
    headline: isOther
      ? `A goodbye of ${did} removes ${gone.did}`
      : `A goodbye at another address removes ${did}`,
    saw: `${gone.did} at ${gone.address} is gone`,
    expected: `${gone.did} stays at ${gone.address}`,
    because: isOther
      ? `the goodbye says nothing about ${gone.did}`
      : `anybody can write ${did} into a goodbye, so it ends only ${address}`,
    mark: `${gone.did} is gone`,
  };
};

/** The claims of peers that the packet is not about stay as they are. */
const others: Law = (before, { sighting }, { table }) => {
  const old = before.find(
    (claim) => claim.did !== sighting.did && findIn(table, claim)?.untilMs !== claim.untilMs,
  );
  if (!old) return undefined;
  const now = findIn(table, old);
  return {
    diagnosis: now ? 'changes-another-peer' : 'loses-another-peer',
    headline: `A packet about ${sighting.did} ${now ? 'changes' : 'removes'} ${old.did}`,
    saw: `${old.did} at ${old.address} ${now ? `lasts until ${now.untilMs} ms` : 'is gone'}`,
    expected: `${old.did} stays at ${old.address} until ${old.untilMs} ms`,
    because: 'the packet says nothing about this peer',
    mark: `${old.did} ${now ? 'has changed' : 'is gone'}`,
  };
};

/** Nothing but the announced address is added, or gets another end. */
const unchanged: Law = (before, { sighting }, { table, expired }) => {
  for (const claim of [...table, ...expired].filter((each) => !isSame(each, sighting))) {
    const old = findIn(before, claim);
    if (old ? claim.untilMs === old.untilMs : expired.includes(claim)) continue;
    const change = old
      ? claim.untilMs > old.untilMs
        ? 'lasts longer'
        : 'ends earlier'
      : 'is added';
    return {
      diagnosis: 'unannounced-address',
      headline: `An address that was not announced ${change}`,
      saw: `${claim.did} at ${claim.address} until ${claim.untilMs} ms`,
      expected: old ? `until ${old.untilMs} ms, as before` : 'no such claim',
      because: 'only an announcement of this very address and DID sets its TTL',
      mark: `it is not about ${claim.address}`,
    };
  }
  return undefined;
};

/** The announced address lasts as long as its TTL says. */
const lifetime: Law = (_, step, { table, expired }) => {
  const { atMs, sighting } = step;
  const claim = [...table, ...expired].find((each) => isSame(each, sighting));
  const right = claimOf(step).untilMs;
  if (sighting.ttlSeconds === 0 || !claim || claim.untilMs === right) return undefined;
  const lastsMs = claim.untilMs - atMs;
  const found = {
    saw: `untilMs is ${claim.untilMs}, which is ${secondsText(lastsMs)} after now`,
    expected: `${right}, which is ${secondsText(right - atMs)} after now`,
    mark: 'a wrong untilMs',
  };
  if (lastsMs > DAY_SECONDS * 1_000 && sighting.ttlSeconds > DAY_SECONDS) {
    return {
      ...found,
      diagnosis: 'longer-than-a-day',
      headline: 'An address lasts longer than a day',
      because: 'anybody can write 136 years into a packet, and the address would never expire',
    };
  }
  const isUnit = lastsMs === sighting.ttlSeconds;
  return {
    ...found,
    diagnosis: isUnit ? 'ttl-in-milliseconds' : 'other-end',
    headline: 'An address does not last as long as its TTL says',
    because: isUnit
      ? 'ttlSeconds is in seconds, and now and untilMs are in milliseconds'
      : 'each announcement makes its address last for its TTL or for a day, whichever is shorter, counted from now',
  };
};

export const bounded: Law = (_, { sighting }, { table, hidden }) =>
  hidden + peersIn(table) > PEERS_MAX
    ? {
        diagnosis: 'no-bound',
        headline: `The table is full, and takes ${sighting.did} as peer ${hidden + peersIn(table)}`,
        saw: `${hidden + peersIn(table)} peers`,
        expected: `at most ${PEERS_MAX}`,
        because:
          'a full table takes only DIDs that have an unexpired address in it, whatever the new DID and its address are',
        mark: 'one too many',
      }
    : undefined;

/** Only `places` decides which addresses of a peer stay. `take` may let a new one replace those on its host. */
export const placed: Law = (before, { sighting }, { table, hidden, lost: all = [] }) => {
  const isAnnounced = (claim: Claim): boolean => isSame(claim, sighting);
  const isAdded = !before.some(isAnnounced) && table.some(isAnnounced);
  const lost = all.find(({ address }) => !isAdded || hostOf(address) !== hostOf(sighting.address));
  return (
    lost && {
      diagnosis: 'drops-what-places-keeps',
      headline: `take drops an address of ${lost.did} that places keeps`,
      saw: `the table: ${tableText(table, hidden)}`,
      expected: `${lost.did} at ${lost.address} too`,
      because: before.some(isAnnounced)
        ? 'a refresh changes only the end of its own address'
        : 'for a peer that is in the table, places decides which of its unexpired addresses stay',
      mark: `${lost.address} is missing`,
    }
  );
};

export const swept: Law = (_, { atMs }, { expired: [claim] }) =>
  claim && {
    diagnosis: 'returns-ghosts',
    headline: 'take returns an address that has expired',
    saw: `${claim.did} at ${claim.address} until ${claim.untilMs} ms, and now is ${atMs}`,
    expected: 'no expired address, whatever the packet is',
    because: 'the node dials each address in the table',
    mark: 'an expired one stays',
  };

export const fewSlots: Law = (_, { sighting: { did } }, { table }) =>
  claimsOf(table, did).length > SLOTS_MAX
    ? {
        diagnosis: 'keeps-everything',
        headline: `The table has ${claimsOf(table, did).length} addresses of ${did}`,
        saw: tableText(claimsOf(table, did)),
        expected: `at most ${SLOTS_MAX} addresses`,
        because: 'each address costs a dial, and an attacker can invent any number of them',
        mark: 'one too many',
      }
    : undefined;

/** The properties of 11.2 and 11.3, which hold in every play. */
export const BASIC: readonly Law[] = [unspoiled, listed, once, refreshed, ended, others];

/** The properties of 11.4. */
export const TIMED: readonly Law[] = [lifetime, unchanged];
