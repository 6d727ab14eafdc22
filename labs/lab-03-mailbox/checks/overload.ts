/** 03.7: more messages than the handler can do. Which load to shed is the learner's decision. */
import { check, type Check } from '#checkpoint';
import { WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { create as referenceCreate } from '#reference/layers/mailbox/core.ts';
import type { Random } from '#reference/sim/random.ts';
import { denseStories } from './dense.ts';
import { judgeAll, storyText } from './feedback.ts';
import { judgeLoad, loadText, serve, type Load, type Served } from './load.ts';
import { createOf, play, type Event, type Story } from './play.ts';
import { smaller } from './queue.ts';
import { OVERLOADS } from './stories.ts';

/** The loads of the chapter, which are always tried. */
const LOADS: readonly Omit<Load, 'seed'>[] = [
  {
    name: '10 ms',
    messages: 2_000,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 9,
    worksMs: [10],
    isJudgedWhole: true,
  },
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

/** Between a tenth and three times too much. */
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

/** Loads like those above, with one thing changed that a policy might take for granted. */
const VARIANTS: readonly Omit<Load, 'seed'>[] = [
  // All times are much shorter, or much longer.
  ...[1 / 16, 100].flatMap((scale) => {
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
  }),
  // The clock shows the time of day.
  { ...LOADS[1]!, messages: 300, startMs: WALL_CLOCK_MS },
  // The handler becomes slower while the queue is long.
  { ...LOADS[5]!, messages: 700, everyMs: 30, opening: { messages: 45, everyMs: 5, workMs: 10 } },
  // One message is slow, and still in time.
  { ...LOADS[6]!, name: '10 ms, and once 190 ms', messages: 300, slowMs: 190 },
];

type Input = Load | Story;
type Observation = Served | readonly Event[];

const isLoad = (input: Input): input is Load => 'messages' in input;
const servedByReference = remembering((load: Load) =>
  serve(referenceCreate, { ...load, isJudgedWhole: false }),
);

const percentOf = ({ served, could }: Served): number =>
  Math.min(100, Math.floor((100 * served) / could));

/** The load with the lowest goodput. The loads come first among the inputs. */
const worstOf = (observations: readonly Observation[], inputs: readonly Input[]) =>
  inputs
    .filter(isLoad)
    .map((load, index) => ({ load, percent: percentOf(observations[index] as Served) }))
    .reduce((worst, each) => (each.percent < worst.percent ? each : worst));

export const overloadCheck: Check = check<Input, Observation>({
  id: '03.7',
  law: 'Under overload, goodput is at least half the maximum; an idle mailbox always accepts',
  points: 18,
  place: { file: 'mailbox.ts', symbol: 'post' },
  after: ['03.2', '03.4', '03.5'],
  inputs: ({ random }) => [
    ...[...LOADS, drawLoad(random), ...EXTREMES, ...VARIANTS].map((load, index) => ({
      ...load,
      seed: `${index} ${random.integer(1_000_000)}`,
    })),
    ...OVERLOADS,
    ...denseStories('overloads'),
  ],
  observe: (parts, input) =>
    isLoad(input) ? serve(createOf(parts), input) : play(createOf(parts), input),
  judge: (input, seen) =>
    isLoad(input) ? judgeLoad(input, seen as Served) : judgeAll(input, seen as readonly Event[]),
  smaller: (input) => (isLoad(input) ? [] : smaller(input)),
  inputText: (input) => (isLoad(input) ? loadText(input) : storyText(input)),
  proves(count, observations, inputs) {
    const first = inputs[0] as Load;
    const yours = observations[0] as Served;
    const reference = servedByReference(first);
    const { load, percent } = worstOf(observations, inputs);
    return [
      `${count} runs. In the first load you serve ${yours.served} of ${first.messages} callers`,
      `and tell the others after ${yours.toldAfterMs} ms`,
      `(the reference ${reference.served}, after ${reference.toldAfterMs} ms).`,
      `In your worst load you serve ${percent} % of what the handler can do`,
      `(the reference ${percentOf(servedByReference(load))} %): ${loadText(load)}`,
    ].join(' ');
  },
});
