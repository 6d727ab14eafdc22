/**
 * 11.8: two nodes on one computer. Most packets were recorded; some of them are lost, and others come twice or later.
 */
import { check, type Check } from '#checkpoint';
import { sightingsIn } from '#reference/host/mdns/service.ts';
import type { Random } from '#reference/sim/random.ts';
import { PEERS_MAX } from '../given.ts';
import { recording } from '../recording/recording.ts';
import { bounded, fewSlots, placed, swept, TIMED } from './laws.ts';
import { mixedPlays } from './mixed.ts';
import { playing } from './playing.ts';
import { announces, inTime, leaves, timed, type Play, type Step } from './plays.ts';

const PLAYS = 12;

const nameOf = (did: string): string =>
  Object.entries(recording.dids).find(([, each]) => each === did)?.[0] ?? did;

/** What our reader understands of each packet, with names in place of keys. Each goodbye names its port. */
const recorded: readonly Step[] = recording.packets.flatMap(({ atMs, source, records }) =>
  sightingsIn(records, source).map(({ did, address, ttlSeconds }) => ({
    atMs,
    sighting: { did: nameOf(did), address, ttlSeconds },
  })),
);

/** A network loses packets, brings them twice, and lets one overtake another. */
const disturbed = (random: Random): readonly Step[] => {
  const sightings = recorded
    .flatMap(({ sighting }) => Array.from({ length: random.pick([0, 1, 1, 1, 2]) }, () => sighting))
    .map((sighting, place) => ({ sighting, place: place + random.integer(4) }))
    .sort((left, right) => left.place - right.place);
  return sightings.map(({ sighting }, index) => ({ atMs: (index + 1) * 1_000, sighting }));
};

const [ADDRESS, OTHER_PORT] = ['10.77.0.2:7001', '10.77.0.2:7002'];
const [ann, ben] = [announces('ann', ADDRESS, 120), announces('ben', ADDRESS, 120)];

/** ann ends without a goodbye, and ben starts at the port that she had. */
const SAME_PORT = timed([0, ann], [1_000, ben], [2_000, leaves('ben', ADDRESS)]);

const FIXED: readonly Play[] = [
  inTime(ann, ben, ann, ben, leaves('ann', ADDRESS)),
  inTime(ann, leaves('ben', ADDRESS)),
  inTime(ann, announces('ben', OTHER_PORT), ben, announces('ann', OTHER_PORT)),
  // A shared address does not make two peers one, in a table that is full or nearly full.
  { sybils: PEERS_MAX - 1, ...inTime(ann, ben) },
  { sybils: PEERS_MAX - 2, ...inTime(ann, ben, announces('cleo', OTHER_PORT)) },
];

export const recordedCheck: Check = check({
  id: '11.8',
  law: 'Two nodes on one computer are two peers',
  points: 6,
  place: { file: 'table.ts', symbol: 'take' },
  after: ['11.2', '11.3'],
  inputs: ({ random }): readonly Play[] => [
    SAME_PORT,
    { steps: recorded },
    ...Array.from({ length: PLAYS }, () => ({ steps: disturbed(random) })),
    ...FIXED,
    ...mixedPlays(15, { dids: ['ann', 'ann', 'Ann', 'ben'], sharesAddresses: true }),
    ...mixedPlays(3, {
      dids: ['ann', 'ben', 'cleo'],
      sybils: PEERS_MAX - 2,
      sharesAddresses: true,
    }),
  ],
  ...playing([bounded, swept, fewSlots, ...TIMED, placed]),
  proves: () =>
    `${recording.packets.length} packets, recorded from another program, and ${PLAYS} times with losses, copies and another order`,
});
