/** What rules for a second address cost in the stories of 11.7: no rule is best everywhere. */
import { expect, it } from 'vitest';
import type { Claim, Table } from '#given/lab-11-discovery';
import { playWorld, PRICED } from '#labs/lab-11-discovery/checks/worlds.ts';
import { take } from '#solutions/lab-11-discovery/table.ts';
import { take as fourPlaces } from '#solutions/lab-11-discovery/wheats/four-places/table.ts';
import { take as lastHosts } from '#solutions/lab-11-discovery/wheats/last-hosts/table.ts';

/** All claims are about ann, and this table has one of them: the one that `choose` returns. */
const oneClaim =
  (choose: (known: Claim | undefined, fresh: Claim) => Claim) =>
  (table: Table, now: number, sighting: Parameters<typeof take>[2]): Table => {
    const [known] = table.filter(({ untilMs }) => now < untilMs);
    const [fresh] = take([], now, sighting);
    return [known?.address === fresh!.address ? fresh! : choose(known, fresh!)];
  };

it.each([
  ['the newest wins', oneClaim((_, fresh) => fresh), [0, 510, 485, 505, 485, 510, 510], 619],
  [
    'the first stays',
    oneClaim((known, fresh) => known ?? fresh),
    [115, 0, 555, 390, 555, 0, 0],
    341,
  ],
  ['the solution', take, [0, 0, 0, 100, 415, 0, 0], 846],
  ['one address a host', lastHosts, [0, 0, 0, 0, 0, 495, 510], 1_183],
  ['four places', fourPlaces, [0, 0, 0, 0, 0, 0, 0], 2_005],
])('%s', (_, rule, lostSeconds, wastedDials) => {
  const outcomes = PRICED.map(({ world }) => playWorld(rule, world));
  expect(outcomes.map((outcome) => outcome.lostSeconds)).toEqual(lostSeconds);
  expect(outcomes.reduce((sum, outcome) => sum + outcome.wastedDials, 0)).toBe(wastedDials);
});
