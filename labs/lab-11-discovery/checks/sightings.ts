/** 11.2 to 11.4: what one packet changes in the table. */
import { check, type Check, type Finding } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import type { Sighting } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { judgeSteps } from './laws.ts';
import {
  DAY_SECONDS,
  LONG_SECONDS,
  playSteps,
  secondsText,
  shorter,
  sightingText,
  type Seen,
  type Step,
} from './plays.ts';

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil'] as const;
const PLACE = { file: 'table.ts', symbol: 'take' };
const PLAYS = 12;

/** Each peer is on a host of its own. */
const hostOfPeer = (name: string): string => `10.0.0.${NAMES.indexOf(name as never) + 1}`;
const addressOf = (name: string, port = 7001): string => `${hostOfPeer(name)}:${port}`;

const announces = (name: string, address = addressOf(name)): Sighting => ({
  did: name,
  address,
  ttlSeconds: LONG_SECONDS,
});
const leaves = (name: string, address = addressOf(name)): Sighting => ({
  did: name,
  address,
  ttlSeconds: 0,
});

/** One packet every 100 ms. */
const inTime = (sightings: readonly Sighting[]): readonly Step[] =>
  sightings.map((sighting, index) => ({ atMs: (index + 1) * 100, sighting }));

const stepsText = (steps: readonly Step[]): string =>
  steps.map(({ sighting }) => sightingText(sighting)).join('; ');

interface Answered {
  readonly seen: readonly Seen[];
  /** What `places` keeps of the first claim about a peer. */
  readonly kept: number;
}

const announceCheck: Check = check({
  id: '11.2',
  law: 'An announced peer is in the table, with each address once',
  points: 12,
  place: PLACE,
  after: ['11.1'],
  inputs: ({ random }): readonly (readonly Step[])[] => [
    inTime([announces('ann')]),
    inTime([announces('ann'), announces('ann')]),
    ...Array.from({ length: PLAYS }, () =>
      inTime(Array.from({ length: 12 }, () => announces(random.pick(NAMES)))),
    ),
  ],
  observe(parts, steps: readonly Step[]): Answered {
    const claim = { did: 'ann', address: addressOf('ann'), untilMs: 1_000 };
    const kept = functionsOf(parts).places([], claim).length;
    return { seen: playSteps(parts, steps), kept };
  },
  judge(steps, { seen, kept }) {
    const found = judgeSteps(steps, seen);
    if (found?.diagnosis !== 'not-listed' || kept > 0) return found;
    return { ...found, place: { file: 'table.ts', symbol: 'places' } };
  },
  smaller: shorter,
  inputText: stepsText,
  proves: () => `${PLAYS} plays in which up to 5 peers are announced again and again`,
});

/** Announcements at two ports, and goodbyes; some of the goodbyes name a host that is not the peer's. */
const drawGoodbyes = (random: Random): readonly Step[] => {
  const drawn = Array.from({ length: 12 }, () => {
    const name = random.pick(NAMES);
    const address = addressOf(name, random.pick([7001, 7002]));
    return random.pick([
      announces(name, address),
      announces(name, address),
      leaves(name, address),
      leaves(name, '10.0.0.66:7001'),
    ]);
  });
  return inTime([...NAMES.map((name) => announces(name)), ...drawn]);
};

const goodbyeCheck: Check = check({
  id: '11.3',
  law: 'A goodbye ends its address at once, and no other',
  points: 14,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly (readonly Step[])[] => [
    inTime([announces('ann'), leaves('ann')]),
    inTime([announces('ann'), leaves('ann', '10.0.0.66:7001')]),
    inTime([announces('ann'), leaves('ann', addressOf('ann', 7002))]),
    inTime([announces('ann'), leaves('ben')]),
    ...Array.from({ length: PLAYS }, () => drawGoodbyes(random)),
  ],
  observe: (parts, steps: readonly Step[]) => playSteps(parts, steps),
  judge: judgeSteps,
  smaller: shorter,
  inputText: stepsText,
  proves: () => `${PLAYS} plays with goodbyes, some of them at an address where the peer is not`,
});

/** A TTL of the first announcement, and the one of the second. */
type Ttls = readonly [number, number];

const ttlCheck: Check = check({
  id: '11.4',
  law: 'An address lasts as long as its TTL says, and at most a day',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Ttls[] => [
    [120, 120],
    [DAY_SECONDS, DAY_SECONDS],
    [DAY_SECONDS + 1, DAY_SECONDS + 1],
    [2 ** 32 - 1, 2 ** 32 - 1],
    [120, 2 ** 32 - 1],
    [4_500, 60],
    ...Array.from({ length: 10 }, (): Ttls => {
      const drawn = 1 + random.integer(2 * DAY_SECONDS);
      return [drawn, 1 + random.integer(2 * DAY_SECONDS)];
    }),
  ],
  /** How long each claim lasts, in milliseconds. */
  observe(parts, ttls: Ttls): readonly number[] {
    const steps = ttls.map((ttlSeconds, index) => ({
      atMs: index * 1_000,
      sighting: { ...announces('ann'), ttlSeconds },
    }));
    const seen = playSteps(parts, steps);
    return steps.map(({ atMs }, index) => (seen[index]!.table[0]?.untilMs ?? atMs) - atMs);
  },
  judge(ttls, lasts): Finding | undefined {
    const allowed = ttls.map((ttl) => Math.min(ttl, DAY_SECONDS) * 1_000);
    const index = lasts.findIndex((ms, place) => ms !== allowed[place]);
    if (index < 0) return undefined;
    const [ttl, ms] = [ttls[index]!, lasts[index]!];
    const isTooLong = ms > DAY_SECONDS * 1_000;
    return {
      diagnosis: ms === ttl ? 'ttl-in-milliseconds' : isTooLong ? 'longer-than-a-day' : 'other-end',
      headline: isTooLong
        ? 'A claim is believed for longer than a day'
        : 'A claim lasts for another time than it says',
      input: `ann is announced for ${ttl} s${index > 0 ? `, 1 s after an announcement for ${ttls[0]} s` : ''}`,
      saw: `the claim lasts ${secondsText(ms)}`,
      expected: secondsText(allowed[index]!),
      because: isTooLong
        ? 'everybody can write 136 years into a packet, and the table would never get rid of it'
        : index > 0
          ? 'the newest announcement of an address says how long the claim lasts'
          : 'ttlSeconds is in seconds, and now and untilMs are in milliseconds',
    };
  },
  inputText: ([first, second]) => `ann is announced for ${first} s, and then for ${second} s`,
  proves: (count) => `${count} pairs of announcements, for up to 136 years`,
});

export const sightingChecks: readonly Check[] = [announceCheck, goodbyeCheck, ttlCheck];
