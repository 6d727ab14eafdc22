/**
 * Generates the schedules on which the `versus` command compares the learner's gossip of lab 07 with the reference.
 * There are three kinds. In each, the contract determines at some moments which node has which entries.
 *
 *   calm    nothing is lost, and some time passes after every step
 *   hole    some pushes do not arrive, but the last one does, so the receiver requests what is missing
 *   storm   all kinds of faults happen; in the end all links are healed, and much time passes
 */
import type { Random } from '#reference/sim/random.ts';
import { drawSteps, healed, pairsOf, type StepKind, type Schedule } from '../gossip-world/draw.ts';
import type { Name, Step } from '../gossip-world/step.ts';

export interface ScheduleTrial extends Schedule {
  readonly kind: 'calm' | 'hole' | 'storm';
}

const TWO: readonly Name[] = ['ann', 'ben'];
const THREE: readonly Name[] = ['ann', 'ben', 'cleo'];
const CALM: readonly StepKind[] = ['write', 'write', 'write', 'part', 'meet', 'meet', 'wait'];
const STORM: readonly StepKind[] = [
  ...(['write', 'write', 'write', 'write', 'write', 'write'] as const),
  ...(['lose', 'lose', 'lose', 'twice', 'late', 'late'] as const),
  ...(['cut', 'mend', 'part', 'meet', 'wait', 'wait'] as const),
];

/** A budget so small that an answer to a late joiner takes several messages. */
const SHORT_ANSWERS = { pullBytesMax: 1_500 };

const drawCalm = (random: Random): ScheduleTrial => {
  const names = random.pick([TWO, THREE, THREE]);
  const apart = pairsOf(names).filter(() => random.next() < 0.3);
  return {
    kind: 'calm',
    names,
    apart,
    steps: drawSteps(random, names, CALM, 2 + random.integer(10)),
    ending: [],
    seed: String(random.integer(2 ** 31)),
    ...(random.next() < 0.3 && { settings: SHORT_ANSWERS }),
  };
};

/** The ending of a `hole` schedule. Its wait is shorter than the time until the first digest. */
const AFTER_HOLE: readonly Step[] = ['write ann', 'wait 7'];

const drawHole = (random: Random): ScheduleTrial => {
  const pushes = Array.from({ length: 1 + random.integer(5) }, (): Step[] => [
    random.pick(['lose ann ben', 'lose ann ben', 'late ann ben', 'twice ann ben'] as const),
    'write ann',
  ]);
  // One request may be lost as well, but no more, because a node that loses all of its requests may give up.
  const question: readonly Step[] = random.next() < 0.3 ? ['lose ben ann'] : [];
  return {
    kind: 'hole',
    names: TWO,
    steps: [...pushes.flat(), ...question],
    ending: AFTER_HOLE,
    seed: String(random.integer(2 ** 31)),
  };
};

const afterStorm = (names: readonly Name[]): Step[] => [...healed(names), 'wait 400', 'wait 300'];

const drawStorm = (random: Random): ScheduleTrial => {
  const names = random.pick([TWO, THREE, THREE]);
  return {
    kind: 'storm',
    names,
    steps: drawSteps(random, names, STORM, 4 + random.integer(20)),
    ending: afterStorm(names),
    seed: String(random.integer(2 ** 31)),
  };
};

/** A few that anybody would try first. */
const plain = (): ScheduleTrial[] => {
  const between = (names: readonly Name[], steps: readonly Step[]): ScheduleTrial => ({
    kind: 'calm',
    names,
    steps,
    ending: [],
    seed: 'plain',
  });
  return [
    between(TWO, ['write ann']),
    between(TWO, ['write ann', 'write ben', 'write ann']),
    between(TWO, ['part ann ben', 'write ann', 'meet ann ben']),
    between(TWO, ['part ann ben', 'write ann', 'write ben', 'meet ann ben']),
    { ...between(THREE, ['write ann', 'write cleo']), apart: [['ann', 'cleo']] },
    {
      ...between(TWO, [...Array.from({ length: 8 }, (): Step => 'write ann'), 'meet ann ben']),
      apart: [['ann', 'ben']],
      settings: SHORT_ANSWERS,
    },
    {
      ...between(TWO, ['lose ann ben', 'write ann']),
      kind: 'hole',
      ending: AFTER_HOLE,
    },
    // The lost message may be the request for the missed entry. That depends on which node sends first.
    ...['1', '2', '3', '4'].map((seed): ScheduleTrial => ({
      ...between(TWO, ['cut ann ben', 'write ann', 'mend ann ben', 'lose ben ann', 'wait 15']),
      kind: 'storm',
      ending: afterStorm(TWO),
      seed,
    })),
  ];
};

const COUNTS = { calm: 60, hole: 30, storm: 60 };

/** Returns the plain schedules, and then random ones of each kind. */
export const drawTrials = (random: Random): readonly ScheduleTrial[] => {
  const many = (count: number, draw: (random: Random) => ScheduleTrial): ScheduleTrial[] =>
    Array.from({ length: count }, () => draw(random));
  return [
    ...plain(),
    ...many(COUNTS.calm, drawCalm),
    ...many(COUNTS.hole, drawHole),
    ...many(COUNTS.storm, drawStorm),
  ];
};
