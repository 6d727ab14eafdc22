/**
 * Check 11.8 of lab 11 (discovery) tests that the table keeps peers apart that share a computer or have similar DIDs.
 * Some inputs replay recorded mDNS packets, with loss, duplicates and reordering.
 */
import { check, type Check } from '#checkpoint';
import { CONFUSABLE, INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';
import { sightingsIn } from '#reference/host/mdns/service.ts';
import type { Random } from '#reference/sim/random.ts';
import { PEERS_MAX } from '../given.ts';
import { recording } from '../recording/recording.ts';
import { ALL, ALL_OWNERS, asInControl } from './laws.ts';
import { mixedPlays } from './mixed.ts';
import { playing, TWO_PEERS } from './playing.ts';
import {
  announces,
  inTime,
  leaves,
  MALLORY,
  QUOTED,
  timed,
  type Play,
  type Step,
} from './plays.ts';

const PLAYS = 12;

const nameOf = (did: string): string =>
  Object.entries(recording.dids).find(([, each]) => each === did)?.[0] ?? did;

/**
 * The announcements that the node's parser finds in the recorded packets, with names in place of keys. Each goodbye
 * names its port.
 */
const recorded: readonly Step[] = recording.packets.flatMap(({ atMs, source, records }) =>
  sightingsIn(records, source).map(({ did, address, ttlSeconds }) => ({
    atMs,
    sighting: { did: nameOf(did), address, ttlSeconds },
  })),
);

/** Returns the recorded packets with random loss, duplicates and reordering. */
const disturbed = (random: Random): readonly Step[] => {
  const sightings = recorded
    .flatMap(({ sighting }) => Array.from({ length: random.pick([0, 1, 1, 1, 2]) }, () => sighting))
    .map((sighting, place) => ({ sighting, place: place + random.integer(4) }))
    .sort((left, right) => left.place - right.place);
  return sightings.map(({ sighting }, index) => ({ atMs: (index + 1) * 1_000, sighting }));
};

const [ADDRESS, OTHER_PORT] = ['10.77.0.2:7001', '10.77.0.2:7002'];
const [ann, ben] = [announces('ann', ADDRESS, 120), announces('ben', ADDRESS, 120)];

/** ann stops without a goodbye, and ben starts at the port that she had. */
const SAME_PORT = timed([0, ann], [1_000, ben], [2_000, leaves('ben', ADDRESS)]);

const FIXED: readonly Play[] = [
  inTime(ann, ben, ann, ben, leaves('ann', ADDRESS)),
  inTime(ann, leaves('ben', ADDRESS)),
  inTime(ann, announces('ben', OTHER_PORT), ben, announces('ann', OTHER_PORT)),
  // A shared address does not make two peers one, in a table that is full or nearly full.
  { sybils: PEERS_MAX - 1, ...inTime(ann, ben) },
  { sybils: PEERS_MAX - 2, ...inTime(ann, ben, announces('cleo', OTHER_PORT)) },
  {
    sybils: PEERS_MAX - 1,
    isOneHost: true,
    ...inTime(announces('ann', `${MALLORY}:7001`), announces('ben', `${MALLORY}:7002`)),
  },
];

type Pair = readonly [string, string];

/** Two peers come, refresh, move and leave: in an empty table, and in one with room for the first only. */
const playsOf = (pair: Pair): readonly Play[] =>
  [pair, [pair[1], pair[0]] as const].flatMap(([first, second]) => {
    const [one, other] = [announces(first, '110.0.0.1:7001'), announces(second, '10.0.0.1:7001')];
    const moved = announces(first, other.address);
    return [
      inTime(
        one,
        other,
        one,
        moved,
        leaves(second, one.address),
        leaves(first, one.address),
        other,
      ),
      { sybils: PEERS_MAX - 1, ...inTime(one, other, one) },
    ];
  });

/** Real DIDs have one length, and can differ in one letter or in its case. */
const SIMILAR: readonly Pair[] = [
  CONFUSABLE.letterCase,
  ['did:key:z6MkhaXgBZDvotDkL5257a', 'did:key:z6MkhaXgBZDvotDkL5257b'],
];

/**
 * Pairs with DIDs that the node refuses before they reach the table. `ann` and `ann1` give the same string when each is
 * concatenated with its address.
 */
const MALFORMED: readonly Pair[] = [
  ...[...INHERITED_NAMES, ...Object.values(QUOTED), 'ann1', 'joann'].map(
    (did) => [did, 'ann'] as const,
  ),
  ['1', '01'],
];

const didsOf = ({ steps }: Play): readonly string[] => [
  ...new Set(steps.map(({ sighting }) => sighting.did)),
];

/** The same packets, with a plain name and a network of its own for each peer. */
const apart = (play: Play): Play => ({
  ...play,
  isOneHost: false,
  steps: play.steps.map(({ atMs, sighting }) => {
    const index = didsOf(play).indexOf(sighting.did);
    const address = sighting.address.replace(/\.\d+/, `.${100 + index}`);
    return { atMs, sighting: { ...sighting, did: ['ann', 'ben', 'cleo'][index]!, address } };
  }),
});

export const recordedCheck: Check = check({
  id: '11.8',
  law: 'Two DIDs are two peers, even on one computer',
  points: 6,
  place: { file: 'table.ts', symbol: 'take' },
  after: ['11.2', '11.3'],
  inputs: ({ random }): readonly Play[] => [
    TWO_PEERS,
    SAME_PORT,
    { steps: recorded },
    ...Array.from({ length: PLAYS }, () => ({ steps: disturbed(random) })),
    ...FIXED,
    ...SIMILAR.flatMap(playsOf),
    ...mixedPlays(15, { dids: ['ann', 'ann', 'Ann', 'ben'], sharesAddresses: true }),
    ...mixedPlays(3, {
      dids: ['ann', 'ben', 'cleo'],
      sybils: PEERS_MAX - 2,
      sharesAddresses: true,
    }),
  ],
  ...playing({ also: [...ALL, asInControl], controlOf: apart, inControl: ALL_OWNERS }),
  probes: [
    {
      name: 'malformed-did',
      inputs: () => MALFORMED.flatMap(playsOf).map((play) => ({ ...play, hasOddDids: true })),
      text: (play: Play) => `take fails for the DIDs ${didsOf(play).join(', ')}`,
    },
  ],
  proves: () =>
    `${recording.packets.length} packets recorded from a real mDNS program, replayed ${PLAYS} more times with loss, duplicates and reordering`,
});
