/**
 * Generates short packet sequences ("plays") for the checks of lab 11 (discovery). The plays mix new addresses,
 * refreshes and goodbyes. They are the same in every run, so that no verdict depends on the seed.
 */
import { createRandom, type Random } from '#reference/sim/random.ts';
import { announces, inTime, isGoodbye, leaves, type Play, type Step } from './plays.ts';

interface Mixture {
  /** A peer that is named twice sends twice as often. */
  readonly dids: readonly string[];
  readonly sybils?: number;
  /** Whether the peers use the same addresses. By default, each peer has its own hosts. */
  readonly sharesAddresses?: boolean;
  /** The TTLs to choose from. By default none of them ends during the play. */
  readonly ttls?: readonly number[];
}

const STEPS = 12;
const HOSTS = ['0.1', '0.2', '0.10', '0.66', '1.1'];
const PAUSES_MS = [0, 0, 0.5, 1, 499.5, 999, 1_000, 1_000];

const drawPlay = (
  random: Random,
  { dids, sybils, sharesAddresses, ttls = [60, 120, 600] }: Mixture,
): Play => {
  const hosts = random.shuffle(HOSTS).slice(0, 2 + random.integer(HOSTS.length - 1));
  let atMs = 100;
  const steps: Step[] = [];
  while (steps.length < STEPS) {
    const did = random.pick(dids);
    const net = sharesAddresses ? 0 : dids.indexOf(did);
    const earlier = steps.filter(({ sighting }) => sharesAddresses || sighting.did === did);
    const address =
      earlier.length > 0 && random.next() < 0.35
        ? random.pick(earlier).sighting.address
        : `10.${net}.${random.pick(hosts)}:${7_001 + random.integer(2)}`;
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

export const withoutGoodbyes = (play: Play): Play => ({
  ...play,
  steps: play.steps.filter((step) => !isGoodbye(step)),
});

export const MIXED: readonly Play[] = mixedPlays(20, { dids: ['ann', 'ann', 'ann', 'ben'] });

/** ann is announced at eight hosts, or at eight ports of one host, between two other peers. */
export const SPOOFED: readonly Play[] = [
  (index: number) => `10.0.0.${1 + index}:7001`,
  (index: number) => `10.0.0.1:${7_001 + index}`,
].map((addressOf) =>
  inTime(
    announces('ben', '10.0.0.20:7001'),
    ...Array.from({ length: 8 }, (_, index) => announces('ann', addressOf(index))),
    announces('cleo', '10.0.0.21:7001'),
  ),
);

/** Announcements at many addresses. 11.2, 11.4 and 11.7 each judge their own properties in them. */
export const ANNOUNCEMENTS: readonly Play[] = [...SPOOFED, ...MIXED.map(withoutGoodbyes)];
