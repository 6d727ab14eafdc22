/** The rule of the solution with four slots: more dials, and it takes more attackers to hide a peer. */
import { PEERS_MAX, hostOf, type Claim, type Sighting, type Table } from '#given/lab-11-discovery';

export const current = (table: Table, now: number): Table =>
  table.flatMap((claim) => (now < claim.untilMs ? [claim] : []));

export const places = (known: Table, fresh: Claim): Table => {
  if (known.length < 4) return [...known, fresh];
  const host = hostOf(fresh.address);
  const sameHost = known.findLastIndex((claim) => hostOf(claim.address) === host);
  return [...known.toSpliced(sameHost, 1), fresh];
};

/** The table without a peer that said goodbye at this address. */
const without = (table: Table, { did, address }: Sighting): Table =>
  table.filter((claim) => !(claim.did === did && claim.address === address));

export const take = (table: Table, now: number, sighting: Sighting): Table => {
  const claims = current(table, now);
  const { did, address, ttlSeconds } = sighting;
  if (ttlSeconds === 0) return without(claims, sighting);
  const fresh: Claim = { did, address, untilMs: now + 1_000 * Math.min(86_400, ttlSeconds) };
  const at = claims.findIndex((claim) => claim.did === did && claim.address === address);
  if (at >= 0) return claims.with(at, fresh);
  const peers = new Set([did, ...claims.map((claim) => claim.did)]);
  if (peers.size > PEERS_MAX) return claims;
  const known = claims.filter((claim) => claim.did === did);
  return [...claims.filter((claim) => claim.did !== did), ...places(known, fresh)];
};
