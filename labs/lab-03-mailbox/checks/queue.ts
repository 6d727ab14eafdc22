/**
 * Checks 03.1 to 03.6 (mailbox): order, capacity, answers, deadlines and closing. Each check runs stories (test
 * scenarios), most with only a few messages, and looks at some of the properties.
 */
import { check, type Check, type Draw, type Probe } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import {
  causesOf,
  judgeSubject,
  playWithControls,
  withoutTimeouts,
  type Played,
  type Subject,
} from './blame.ts';
import { KINDS, type BreachKind } from './breach.ts';
import { denseStories } from './dense.ts';
import type { Call, Story } from './play.ts';
import { judgeBy, storyText, timeLine } from './feedback.ts';
import {
  CAPACITY,
  CLOSES,
  DEADLINES,
  ENDINGS,
  EQUAL_DEADLINES,
  FAST_HANDLERS,
  FREE_AT_A_DEADLINE,
  GIVEN_UP,
  IN_TURNS,
  LATE_HANDLER,
  LONG_MS,
  NEW_AT_A_DEADLINE,
  ODD_TIMES,
  ONE_FAILURE,
  ONE_TOO_MANY,
  ORDER,
  OVERLOADS,
  TWELVE,
} from './stories.ts';

const between = (random: Random, least: number, most: number): number =>
  least + random.integer(most - least + 1);

const many = (count: number, draw: (index: number) => Story): readonly Story[] =>
  Array.from({ length: count }, (_, index) => draw(index));

/** Messages at random times, each with work of its own. */
const drawCalls = (
  random: Random,
  count: number,
  draw: () => Omit<Call, 'atMs'>,
  gapMsMax = 20,
) => {
  let atMs = 0;
  return Array.from({ length: count }, (): Call => {
    atMs += random.integer(gapMsMax + 1);
    return { atMs, ...draw() };
  });
};

/** A story with more calls than this is shrunk only by cutting off its end, because each attempt runs all of it. */
const CALLS_MAX = 40;

/** Returns smaller stories: with fewer messages, with fewer closes, or with a simpler handler or clock. */
export const smaller = (story: Story): readonly Story[] => {
  const { calls, closes = [], startMs } = story;
  if (calls.length > CALLS_MAX) {
    return [0.5, 0.9].map((share) => ({ ...story, calls: calls.slice(0, share * calls.length) }));
  }
  const without = <Item>(list: readonly Item[], index: number) => list.toSpliced(index, 1);
  return [
    ...calls.map((_, index) => ({ ...story, calls: without(calls, index) })).reverse(),
    ...closes.map((_, index) => ({ ...story, closes: without(closes, index) })),
    { ...story, calls: calls.map(({ atMs, workMs }) => ({ atMs, workMs })) },
    ...(startMs ? [{ ...story, startMs: 0 }] : []),
  ].filter((each) => each.calls.length > 0);
};

/**
 * Starts the clock at 1 unless the story has a `startMs`. A node's clock never shows 0, so only a probe (a test without
 * points) starts there.
 */
export const afterZero = (story: Story): Story => ({ startMs: 1, ...story });

interface Task extends Pick<Check, 'id' | 'law' | 'points'> {
  readonly symbol: string;
  readonly after?: readonly string[];
  readonly subject: Omit<Subject, 'id'>;
  readonly probes?: readonly Probe<Story, Played>[];
  readonly stories: (draw: Draw) => readonly Story[];
  readonly proves: (count: number) => string;
}

const lookingAt =
  (...kinds: readonly BreachKind[]) =>
  (story: Story, { events }: Played) =>
    judgeBy(kinds)(story, events);

const storyCheck = ({ symbol, subject: about, stories, ...task }: Task): Check => {
  const subject = { ...about, id: task.id };
  return check<Story, Played>({
    ...task,
    place: { file: 'mailbox.ts', symbol },
    inputs: (draw) => stories(draw).map(afterZero),
    observe: (parts, story, _others, load = () => parts) => playWithControls(subject, load, story),
    judge: (story, played) => judgeSubject(subject, story, played),
    causes: (failed) => causesOf(subject, failed),
    smaller,
    inputText: storyText,
    describe: (_, { events }) => timeLine(events),
  });
};

/** The subject of 03.1, the only check with a second mailbox. */
export const BEGINS: Subject = {
  id: '03.1',
  borrowed: [],
  controls: ({ beside, ...alone }) => (beside ? [alone] : []),
};

export const queueChecks: readonly Check[] = [
  storyCheck({
    id: '03.1',
    law: 'An accepted message is begun once, and mailboxes share nothing',
    points: 6,
    symbol: 'next',
    subject: BEGINS,
    probes: [
      {
        name: 'shared-until-next',
        inputs: () => [...IN_TURNS, GIVEN_UP].map((each) => ({ ...each, beside: 'always' })),
        text: () => 'next fails if another mailbox runs between done and next',
      },
    ],
    stories: ({ random }) => {
      const stories = [1, 2, 3, 3].map((count) => ({
        placesMax: 4,
        patienceMs: LONG_MS,
        // Each message is done before the next one arrives.
        calls: Array.from({ length: count }, (_, index) => ({
          atMs: 100 * index,
          workMs: between(random, 1, 50),
        })),
      }));
      const beside = (['post', 'begin', 'close'] as const).map((each) => ({
        ...stories[0]!,
        beside: each,
      }));
      return [
        ...stories,
        ...beside,
        ...IN_TURNS.map((each): Story => ({ ...each, beside: 'turns' })),
      ];
    },
    proves: (count) => `${count} runs of a few messages, some beside a second mailbox`,
  }),
  storyCheck({
    id: '03.2',
    law: 'The handler has one message at a time, in the order of the posts',
    points: 14,
    symbol: 'next',
    subject: {
      borrowed: KINDS.order,
      controls: (story) => [{ ...story, calls: story.calls.slice(0, 1) }],
    },
    stories: ({ random }) => [
      { placesMax: 8, patienceMs: LONG_MS, calls: [0, 5].map((atMs) => ({ atMs, workMs: 10 })) },
      { placesMax: 8, patienceMs: LONG_MS, calls: [0, 0, 0].map((atMs) => ({ atMs, workMs: 10 })) },
      ...many(10, () => ({
        placesMax: 8,
        patienceMs: LONG_MS,
        calls: drawCalls(random, between(random, 3, 8), () => ({ workMs: between(random, 1, 30) })),
      })),
      ...ORDER,
    ],
    proves: (count) => `${count} runs of up to 1100 messages`,
  }),
  storyCheck({
    id: '03.3',
    law: 'Messages wait up to the capacity; the next caller is told full',
    points: 10,
    symbol: 'post',
    after: ['03.2'],
    subject: {
      borrowed: [...KINDS.order, 'answers-twice'],
      controls: (story) => [{ ...story, placesMax: story.calls.length + 1 }],
    },
    probes: [
      {
        name: 'sheds-without-need',
        inputs: () => FAST_HANDLERS,
        text: ({ placesMax, patienceMs }) =>
          `create(${placesMax}, ${patienceMs}) sheds load for a fast handler`,
        judge: lookingAt('full-with-room', 'gives-up-too-early'),
      },
    ],
    stories: ({ random }) => [
      ...many(10, (index) => {
        const placesMax = index === 0 ? 1 : between(random, 1, 8);
        // In half of the stories, the handler is busy when the burst arrives.
        const first = index % 2 === 0 ? [{ atMs: 0, workMs: 10 }] : [];
        const burst = Array.from({ length: placesMax + between(random, 1, 3) }, () => ({
          atMs: 5,
          workMs: between(random, 1, 10),
        }));
        const later = [{ atMs: 200, workMs: 10 }];
        return { placesMax, patienceMs: LONG_MS, calls: [...first, ...burst, ...later] };
      }),
      ...CAPACITY,
    ],
    proves: (count) => `${count} runs with bursts, for 1 to 8 slots`,
  }),
  storyCheck({
    id: '03.4',
    law: 'Each caller is told how its message ended; a handler that throws loses no other message',
    points: 10,
    symbol: 'done',
    after: ['03.2'],
    subject: {
      borrowed: KINDS.order,
      controls: (story) => [
        { ...story, calls: story.calls.map((call) => ({ ...call, isFailing: false })) },
      ],
    },
    stories: ({ random }) => [
      { placesMax: 8, patienceMs: LONG_MS, calls: [{ atMs: 0, workMs: 10 }] },
      ONE_FAILURE,
      ...many(10, () => ({
        placesMax: 10,
        patienceMs: LONG_MS,
        calls: drawCalls(random, 10, () => ({
          workMs: between(random, 1, 20),
          isFailing: random.next() < 0.4,
        })),
      })),
      ...ENDINGS,
    ],
    proves: (count) => `${count} runs in which the handler throws for some messages`,
  }),
  storyCheck({
    id: '03.5',
    law: 'Every accepted message gets one answer, by its deadline at the latest',
    points: 16,
    symbol: 'next',
    after: ['03.2', '03.4'],
    subject: {
      borrowed: [...KINDS.order, ...KINDS.answers],
      controls: (story) => [
        withoutTimeouts(story),
        afterZero(TWELVE),
        ...(story.calls.some(({ isFailing }) => isFailing) ? [afterZero(ONE_FAILURE)] : []),
      ],
    },
    probes: [
      {
        name: 'odd-time',
        inputs: () => ODD_TIMES,
        text: ({ startMs, patienceMs }) =>
          `next fails for now = ${startMs} and a timeout of ${patienceMs}`,
        judge: lookingAt(...KINDS.deadlines),
      },
      {
        name: 'equal-deadlines',
        inputs: () => [EQUAL_DEADLINES],
        text: () => 'next needs several calls for 4 messages with one deadline',
        judge: lookingAt('too-late'),
      },
      {
        name: 'begins-at-the-deadline',
        inputs: () => [FREE_AT_A_DEADLINE],
        text: () => 'next(160) begins a message whose deadline is 160',
        judge: lookingAt('begins-after-the-deadline'),
      },
      {
        name: 'sheds-a-new-message',
        inputs: () => [NEW_AT_A_DEADLINE],
        text: () => 'next ends a message that has 95 of its 100 ms left',
        judge: lookingAt('sheds-while-busy'),
      },
    ],
    stories: ({ random }) => [
      { placesMax: 4, patienceMs: 100, calls: [{ atMs: 0, workMs: null }] },
      LATE_HANDLER,
      {
        placesMax: 4,
        patienceMs: 100,
        calls: [
          { atMs: 0, workMs: 80 },
          { atMs: 0, workMs: 80 },
        ],
      },
      {
        placesMax: 4,
        patienceMs: 100,
        calls: [
          { atMs: 0, workMs: 160 },
          { atMs: 70, workMs: 5 },
        ],
      },
      // The second message has waited for most of its timeout when the handler becomes free.
      {
        placesMax: 4,
        patienceMs: 100,
        calls: [
          { atMs: 0, workMs: 60 },
          { atMs: 1, workMs: 10 },
          { atMs: 30, workMs: 10 },
        ],
      },
      // The first message is done at the last moment.
      {
        placesMax: 4,
        patienceMs: 100,
        calls: [
          { atMs: 0, workMs: 99 },
          { atMs: 60, workMs: 1 },
          { atMs: 95, workMs: 1 },
        ],
      },
      ...many(12, (index) => {
        const patienceMs = 10 * between(random, 5, 20);
        const slow = index % 3 === 0 ? null : patienceMs + between(random, 5, patienceMs);
        const calls = drawCalls(
          random,
          5,
          () => ({ workMs: between(random, 1, 30) }),
          patienceMs / 2,
        );
        const stuck = random.integer(3);
        return {
          placesMax: 8,
          patienceMs,
          calls: calls.map((call, at) => (at === stuck ? { ...call, workMs: slow } : call)),
        };
      }),
      ...DEADLINES,
      ...OVERLOADS,
      ...denseStories('deadlines'),
    ],
    proves: (count) => `${count} runs with a handler that comes back late, or never`,
  }),
  storyCheck({
    id: '03.6',
    law: 'After close every caller still gets an answer',
    points: 10,
    symbol: 'close',
    after: ['03.2', '03.4', '03.5'],
    subject: {
      borrowed: [...KINDS.order, ...KINDS.answers, ...KINDS.deadlines],
      controls: ({ closes = [], ...open }) => [
        {
          ...open,
          calls: open.calls.filter((call) => closes.every(({ atMs }) => call.atMs <= atMs)),
        },
        // A timeout, like giving up, answers a message that still runs.
        afterZero(LATE_HANDLER),
        afterZero(ONE_TOO_MANY),
      ],
    },
    stories: ({ random }) => [
      ...(['finish', 'give up'] as const).map((how) => ({
        placesMax: 4,
        patienceMs: LONG_MS,
        calls: [0, 0, 30].map((atMs) => ({ atMs, workMs: 20 })),
        closes: [{ atMs: 10, how }],
      })),
      {
        placesMax: 4,
        patienceMs: 100,
        calls: [{ atMs: 0, workMs: null }],
        closes: [{ atMs: 10, how: 'finish' }],
      },
      {
        placesMax: 1,
        patienceMs: LONG_MS,
        calls: [0, 5, 20].map((atMs) => ({ atMs, workMs: 50 })),
        closes: [{ atMs: 10, how: 'finish' }],
      },
      ...many(10, (index) => {
        const calls = drawCalls(random, 6, () => ({ workMs: between(random, 5, 30) }));
        const atMs = between(random, 5, 60);
        const first = index % 2 === 0 ? 'finish' : 'give up';
        return {
          placesMax: 8,
          patienceMs: index % 4 === 0 ? 70 : LONG_MS,
          calls,
          closes: [
            { atMs, how: first },
            {
              atMs: atMs + between(random, 0, 30),
              how: random.pick(['finish', 'give up'] as const),
            },
          ],
        };
      }),
      ...CLOSES,
      ...denseStories('closes', 3),
    ],
    proves: (count) => `${count} runs, closed in both ways, also several times`,
  }),
];
