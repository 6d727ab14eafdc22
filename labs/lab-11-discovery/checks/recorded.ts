/** 11.8: two nodes on one computer. Most packets were recorded; some of them are lost, and others come twice or later. */
import { check, type Check } from '#checkpoint';
import { sightingsIn } from '#reference/host/mdns/service.ts';
import type { Random } from '#reference/sim/random.ts';
import { recording } from '../recording/recording.ts';
import { judgeSteps } from './laws.ts';
import { playSteps, shorter, sightingText, type Step } from './plays.ts';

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

const ADDRESS = '10.77.0.2:7001';

/** ann ends without a goodbye, and ben starts at the port that she had. */
const samePort: readonly Step[] = [
  { did: 'ann', ttlSeconds: 120 },
  { did: 'ben', ttlSeconds: 120 },
  { did: 'ben', ttlSeconds: 0 },
].map((said, index) => ({ atMs: index * 1_000, sighting: { ...said, address: ADDRESS } }));

export const recordedCheck: Check = check({
  id: '11.8',
  law: 'Two nodes on one computer are two peers',
  points: 6,
  place: { file: 'table.ts', symbol: 'take' },
  after: ['11.2', '11.3'],
  inputs: ({ random }): readonly (readonly Step[])[] => [
    samePort,
    recorded,
    ...Array.from({ length: PLAYS }, () => disturbed(random)),
  ],
  observe: (parts, steps: readonly Step[]) => playSteps(parts, steps),
  judge: judgeSteps,
  smaller: shorter,
  inputText: (steps) => steps.map(({ sighting }) => sightingText(sighting)).join('; '),
  proves: () =>
    `${recording.packets.length} packets, recorded from another program, and ${PLAYS} times with losses, copies and another order`,
});
