/**
 * Checks 11.2 to 11.4 of lab 11 (discovery) test how one packet changes the table of addresses: announcements, goodbyes
 * and TTLs.
 */
import { check, type Check } from '#checkpoint';
import { around, BEYOND, WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Sighting } from '../given.ts';
import { ended, lifetime, listed, once, others, unchanged, unspoiled, untouched } from './laws.ts';
import { ANNOUNCEMENTS, MIXED, withoutGoodbyes } from './mixed.ts';
import { playing, TWO_PEERS } from './playing.ts';
import { announces, DAY_SECONDS, inTime, leaves, MALLORY, timed, type Play } from './plays.ts';

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil'] as const;
const PLACE = { file: 'table.ts', symbol: 'take' };
const PLAYS = 12;

/** Each peer is on a host of its own. */
const addressOf = (name: string, port = 7001): string =>
  `10.0.0.${NAMES.indexOf(name as never) + 1}:${port}`;

const atHome = (name: string): Sighting => announces(name, addressOf(name));

const [HOME, SPOOFED] = [addressOf('ann'), `${MALLORY}:7001`];
const [ann, ben, spoofed] = [atHome('ann'), atHome('ben'), announces('ann', SPOOFED)];

const announceCheck: Check = check({
  id: '11.2',
  law: 'take returns a new table with the peer, and each address once',
  points: 12,
  place: PLACE,
  after: ['11.1'],
  inputs: ({ random }): readonly Play[] => [
    inTime(ann),
    inTime(ann, ann),
    ...Array.from({ length: PLAYS }, () =>
      inTime(...Array.from({ length: 12 }, () => atHome(random.pick(NAMES)))),
    ),
    inTime(ben, ann, spoofed, ann, spoofed, spoofed, ben),
    timed([0, ann], [1, ann]),
    timed([0, announces('ann', HOME, 60)], [59_999, ben]),
    ...ANNOUNCEMENTS,
  ],
  ...playing({ own: [untouched, listed, once, others] }),
  proves: (count) => `${count} runs in which up to 5 peers are announced again and again`,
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
    TWO_PEERS,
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
    // One address is a substring of the other.
    ...['10.0.0.1:700', `1${HOME}`].map((address) => inTime(ann, leaves('ann', address))),
    inTime(announces('ann', '10.0.0.1:700'), leaves('ann', HOME)),
    ...MIXED,
  ],
  ...playing({
    own: [ended],
    also: [unspoiled, listed, once, unchanged],
    controlOf: withoutGoodbyes,
    inControl: ['11.2', '11.4'],
  }),
  proves: (count) =>
    `${count} runs with goodbyes, some of them at an address where the peer is not`,
});

const annFor = (ttlSeconds: number): Sighting => announces('ann', HOME, ttlSeconds);

/** Two announcements of one address, a second apart. */
const twice = (first: number, second: number, fromMs = 1_000): Play =>
  timed([fromMs, annFor(first)], [fromMs + 1_000, annFor(second)]);

const TTL_MAX = 2 ** 32 - 1;

/** The same announcements, early in the life of a node, with TTLs from a minute to an hour. */
const withOrdinaryTtls = ({ steps }: Play): Play =>
  timed(
    ...steps.map(
      ({ atMs, sighting }) =>
        [
          atMs % WALL_CLOCK_MS,
          { ...sighting, ttlSeconds: Math.min(Math.max(sighting.ttlSeconds, 60), 3_600) },
        ] as const,
    ),
  );

const ttlCheck: Check = check({
  id: '11.4',
  law: 'An address lasts as long as its newest TTL, and at most a day',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Play[] => [
    TWO_PEERS,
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
    ...ANNOUNCEMENTS,
    // A second peer comes late in the life of a node.
    timed([WALL_CLOCK_MS, ann], [WALL_CLOCK_MS + 1_000, ben]),
  ],
  ...playing({
    own: [lifetime, unchanged],
    also: [listed, once, others],
    controlOf: withOrdinaryTtls,
    inControl: ['11.2'],
  }),
  proves: (count) => `${count} runs with TTLs from 1 s to 136 years`,
});

export const sightingChecks: readonly Check[] = [announceCheck, goodbyeCheck, ttlCheck];
