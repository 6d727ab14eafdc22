/**
 * Generates the schedule ("story") that `npm run sim ledgers` runs on all three ledgers: payments, a partition with a
 * double spend in it, and more payments.
 */
import { createRandom } from '../random.ts';
import { NAMES, type Setup } from './ledger.ts';
import type { Act } from './village.ts';

const CUT_AT_MS = 5_000;
/** The story goes on for this time after the partition. */
const AFTER_MS = 15_000;
/** A member pays at most three times, so no honest payment exceeds the credit limit. */
const HOURS_MAX = 3;

export interface StoryOptions extends Setup {
  /** How many nodes are cut off. With 0 there is no partition. */
  readonly cut: number;
  /** How long the partition lasts. */
  readonly seconds: number;
}

export type Timed = Act & { readonly atMs: number };

export interface Story {
  /** The acts, sorted by time. */
  readonly acts: readonly Timed[];
  readonly cutAtMs: number;
  readonly healAtMs: number;
  readonly endAtMs: number;
}

/** Two members pay before the partition, all of them in its first half, and two after it. */
export const drawStory = ({ seed, nodes, cut, seconds }: StoryOptions): Story => {
  const random = createRandom(seed).fork('story');
  const names = NAMES.slice(0, nodes);
  const cutMs = seconds * 1_000;
  const healAtMs = CUT_AT_MS + cutMs;
  /** A random time after `fromMs` and within `spanMs` of it, in steps of 100 ms. */
  const timeIn = (fromMs: number, spanMs: number): number =>
    fromMs + 100 * (1 + random.integer(spanMs / 100));
  const payments = (count: number, fromMs: number, spanMs: number): Timed[] =>
    random
      .shuffle(names)
      .slice(0, count)
      .map((from) => ({
        atMs: timeIn(fromMs, spanMs),
        act: 'pay',
        from,
        to: random.pick(names.filter((name) => name !== from)),
        amount: 1 + random.integer(HOURS_MAX),
      }));
  const partition: Timed[] = [
    { atMs: CUT_AT_MS, act: 'cut', hill: cut },
    { atMs: healAtMs, act: 'heal' },
  ];
  const acts: Timed[] = [
    ...(cut > 0 ? partition : []),
    ...payments(2, 0, 3_000),
    ...payments(nodes, CUT_AT_MS, cutMs / 2),
    { atMs: timeIn(CUT_AT_MS + cutMs / 2, 400), act: 'spend twice' },
    ...payments(2, healAtMs + 5_000, 3_000),
  ];
  return {
    acts: acts.sort((left, right) => left.atMs - right.atMs),
    cutAtMs: CUT_AT_MS,
    healAtMs,
    endAtMs: healAtMs + AFTER_MS,
  };
};
