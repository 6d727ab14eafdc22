/** What a learner wrote becomes the whole discovery layer of the node. */
import { describe, expect, it } from 'vitest';
import type { Discovery, Sighting } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-11-discovery/adapter.ts';
import { create } from '#reference/layers/discovery/discovery.ts';
import { createRandom } from '#reference/sim/random.ts';
import { publicKeyOf } from '#reference/host/transport/quic/identity.ts';
import * as solution from '#solutions/lab-11-discovery/table.ts';
import * as fourPlaces from '#solutions/lab-11-discovery/wheats/four-places/table.ts';
import * as lastHosts from '#solutions/lab-11-discovery/wheats/last-hosts/table.ts';
import * as maps from '#solutions/lab-11-discovery/wheats/maps/table.ts';
import { didOf } from '#test/reference/host/transport/quic/quic-pair.ts';

const [self, ...peers] = Array.from({ length: 5 }, (_, index) =>
  didOf(publicKeyOf(Buffer.alloc(32, index + 1))),
) as [Did, ...Did[]];

const layerOf = (table: Parts[string]): Discovery =>
  adapter({ table: { ...table } }).discovery!({ self });

/** Announcements and goodbyes by honest peers and liars, of which some are malformed. */
const drawPlay = (seed: string) => {
  const random = createRandom(seed);
  let now = 0;
  return Array.from({ length: 60 }, () => {
    now += random.integer(5_000);
    const host = random.pick(['10.0.0.1', '10.0.0.2', '10.0.0.3', '0.0.0.0']);
    const sighting: Sighting = {
      did: random.pick([self, ...peers, 'did:key:nobody' as Did]),
      version: '1',
      address: `${host}:${random.pick([0, 7_001, 7_002])}`,
      ttlSeconds: random.pick([0, 1, 5, 10, Number.NaN]),
    };
    return { now, sighting };
  });
};

const SEEDS = Array.from({ length: 100 }, (_, index) => `play ${index}`);

describe.each([
  ['the solution', solution],
  ['a table of maps', maps],
])('%s', (_, table) => {
  it('finds and loses the same peers as the reference', () => {
    for (const seed of SEEDS) {
      const [own, reference] = [layerOf(table), create({ self })];
      for (const { now, sighting } of drawPlay(seed)) {
        const events = own.sighted(now, sighting).map((event) => JSON.stringify(event));
        const expected = reference.sighted(now, sighting).map((event) => JSON.stringify(event));
        expect(events.sort()).toEqual(expected.sort());
      }
    }
  });
});

it.each([
  ['one address a host', lastHosts, 1],
  ['four places', fourPlaces, 4],
])('another rule decides which addresses are dialled: %s', (_, table, count) => {
  const layer = layerOf(table);
  const comesAt = (address: string) =>
    layer.sighted(0, { did: peers[0]!, version: '1', address, ttlSeconds: 9 });
  for (const port of [1, 2, 3, 4, 5]) comesAt(`10.0.0.1:${port}`);
  expect(layer.candidates()).toHaveLength(count);
});

it('says which function returned something else', () => {
  const layer = layerOf({ ...solution, take: () => undefined });
  const sighting = { did: peers[0]!, version: '1', address: '10.0.0.1:1', ttlSeconds: 9 };
  expect(() => layer.sighted(0, sighting)).toThrow(
    'take must return a list of { did, address, untilMs }, and returned undefined',
  );
});
