/**
 * Short plays in which everything happens at once: new addresses, refreshes, goodbyes, and TTLs that end at the moment
 * of a packet. They are the same in every run, so that no verdict depends on the seed.
 */
import { WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { announces, DAY_SECONDS, leaves, type Play, type Step } from './plays.ts';

interface Mixture {
  /** A peer that is named twice sends twice as often. */
  readonly dids: readonly string[];
  readonly sybils?: number;
  /** Without it, each peer has ports of its own. */
  readonly sharesAddresses?: boolean;
}

const STEPS = 12;
const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.10', '10.0.0.66', '10.0.1.1'];
const PAUSES_MS = [0, 0, 0.5, 1, 499.5, 999, 1_000, 1_000];
const TTLS = [
  [1, 2, 3],
  [1, 3, 120],
  [60, 120, DAY_SECONDS + 1],
];

const drawPlay = (random: Random, { dids, sybils, sharesAddresses }: Mixture): Play => {
  const hosts = random.shuffle(HOSTS).slice(0, 2 + random.integer(HOSTS.length - 1));
  const ttls = random.pick(TTLS);
  let atMs = sybils ? 0 : random.pick([0, 0, 0, WALL_CLOCK_MS]);
  const steps: Step[] = [];
  while (steps.length < STEPS) {
    const did = random.pick(dids);
    const port = 7_001 + random.integer(2) + (sharesAddresses ? 0 : 10 * dids.indexOf(did));
    const earlier = steps.filter(({ sighting }) => sharesAddresses || sighting.did === did);
    const address =
      earlier.length > 0 && random.next() < 0.35
        ? random.pick(earlier).sighting.address
        : `${random.pick(hosts)}:${port}`;
    const sighting =
      random.next() < 0.2 ? leaves(did, address) : announces(did, address, random.pick(ttls));
    steps.push({ atMs, sighting });
    atMs += random.pick(PAUSES_MS);
  }
  return { ...(sybils && { sybils }), steps };
};

export const mixedPlays = (count: number, mixture: Mixture): readonly Play[] => {
  const random = createRandom(JSON.stringify(mixture));
  return Array.from({ length: count }, () => drawPlay(random, mixture));
};
