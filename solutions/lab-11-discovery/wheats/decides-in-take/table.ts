/** `places` offers four addresses, and `take` keeps only two of them. A full table takes no new address at all. */
import { PEERS_MAX, hostOf, type Claim, type Sighting, type Table } from '#given/lab-11-discovery';

export const current = (table: Table, now: number): Table =>
  table.filter(({ untilMs }) => untilMs > now);

export const places = (known: Table, fresh: Claim): Table =>
  [...known.filter(({ address }) => hostOf(address) !== hostOf(fresh.address)), fresh].slice(-4);

export const take = (table: Table, now: number, { did, address, ttlSeconds }: Sighting): Table => {
  const live = current(table, now);
  const rest = live.filter((claim) => claim.did !== did || claim.address !== address);
  if (ttlSeconds === 0) return rest;
  const isFull = new Set(live.map((claim) => claim.did)).size >= PEERS_MAX;
  if (isFull && rest.length === live.length) return live;
  const fresh: Claim = { did, address, untilMs: now + Math.min(ttlSeconds, 86_400) * 1_000 };
  const known = rest.filter((claim) => claim.did === did);
  return [...rest.filter((claim) => claim.did !== did), ...places(known, fresh).slice(-2)];
};
