/**
 * The fixed stories (test scenarios) of lab 03 (mailbox), for cases that random ones miss: boundaries, events at the
 * same moment, large numbers, and a second mailbox.
 */
import { around, BEYOND, WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import type { Call, Story } from './play.ts';

/** A timeout that is so long that no caller times out. */
export const LONG_MS = 60_000;

/** A capacity above the round numbers that a program might hard-code. */
const SLOTS_MAX = 1_025;

type Close = NonNullable<Story['closes']>[number];

const post = (atMs: number, workMs: number | null): Call => ({ atMs, workMs });
const fail = (atMs: number, workMs: number): Call => ({ atMs, workMs, isFailing: true });
const posts = (count: number, atMs: number, workMs: number, everyMs = 0): readonly Call[] =>
  Array.from({ length: count }, (_, index) => post(atMs + index * everyMs, workMs));
const finish = (atMs: number): Close => ({ atMs, how: 'finish' });
const giveUp = (atMs: number): Close => ({ atMs, how: 'give up' });

const story = (placesMax: number, patienceMs: number, ...calls: readonly Call[]): Story => ({
  placesMax,
  patienceMs,
  calls,
});

/** Twelve messages. If their numbers are sorted as strings, 10 comes before 9. */
export const TWELVE = story(12, LONG_MS, ...posts(12, 0, 1));

/** A refused message does not begin, and gets no other answer. */
export const ONE_TOO_MANY = story(1, LONG_MS, post(0, 10), post(0, 10), post(20, 10));

export const ONE_FAILURE = story(8, LONG_MS, fail(0, 10), post(5, 10));

export const ORDER: readonly Story[] = [
  // The work takes no time, and a message comes at the moment when another is done.
  story(8, LONG_MS, post(0, 0), post(0, 0), post(0, 10), post(10, 10)),
  TWELVE,
  // Some mistakes show only after many messages.
  story(128, LONG_MS, ...posts(1_100, 0, 10, 9)),
];

export const CAPACITY: readonly Story[] = [
  // Each slot is used again and again, also after the mailbox has seen how fast its handler is.
  story(2, LONG_MS, ...[0, 100, 200].flatMap((atMs) => posts(4, atMs, 10))),
  // A slot is free as soon as its message begins, however the one before it ended.
  story(1, LONG_MS, fail(0, 10), ...posts(6, 3, 10, 5)),
  ONE_TOO_MANY,
];

export const ENDINGS: readonly Story[] = [
  story(8, LONG_MS, fail(0, 0), fail(0, 10), fail(0, 10), post(0, 0), post(50, 10)),
];

const TWO_DEADLINES = story(4, 100, post(0, 250), post(30, 10), post(200, 10));

export const DEADLINES: readonly Story[] = [
  // The handler is done around the deadline of its own message, and around that of a waiting one.
  ...around(100).map((workMs) => story(4, 100, post(0, workMs), post(80, 10))),
  ...around(150).map((workMs) => story(4, 100, post(0, workMs), post(50, 10), post(140, 5))),
  // next is called 1 ms before the deadline of the running message, and 1 ms before that of a waiting one.
  story(4, 100, post(0, null), post(1, 10), post(99, 10)),
  // Several deadlines fall on one moment.
  story(8, 100, post(0, null), ...posts(4, 10, 10)),
  story(8, 100, post(0, null), ...posts(3, 0, 10)),
  // A late handler throws, and the next one is late too.
  story(4, 100, fail(0, 150), post(140, 150), post(400, 10)),
  story(4, 100, post(0, 150), post(200, 10), post(300, 150)),
  story(4, 1, post(0, 5), post(2, 5)),
  story(4, 100, post(0.5, null), post(20.25, 10), post(100.25, 10)),
  { ...TWO_DEADLINES, startMs: BEYOND.bits32 },
  // Many deadlines fall on one moment.
  story(BEYOND.bits8, 100, post(0, null), ...posts(BEYOND.bits8, 10, 10)),
];

/** The handler returns after its caller has timed out. */
export const LATE_HANDLER = story(4, 100, post(0, 150));

/** Times that the clock and the settings of a node do not have. */
export const ODD_TIMES: readonly Story[] = [
  ...[0, WALL_CLOCK_MS].map((startMs) => ({ ...TWO_DEADLINES, startMs })),
  { ...story(4, BEYOND.bits32, post(0, null), post(10, 10)), startMs: 1 },
];

export const EQUAL_DEADLINES: Story = {
  ...story(8, 100, post(10, null), ...posts(3, 10, 10)),
  sharesTimers: true,
};

export const FREE_AT_A_DEADLINE = story(4, 100, post(10, 150), post(60, 10));

export const NEW_AT_A_DEADLINE = story(4, 100, post(10, 105), post(105, 10));

const BUSY = story(4, 100, post(0, 50), fail(5, 10), post(5, 10), post(40, 10), post(300, 10));
const LATE = story(4, 100, post(0, 180), post(10, 10), post(110, 10), post(170, 10));

/** Together these use every variable that a mailbox has before it is closed. */
export const IN_TURNS: readonly Story[] = [
  story(4, LONG_MS, post(0, 10), fail(5, 10)),
  story(4, LONG_MS, post(0, 10), ...posts(5, 20, 10)),
  TWO_DEADLINES,
];

export const GIVEN_UP: Story = { ...BUSY, closes: [giveUp(10)] };

export const CLOSES: readonly Story[] = [
  ...[finish, giveUp].flatMap((close) => [
    // The close comes before the first post, between a post and its call of `next`, or when everything is done.
    { ...story(4, 100, post(10, 10)), closes: [close(0)] },
    { ...story(4, 100, ...posts(2, 0, 10)), closes: [close(0)] },
    { ...BUSY, closes: [close(200)] },
    // The close comes after some callers have timed out, at the moment of a deadline, or before the first deadline.
    { ...LATE, closes: [close(120)] },
    { ...LATE, closes: [close(100)] },
    { ...LATE, closes: [close(20)] },
    ...[finish, giveUp].map((again) => ({ ...BUSY, closes: [close(10), again(20)] })),
  ]),
  // A closed mailbox returns `stopped`, even for a message that it would otherwise shed.
  { ...story(4, 100, post(0, 90), post(80, 50), post(85, 10), post(95, 10)), closes: [finish(92)] },
  { ...story(BEYOND.bits8, 100, ...posts(BEYOND.bits8, 0, 10)), closes: [giveUp(5)] },
];

/**
 * Makes a story that fills the queue three times, the last time after a long pause. The handler needs almost a tenth of
 * the timeout for a full queue.
 */
const barelyFast = (placesMax: number, workMs: number): Story => {
  const timeoutMs = 10 * (placesMax + 2) * workMs;
  const bursts = [0, timeoutMs / 8, 5 * timeoutMs].map((atMs) => posts(placesMax, atMs, workMs));
  return story(placesMax, timeoutMs, ...bursts.flat());
};

/** Short overloads, after which a caller finds the mailbox idle. */
export const OVERLOADS: readonly Story[] = [
  story(2, 100, post(0, 150), post(300, 10), post(400, 10)),
  // Callers that time out in the queue give their slots back.
  story(4, 100, post(0, 300), ...posts(4, 10, 10), ...posts(2, 400, 10)),
  story(2, 100, ...posts(30, 0, 15, 4), post(500, 10)),
  story(16, 100, ...posts(30, 0, 30, 11), post(900, 10)),
  story(32, 200, ...posts(250, 0, 10, 9), post(3_000, 10)),
  story(32, 200, ...posts(20, 0, 10, 12), post(240, 5_000), ...posts(5, 5_500, 10, 12)),
];

/** Stories whose handler is so fast that there is no load to shed. */
export const FAST_HANDLERS: readonly Story[] = [
  // A fast handler is not taken for a slow one after a pause.
  story(4, LONG_MS, post(0, 10), ...posts(4, 10 * LONG_MS, 10), ...posts(4, 11 * LONG_MS, 10)),
  { ...story(4, LONG_MS, post(0, 10), ...posts(4, 20, 10)), startMs: 10 * LONG_MS },
  // A fast handler is not taken for a slow one because its messages have waited, are short or long compared with some
  // constant, or have failed.
  barelyFast(3, 0.125),
  barelyFast(3, 2_000),
  barelyFast(48, 1),
  { ...barelyFast(3, 1), startMs: 10 * LONG_MS },
  story(
    3,
    100,
    ...[0, 10, 500, 510].flatMap((atMs) => [fail(atMs, 1), fail(atMs, 0), fail(atMs, 1)]),
  ),
  // The handler is idle before each message, so an average that includes the pauses makes it look slow.
  story(4, 1_000, ...posts(8, 0, 1, 2_000), ...posts(4, 16_000, 1)),
  // The handler is busy without a pause for several timeouts, and is still fast.
  story(3, 100, ...posts(2, 0, 2), ...posts(150, 1, 2, 2)),
  { ...story(SLOTS_MAX, LONG_MS, post(0, 1), ...posts(SLOTS_MAX + 1, 5, 1)), untilMs: 40 },
];
