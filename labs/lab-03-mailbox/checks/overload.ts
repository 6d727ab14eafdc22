/**
 * Check 03.7 (mailbox): when more messages arrive than the handler can process, the mailbox must still serve enough
 * callers in time. The learner decides which load to shed.
 */
import { check, type Check, type FailedInput } from '#checkpoint';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { create as referenceCreate } from '#reference/layers/mailbox/core.ts';
import type { Random } from '#reference/sim/random.ts';
import {
  causesOf,
  judgeSubject,
  playWithControls,
  withoutTimeouts,
  type Played,
  type Subject,
} from './blame.ts';
import { denseStories } from './dense.ts';
import { storyText, timeLine } from './feedback.ts';
import { judgeLoad, loadText, serve, totalsOf, type Load, type Served } from './load.ts';
import { createOf, type Story } from './play.ts';
import { afterZero, smaller } from './queue.ts';
import { ONE_TOO_MANY, OVERLOADS } from './stories.ts';

/** The loads of the chapter, which are always tried. */
const LOADS: readonly Omit<Load, 'seed'>[] = [
  { name: '10 ms', messages: 2_000, placesMax: 32, patienceMs: 200, everyMs: 9, worksMs: [10] },
  { name: '10 ms', messages: 1_000, placesMax: 32, patienceMs: 200, everyMs: 5, worksMs: [10] },
  {
    name: '1 ms, and 40 ms for one of four',
    messages: 2_000,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 9,
    worksMs: [1, 1, 1, 40],
  },
  {
    name: '10 ms, and once 5000 ms',
    messages: 1_000,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 12,
    worksMs: [10],
    slowMs: 5_000,
  },
  {
    name: '10 ms, and once 5000 ms, followed by a pause',
    messages: 200,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 12,
    worksMs: [10],
    slowMs: 5_000,
    hasPause: true,
  },
  { name: '90 ms', messages: 600, placesMax: 32, patienceMs: 200, everyMs: 45, worksMs: [90] },
  {
    name: '10 ms, and once 250 ms',
    messages: 500,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 400,
    worksMs: [10],
    slowMs: 250,
    burst: 10,
  },
];

/** Draws an overload. The interval between messages is the work time divided by 1.1 to 3.1, rounded down. */
const drawLoad = (random: Random): Omit<Load, 'seed'> => {
  const workMs = 5 + random.integer(16);
  const everyMs = Math.max(1, Math.floor(workMs / (1.1 + 2 * random.next())));
  const patienceMs = workMs * (10 + random.integer(20));
  const placesMax = 32 + random.integer(97);
  return {
    name: `${workMs} ms`,
    messages: 500,
    placesMax,
    patienceMs,
    everyMs,
    worksMs: [workMs],
  };
};

/** The shortest and the longest timeout that `drawLoad` can draw, so that no constant passes on a lucky seed. */
const EXTREMES: readonly Omit<Load, 'seed'>[] = [
  { name: '5 ms', messages: 300, placesMax: 32, patienceMs: 50, everyMs: 2, worksMs: [5] },
  { name: '20 ms', messages: 400, placesMax: 128, patienceMs: 580, everyMs: 7, worksMs: [20] },
];

/** A steady load and one of bursts, with all times multiplied. */
const scaledBy = (scale: number): readonly Omit<Load, 'seed'>[] => {
  const workMs = 10 * scale;
  const scaled = {
    name: `${workMs} ms`,
    placesMax: 32,
    patienceMs: 200 * scale,
    worksMs: [workMs],
  };
  return [
    { ...scaled, messages: 300, everyMs: 5 * scale },
    { ...scaled, messages: 50, everyMs: 400 * scale, burst: 10, apartMs: scale },
  ];
};

/** Loads like those above, with one thing changed that a policy might take for granted. */
const VARIANTS: readonly Omit<Load, 'seed'>[] = [
  ...scaledBy(100),
  // The node has run for a day.
  { ...LOADS[1]!, messages: 300, startMs: 86_400_000 },
  // The handler becomes slower while the queue is long.
  { ...LOADS[5]!, messages: 700, everyMs: 30, opening: { messages: 45, everyMs: 5, workMs: 10 } },
  // One message is slow, and still in time.
  { ...LOADS[6]!, name: '10 ms, and once 190 ms', messages: 300, slowMs: 190 },
];

/**
 * Besides the long loads, this check runs short stories (test scenarios). They test what `post` returns during and
 * after an overload.
 */
const POSTS: Subject = {
  id: '03.7',
  borrowed: ['more-than-the-places', 'stopped-when-open'],
  controls: (story) => [withoutTimeouts(story), ONE_TOO_MANY],
};

type Input = Load | Story;
type Observation = Served | Played;

export const isLoad = (input: Input): input is Load => 'messages' in input;
const servedByReference = remembering((load: Load) => serve(referenceCreate, load));

/**
 * The loads for the figure (the number that a learner tries to improve): twice as many messages as the handler can
 * process, and a handler that hangs once.
 */
const PRICED: readonly Load[] = [LOADS[1]!, LOADS[3]!].map((load) => ({ ...load, seed: 'figure' }));

const servedIn = (runs: readonly Served[]): number =>
  runs.reduce((sum, { served }) => sum + served, 0);

const percentOf = ({ served, could }: Served): number =>
  Math.min(100, Math.floor((100 * served) / could));

/** The load with the lowest goodput. */
const worstOf = (observations: readonly Observation[], inputs: readonly Input[]) =>
  inputs
    .flatMap((load, index) =>
      isLoad(load) ? [{ load, percent: percentOf(observations[index] as Served) }] : [],
    )
    .reduce((worst, each) => (each.percent < worst.percent ? each : worst));

export const overloadCheck: Check = check<Input, Observation>({
  id: '03.7',
  law: 'Under overload, goodput is at least half the maximum; an idle mailbox always accepts',
  points: 18,
  place: { file: 'mailbox.ts', symbol: 'post' },
  after: ['03.2', '03.4', '03.5'],
  inputs: ({ random }) => [
    // A single slot is an edge case, which 03.3 tests.
    ...[...OVERLOADS, ...denseStories('overloads')]
      .filter(({ placesMax }) => placesMax > 1)
      .map(afterZero),
    ...[...LOADS, drawLoad(random), ...EXTREMES, ...VARIANTS].map((load, index) => ({
      ...load,
      seed: `${index} ${random.integer(1_000_000)}`,
    })),
  ],
  probes: [
    {
      name: 'tiny-times',
      inputs: () => scaledBy(1 / 16).map((load) => ({ ...load, seed: 'tiny' })),
      text: ({ placesMax, patienceMs }) =>
        `create(${placesMax}, ${patienceMs}) serves too few if work is below 1 ms`,
    },
  ],
  observe: (parts, input, _others, load = () => parts) =>
    isLoad(input) ? serve(createOf(load()), input) : playWithControls(POSTS, load, input),
  judge: (input, seen) =>
    isLoad(input) ? judgeLoad(input, seen as Served) : judgeSubject(POSTS, input, seen as Played),
  causes: (failed) =>
    isLoad(failed.input) ? [] : causesOf(POSTS, failed as FailedInput<Story, Played>),
  smaller: (input) => (isLoad(input) ? [] : smaller(input)),
  inputText: (input) => (isLoad(input) ? loadText(input) : storyText(input)),
  describe: (input, seen) =>
    isLoad(input)
      ? [...(judgeLoad(input, seen as Served)?.trace ?? []), ...totalsOf(input, seen as Served)]
      : timeLine((seen as Played).events),
  proves(count, observations, inputs) {
    const first = inputs.find(isLoad)!;
    const yours = observations[inputs.indexOf(first)] as Served;
    const reference = servedByReference(first);
    const { load, percent } = worstOf(observations, inputs);
    return [
      `${count} runs. In the first load you serve ${yours.served} of ${first.messages} callers,`,
      `and the others get their error after ${yours.toldAfterMs} ms on average`,
      `(reference: ${reference.served} callers, ${reference.toldAfterMs} ms).`,
      `In your worst load you serve ${percent} % of what the handler can do`,
      `(reference: ${percentOf(servedByReference(load))} %): ${loadText(load)}`,
    ].join(' ');
  },
  figureInputs: () => PRICED,
  figure: (observations) => ({
    value: servedIn(observations as Served[]),
    reference: servedIn(PRICED.map(servedByReference)),
    unit: 'callers served in time under overload',
    better: 'more',
  }),
});
