/**
 * The discovery layer's table of peers on the local network: unverified addresses, each with a time to live (soft
 * state).
 *
 * Anybody can announce any DID, so a peer can have two addresses here. An attacker with one host can take one of these
 * slots, but not both for long. If only the newest address stayed, a false claim every 10 seconds would hide a peer.
 */
import { CANDIDATES_MAX, type Sighting } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';
import { hostOf } from './dialable.ts';

/** An unverified announcement that a peer can be reached at an address. */
export interface Claim {
  readonly did: Did;
  readonly address: string;
  /** The claim expires at this time. */
  readonly untilMs: number;
}

/** The claims about all peers. Those about one peer are in the order in which their addresses were first received. */
export type Table = readonly Claim[];

/** RFC 6762 section 10 recommends 75 minutes for long-lived records. No honest record needs more than a day. */
const TTL_SECONDS_MAX = 86_400;

/** The claims that have not expired. */
export const current = (table: Table, now: number): Table =>
  table.filter(({ untilMs }) => now < untilMs);

/**
 * The claims to keep for one DID, after a new address was received: two at most. If there are two already, the new
 * claim replaces the newest one with the same host, or else the newest one. So an attacker who changes ports replaces
 * only false claims.
 */
export const places = (known: Table, fresh: Claim): Table => {
  if (known.length < 2) return [...known, fresh];
  const host = hostOf(fresh.address);
  const replaced = known.findLast(({ address }) => hostOf(address) === host) ?? known.at(-1);
  return [...known.filter((claim) => claim !== replaced), fresh];
};

/**
 * The table after an announcement. A goodbye (TTL 0) ends the claim with its address at once, although RFC 6762 advises
 * keeping it for one more second.
 */
export const take = (table: Table, now: number, sighting: Sighting): Table => {
  const { did, address, ttlSeconds } = sighting;
  const live = current(table, now);
  const known = live.filter((claim) => claim.did === did);
  const others = live.filter((claim) => claim.did !== did);
  if (ttlSeconds === 0) return [...others, ...known.filter((claim) => claim.address !== address)];
  const isFull = new Set(others.map((claim) => claim.did)).size >= CANDIDATES_MAX;
  if (known.length === 0 && isFull) return live;
  const untilMs = now + Math.min(ttlSeconds, TTL_SECONDS_MAX) * 1_000;
  const fresh = { did, address, untilMs };
  const isKnown = known.some((claim) => claim.address === address);
  const kept = isKnown
    ? known.map((claim) => (claim.address === address ? fresh : claim))
    : places(known, fresh);
  return [...others, ...kept];
};
