/** Follows the third hints word for word. */
import { PEERS_MAX, hostOf, type Claim, type Sighting, type Table } from '#given/lab-11-discovery';

// Keep the claims for which now is smaller than untilMs.
export const current = (table: Table, now: number): Table =>
  table.filter((claim) => now < claim.untilMs);

// Keep one claim for each host: drop the known claim that has the host of the new one, and add the new one. If there
// are more than four, drop the first.
export const places = (known: Table, fresh: Claim): Table => {
  const kept = [...known.filter((claim) => hostOf(claim.address) !== hostOf(fresh.address)), fresh];
  return kept.length > 4 ? kept.slice(1) : kept;
};

export const take = (table: Table, now: number, { did, address, ttlSeconds }: Sighting): Table => {
  // Call current at the beginning of take, and go on only with its result.
  const claims = current(table, now);
  // Wherever you look for a claim, compare both: the DID and the address.
  const isIt = (claim: Claim): boolean => claim.did === did && claim.address === address;
  // If ttlSeconds is 0, remove the claim with this DID and this address, and keep all others.
  if (ttlSeconds === 0) return claims.filter((claim) => !isIt(claim));
  // Collect the DIDs of the table in a Set. If there are PEERS_MAX of them and the announced one is not among them,
  // add nothing.
  const dids = new Set(claims.map((claim) => claim.did));
  if (dids.size === PEERS_MAX && !dids.has(did)) return claims;
  // Take the smaller one of ttlSeconds and the seconds of a day. Multiply it by 1000, and add now.
  const fresh = { did, address, untilMs: Math.min(ttlSeconds, 24 * 60 * 60) * 1_000 + now };
  // If the peer has this address, replace that claim by the new one. If not, ask places which claims of this peer to
  // keep, and put them next to the claims of the other peers. places can begin by returning only the new claim.
  if (claims.some(isIt)) return claims.map((claim) => (isIt(claim) ? fresh : claim));
  const known = claims.filter((claim) => claim.did === did);
  return [...claims.filter((claim) => claim.did !== did), ...places(known, fresh)];
};
