/**
 * The discovery layer: keeps a table of the addresses that peers announce (table.ts), and reports its changes as the
 * events `found` and `lost`.
 *
 * Some received announcements (`Sighting`) never reach the table: this node's own, those with a malformed DID, and
 * addresses that cannot be dialled. Host names count as such addresses, because an attacker could otherwise make the
 * node resolve any name. Only the handshake shows whether an announcement is true.
 */
import type { CreateDiscovery, DiscoveryEvent, Sighting } from '#contracts/discovery.ts';
import { DID_PATTERN } from '#contracts/identifiers.ts';
import { hostOf, isDialable } from './dialable.ts';
import { current, take, type Claim, type Table } from './table.ts';

const VERSION_PATTERN = /^[\x21-\x7e]{1,32}$/;

/**
 * The functions that compute the next table. The learner writes them in lab 11 (discovery). They must not change the
 * table that they are given, because the events come from comparing it with the result.
 */
export interface TableRules {
  readonly current: (table: Table, now: number) => Table;
  readonly take: (table: Table, now: number, sighting: Sighting) => Table;
}

const isWellFormed = ({ did, version, address, ttlSeconds }: Sighting): boolean =>
  DID_PATTERN.test(did) &&
  VERSION_PATTERN.test(version) &&
  Number.isFinite(ttlSeconds) &&
  ttlSeconds >= 0 &&
  (ttlSeconds === 0 || isDialable(address));

const keyOf = ({ did, address }: Claim): string => `${did} ${address}`;

/** The claims in `table` that `other` lacks. */
const lackedBy = (other: Table, table: Table): Table => {
  const keys = new Set(other.map(keyOf));
  return table.filter((claim) => !keys.has(keyOf(claim)));
};

/** Expands a goodbye without a port into one goodbye for each of the peer's addresses at that host. */
const expandGoodbye = (sighting: Sighting, table: Table): readonly Sighting[] => {
  const { did, address, ttlSeconds } = sighting;
  if (ttlSeconds > 0 || !address.endsWith(':0')) return [sighting];
  const host = hostOf(address);
  return table
    .filter((claim) => claim.did === did && hostOf(claim.address) === host)
    .map((claim) => ({ ...sighting, address: claim.address }));
};

/** The events for a change of the table. A peer that has no address left gets one `lost` event, without an address. */
const eventsOf = (before: Table, after: Table): DiscoveryEvent[] => {
  const listed = new Set(after.map(({ did }) => did));
  const gone = lackedBy(after, before);
  const lost = new Set(gone.filter(({ did }) => !listed.has(did)).map(({ did }) => did));
  return [
    ...Array.from(lost, (did) => ({ event: 'lost', did }) as const),
    ...gone
      .filter(({ did }) => listed.has(did))
      .map(({ did, address }) => ({ event: 'lost', did, address }) as const),
    ...lackedBy(before, after).map(
      ({ did, address }) => ({ event: 'found', did, address }) as const,
    ),
  ];
};

const compare = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);

/** Makes the layer with these rules. */
export const discoveryWith =
  (rules: TableRules): CreateDiscovery =>
  ({ self }) => {
    let table: Table = [];
    const update = (next: Table): DiscoveryEvent[] => {
      // This is a shortcut, because most announcements of a flood change nothing.
      const isSame = next.length === table.length && next.every((claim, at) => claim === table[at]);
      if (isSame) return [];
      const events = eventsOf(table, next);
      table = next;
      return events;
    };
    const tick = (now: number): DiscoveryEvent[] => update(rules.current(table, now));
    return {
      sighted: (now, sighting) => {
        // Expiry comes first, so that a peer that returns after its time to live is lost and found again.
        const lost = tick(now);
        if (sighting.did === self || !isWellFormed(sighting)) return lost;
        const next = expandGoodbye(sighting, table).reduce(
          (changed, each) => rules.take(changed, now, each),
          table,
        );
        return [...lost, ...update(next)];
      },
      tick,
      candidates: () =>
        table
          .map(({ did, address }) => ({ did, address }))
          .sort((left, right) => compare(left.did, right.did)),
    };
  };

/** The reference implementation of layer 11. */
export const create: CreateDiscovery = discoveryWith({ current, take });
