/**
 * The properties ("laws") that the table of lab 11 (discovery) must have after each packet, whichever addresses the
 * learner keeps. They compare the table with the one before the packet.
 *
 * Each check names the properties that it tests, so that it does not fail for the task of another check.
 */
import type { Finding } from '#checkpoint';
import { PEERS_MAX, type Claim, type Table } from '../given.ts';
import type { Seen } from './observing.ts';
import {
  claimOf,
  DAY_SECONDS,
  isGoodbye,
  isSame,
  peersIn,
  secondsText,
  SLOTS_MAX,
  tableText,
  untilText,
  type Step,
} from './plays.ts';

export interface Mistake extends Omit<Finding, 'input' | 'trace' | 'place'> {
  /** The label of the failing step in a trace. */
  readonly mark: string;
  /** The claim that is wrong or missing, if it can differ from the packet's claim. */
  readonly claim?: Claim;
}

/**
 * Judges one step by its packet and its result. `control` is the step's result in the control play (see `playing.ts`),
 * if there is one.
 */
export type Law = (step: Step, seen: Seen, control?: Seen) => Mistake | undefined;

const findIn = (table: Table, like: Claim): Claim | undefined =>
  table.find((claim) => isSame(claim, like));

const claimsOf = (table: Table, did: string): Table => table.filter((claim) => claim.did === did);

export const untouched: Law = (_, { spoils }) =>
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

/** Works like `untouched`, but ignores the order, because whether sorting changes a list depends on its content. */
export const unspoiled: Law = (step, seen) =>
  seen.spoils === 'claims' ? untouched(step, seen) : undefined;

export const listed: Law = (step, { before, table, expired, hidden, gotExpired }) => {
  const { did, address } = step.sighting;
  const [isFirst, peers] = [claimsOf(before, did).length === 0, hidden + peersIn(before)];
  if (isGoodbye(step) || (isFirst && peers >= PEERS_MAX)) return undefined;
  // If the new claim has already expired, `lifetime` reports that.
  const own = claimsOf(gotExpired ? table : [...table, ...expired], did);
  if (own.some((claim) => !isFirst || claim.address === address) || findIn(expired, claimOf(step)))
    return undefined;
  return {
    diagnosis: gotExpired ? 'refused-by-ghosts' : 'not-listed',
    headline: gotExpired
      ? `${did} is refused, although an expired address has made room`
      : `${did} is announced, and is not in the table`,
    saw: `the table: ${tableText(table, hidden)}`,
    expected: `${did} at ${address}`,
    because: gotExpired
      ? 'take can be called before anybody has removed the expired addresses'
      : `an announced peer is in the table unless ${PEERS_MAX} other DIDs are, however many addresses each has`,
    mark: `${did} is not there`,
  };
};

export const once: Law = (_, { table, hidden }) => {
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
    claim: copy,
  };
};

export const ended: Law = ({ sighting }, { before, table, expired }) => {
  const { did, address, ttlSeconds } = sighting;
  if (ttlSeconds > 0) return undefined;
  const left = [...table, ...expired].find((claim) => isSame(claim, sighting));
  if (left) {
    return {
      diagnosis: 'goodbye-ignored',
      headline: `${did} has said goodbye, and is still in the table`,
      saw: `${did} at ${address} until ${untilText(left)} ms`,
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
    claim: gone,
  };
};

/** An announcement removes no claim of another peer. */
export const others: Law = (step, { before, table, expired }) => {
  const { did } = step.sighting;
  const all = [...table, ...expired];
  const gone = before.find((claim) => claim.did !== did && !findIn(all, claim));
  if (!gone || isGoodbye(step)) return undefined;
  return {
    diagnosis: 'loses-another-peer',
    headline: `A packet about ${did} removes ${gone.did}`,
    saw: `${gone.did} at ${gone.address} is gone`,
    expected: `${gone.did} stays at ${gone.address} until ${gone.untilMs} ms`,
    because:
      'the packet says nothing about this peer, and an attacker could remove every peer in this way',
    mark: `${gone.did} is gone`,
    claim: gone,
  };
};

const changeText = (laterMs: number): string => {
  if (Number.isNaN(laterMs)) return 'gets another untilMs';
  return laterMs > 0 ? 'lasts longer' : 'ends earlier';
};

/** Only the announced address may be added, or get another expiry time. */
export const unchanged: Law = ({ sighting }, { before, table, expired }) => {
  for (const claim of [...table, ...expired].filter((each) => !isSame(each, sighting))) {
    const old = findIn(before, claim);
    if (old ? claim.untilMs === old.untilMs : expired.includes(claim)) continue;
    const change = old ? changeText(Number(untilText(claim)) - old.untilMs) : 'is added';
    return {
      diagnosis: 'unannounced-address',
      headline: `An address that was not announced ${change}`,
      saw: `${claim.did} at ${claim.address} until ${untilText(claim)} ms`,
      expected: old ? `until ${old.untilMs} ms, as before` : 'no such claim',
      because: 'only an announcement of this very address and DID sets its TTL',
      mark: `the packet is not about ${claim.address}`,
      claim,
    };
  }
  return undefined;
};

/** The announced address lasts as long as its TTL says. */
export const lifetime: Law = (step, { before, table, expired }) => {
  const { atMs, sighting } = step;
  const copies = [...table, ...expired].filter((each) => isSame(each, sighting));
  const [claim, right] = [copies[0], claimOf(step).untilMs];
  if (isGoodbye(step) || !claim || copies.some(({ untilMs }) => untilMs === right))
    return undefined;
  const lastsMs = claim.untilMs - atMs;
  const after = Number.isFinite(claim.untilMs)
    ? `, which is ${secondsText(lastsMs)} after now`
    : '';
  const found = {
    saw: `untilMs is ${untilText(claim)}${after}`,
    expected: `${right}, which is ${secondsText(right - atMs)} after now`,
    mark: 'a wrong untilMs',
  };
  if (claim.untilMs < right && claim.untilMs === findIn(before, claim)?.untilMs) {
    return {
      ...found,
      diagnosis: 'keeps-its-first-end',
      headline: `${claim.did} is announced again, and the address does not last longer`,
      because:
        'a peer refreshes its address to show that it is still there, and needs no new slot for that',
    };
  }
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

export const bounded: Law = ({ sighting }, { table, hidden }) =>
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

/**
 * Returns an address without its network part, because a control play can have the same hosts in another network, such
 * as 10.100 for 10.0.
 */
const localOf = ({ address }: Claim): string => address.split('.').slice(2).join('.');

/**
 * A peer with at most one other address must keep the addresses that it keeps in the control play. With more addresses,
 * the choice may depend on their order.
 */
export const asInControl: Law = (step, seen, control) => {
  const { did, address } = step.sighting;
  const [known, kept] = [claimsOf(seen.before, did), claimsOf(seen.table, did).map(localOf)];
  const rest = known.filter((claim) => claim.address !== address);
  if (!control || isGoodbye(step) || known.length === 0 || rest.length > 1) return undefined;
  const there = (table: Table): readonly string[] =>
    claimsOf(table, control.did).map(localOf).sort();
  if (there(control.before).join() !== known.map(localOf).sort().join()) return undefined;
  const lost = [...rest, claimOf(step)].find(
    (claim) => there(control.table).includes(localOf(claim)) && !kept.includes(localOf(claim)),
  );
  return (
    lost && {
      diagnosis: 'drops-what-it-keeps-otherwise',
      headline: `take drops an address of ${did} that it keeps if no other peer or expired address is in the way`,
      saw: `the table: ${tableText(seen.table, seen.hidden)}`,
      expected: `${did} at ${lost.address} too`,
      because:
        'a peer in the table has slots of its own, which neither other peers nor expired addresses take',
      mark: `${lost.address} is missing`,
      claim: lost,
    }
  );
};

export const swept: Law = ({ atMs }, { expired: [claim] }) =>
  claim && {
    diagnosis: 'returns-ghosts',
    headline: 'take returns an address that has expired',
    saw: `${claim.did} at ${claim.address} until ${untilText(claim)} ms, and now is ${atMs}`,
    expected: 'no expired address, whatever the packet is',
    because: 'a caller that does not call current first would dial it',
    mark: 'the result also has an expired claim',
    claim,
  };

export const fewSlots: Law = ({ sighting: { did } }, { table }) =>
  new Set(claimsOf(table, did).map(({ address }) => address)).size > SLOTS_MAX
    ? {
        diagnosis: 'keeps-everything',
        headline: `The table has ${claimsOf(table, did).length} addresses of ${did}`,
        saw: tableText(claimsOf(table, did)),
        expected: `at most ${SLOTS_MAX} addresses`,
        because: 'each address costs a dial, and an attacker can invent any number of them',
        mark: 'one too many',
      }
    : undefined;

export const chosen: Law = (_, { kept }) =>
  kept && (kept.length < 1 || kept.length > SLOTS_MAX)
    ? {
        diagnosis: 'places-needs-take',
        headline: 'places() works only when your take() calls it',
        saw: kept.length < 1 ? 'no claim, or an error' : `${kept.length} claims`,
        expected: `1 to ${SLOTS_MAX} claims, also if the check calls places() directly`,
        because: 'a peer without an address cannot be dialled, and each address costs a dial',
        mark: 'places() is called directly',
      }
    : undefined;

/** The properties that hold for every packet that a node can receive, each with the check that tests it. */
export const OWNERS: ReadonlyMap<Law, string> = new Map([
  [unspoiled, '11.2'],
  [listed, '11.2'],
  [once, '11.2'],
  [ended, '11.3'],
  [others, '11.2'],
  [lifetime, '11.4'],
  [unchanged, '11.4'],
  [bounded, '11.5'],
  [fewSlots, '11.7'],
]);

export const ALL: readonly Law[] = [...OWNERS.keys()];

export const ALL_OWNERS: readonly string[] = [...new Set(OWNERS.values())];
