/** 11.2 to 11.4: what one packet changes in the table. */
import { check, type Check } from '#checkpoint';
import {
  around,
  BEYOND,
  CONFUSABLE,
  INHERITED_NAMES,
  WALL_CLOCK_MS,
} from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Sighting } from '../given.ts';
import { TIMED } from './laws.ts';
import { playing } from './playing.ts';
import {
  announces,
  DAY_SECONDS,
  inTime,
  leaves,
  MALLORY,
  QUOTED,
  timed,
  type Play,
} from './plays.ts';

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil'] as const;
const PLACE = { file: 'table.ts', symbol: 'take' };
const PLAYS = 12;

/** Each peer is on a host of its own. */
const addressOf = (name: string, port = 7001): string =>
  `10.0.0.${NAMES.indexOf(name as never) + 1}:${port}`;

const atHome = (name: string): Sighting => announces(name, addressOf(name));

const [HOME, SPOOFED] = [addressOf('ann'), `${MALLORY}:7001`];
const [ann, ben, spoofed] = [atHome('ann'), atHome('ben'), announces('ann', SPOOFED)];

/** DIDs that careless code takes for one. `ann` and `ann1` are equal once they are joined to their addresses. */
const DIDS: readonly (readonly [string, string])[] = [
  CONFUSABLE.prefix,
  CONFUSABLE.letterCase,
  ['did:key:z6MkhaXgBZDvotDkL5257a', 'did:key:z6MkhaXgBZDvotDkL5257b'],
  ...INHERITED_NAMES.map((name) => [name, 'ann'] as const),
  ['ann', 'ann1'],
  ['joann', 'ann'],
  ['1', '01'],
  ...Object.values(QUOTED).map((name) => [name, 'ann'] as const),
];

/** Their announcements, in both orders. */
const PAIRS = DIDS.flatMap(([first, second]) => {
  const [one, other] = [announces(first, `1${HOME}`), announces(second, HOME)];
  return [[one, other] as const, [other, one] as const];
});

const announceCheck: Check = check({
  id: '11.2',
  law: 'An announced peer is in the table, with each address once',
  points: 12,
  place: PLACE,
  after: ['11.1'],
  inputs: ({ random }): readonly Play[] => [
    inTime(ann),
    inTime(ann, ann),
    ...Array.from({ length: PLAYS }, () =>
      inTime(...Array.from({ length: 12 }, () => atHome(random.pick(NAMES)))),
    ),
    ...PAIRS.map(([one, other]) => inTime(one, other, one)),
    inTime(ben, ann, spoofed, ann, spoofed, spoofed, ben),
    timed([0, ann], [1, ann]),
  ],
  ...playing(),
  proves: (count) => `${count} plays in which up to 5 peers are announced again and again`,
});

/** Announcements at two ports, and goodbyes; some of the goodbyes name a host that is not the peer's. */
const drawGoodbyes = (random: Random): Play => {
  const drawn = Array.from({ length: 12 }, () => {
    const name = random.pick(NAMES);
    const address = addressOf(name, random.pick([7001, 7002]));
    return random.pick([
      announces(name, address),
      announces(name, address),
      leaves(name, address),
      leaves(name, SPOOFED),
    ]);
  });
  return inTime(...NAMES.map(atHome), ...drawn);
};

const goodbyeCheck: Check = check({
  id: '11.3',
  law: 'A goodbye ends its address at once, and no other',
  points: 14,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Play[] => [
    inTime(ann, leaves('ann', HOME)),
    inTime(ann, leaves('ann', SPOOFED)),
    inTime(ann, leaves('ann', addressOf('ann', 7002))),
    inTime(ann, leaves('ben', addressOf('ben'))),
    ...Array.from({ length: PLAYS }, () => drawGoodbyes(random)),
    // A peer leaves an empty table, leaves twice, and comes back.
    inTime(leaves('ann', HOME), ann, ben, leaves('ann', HOME), leaves('ann', HOME), ann),
    // One of two addresses ends, or neither.
    ...[HOME, SPOOFED, '10.0.0.67:7001'].map((address) =>
      inTime(ann, spoofed, ben, leaves('ann', address)),
    ),
    // One address is a part of the other.
    ...['10.0.0.1:700', '10.0.0.1:70010', `1${HOME}`].map((address) =>
      inTime(ann, leaves('ann', address)),
    ),
    ...PAIRS.map(([one, other]) => inTime(one, other, leaves(one.did, one.address))),
  ],
  ...playing(),
  proves: (count) =>
    `${count} plays with goodbyes, some of them at an address where the peer is not`,
});

const annFor = (ttlSeconds: number): Sighting => announces('ann', HOME, ttlSeconds);

/** Two announcements of one address, a second apart. */
const twice = (first: number, second: number, fromMs = 0): Play =>
  timed([fromMs, annFor(first)], [fromMs + 1_000, annFor(second)]);

const TTL_MAX = 2 ** 32 - 1;

const ttlCheck: Check = check({
  id: '11.4',
  law: 'An address lasts as long as its TTL says, and at most a day',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Play[] => [
    ...[120, DAY_SECONDS, DAY_SECONDS + 1, TTL_MAX].map((ttl) => twice(ttl, ttl)),
    twice(120, TTL_MAX),
    twice(4_500, 60),
    ...Array.from({ length: 10 }, () =>
      twice(1 + random.integer(2 * DAY_SECONDS), 1 + random.integer(2 * DAY_SECONDS)),
    ),
    ...[1, ...around(DAY_SECONDS), BEYOND.bits31].flatMap((ttl) => [
      twice(ttl, 2, 1_234),
      twice(2, ttl, WALL_CLOCK_MS + 1),
    ]),
    timed([0, annFor(120)], [0, annFor(60)]),
    // Each of two addresses has its own TTL.
    inTime(
      annFor(120),
      announces('ann', SPOOFED, TTL_MAX),
      annFor(60),
      announces('ann', SPOOFED, 90),
      annFor(600),
    ),
  ],
  ...playing(TIMED),
  proves: (count) => `${count} plays with TTLs from 1 s to 136 years`,
});

export const sightingChecks: readonly Check[] = [announceCheck, goodbyeCheck, ttlCheck];
