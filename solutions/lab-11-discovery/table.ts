/** The table of a node: advertised addresses, each until it expires. */
import { PEERS_MAX, hostOf, type Claim, type Sighting, type Table } from '#given/lab-11-discovery';

const DAY_SECONDS = 86_400;

export const current = (table: Table, now: number): Table =>
  table.filter(({ untilMs }) => now < untilMs);

/**
 * Two claims at most. The new one replaces the newest one of its own host, or else the newest one. An attacker
 * with one host therefore replaces only spoofed addresses.
 */
export const places = (known: Table, fresh: Claim): Table => {
  if (known.length < 2) return [...known, fresh];
  const host = hostOf(fresh.address);
  const replaced = known.findLast((claim) => hostOf(claim.address) === host) ?? known.at(-1);
  return [...known.filter((claim) => claim !== replaced), fresh];
};

export const take = (table: Table, now: number, announcement: Sighting): Table => {
  const { did, address, ttlSeconds } = announcement;
  const claims = current(table, now);
  const known = claims.filter((claim) => claim.did === did);
  const others = claims.filter((claim) => claim.did !== did);
  if (ttlSeconds === 0) return [...others, ...known.filter((claim) => claim.address !== address)];
  const peers = new Set(others.map((claim) => claim.did));
  if (known.length === 0 && peers.size >= PEERS_MAX) return claims;
  const fresh = { did, address, untilMs: now + Math.min(ttlSeconds, DAY_SECONDS) * 1_000 };
  const isKnown = known.some((claim) => claim.address === address);
  const kept = isKnown
    ? known.map((claim) => (claim.address === address ? fresh : claim))
    : places(known, fresh);
  return [...others, ...kept];
};
