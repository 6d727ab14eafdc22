/**
 * The schedules of checks 07.5 to 07.10 of lab 07 (gossip sync): lists of writes, network faults and pauses. Each check
 * has some that are generated from the seed, and most begin with simple fixed ones.
 */
import type { Random } from '#reference/sim/random.ts';
import {
  drawSteps,
  healed,
  pairsOf,
  wholePlay,
  type StepKind,
  type Schedule,
} from '#labs/harness/gossip-world/draw.ts';
import { NAMES, type Name, type Step } from '#labs/harness/gossip-world/step.ts';

const TWO: readonly Name[] = ['ann', 'ben'];
const THREE: readonly Name[] = ['ann', 'ben', 'cleo'];
/** ann and cleo are not connected, so an entry reaches the other end only if ben passes it on. */
const IN_A_ROW = [['ann', 'cleo']] as const;
const AROUND_ANN = [['ben', 'cleo']] as const;

/** With these settings no regular digest is due before a run ends, so a digest cannot hide a mistake elsewhere. */
export const NO_DIGEST = { digestIntervalMs: 600_000, digestIntervalMsMax: 600_000 };
/**
 * Options that keep digests out of a run. Digests are a later task, so unfinished code for them costs no points here.
 */
const PUSH_ALONE = { settings: NO_DIGEST, lostGreetings: true };
/** A late joiner has to ask several times. */
const SHORT_ANSWERS = { settings: { ...NO_DIGEST, pullBytesMax: 1_500 } };
/** One answer has all entries, and arrives in pieces. */
const IN_PIECES = { settings: NO_DIGEST, pieceMax: 2 };

const many = (count: number, draw: (index: number) => Schedule): Schedule[] =>
  Array.from({ length: count }, (_, index) => draw(index));

const seedOf = (random: Random): string => String(random.integer(2 ** 31));

export const pushes = (random: Random): Schedule[] => {
  const between = (names: readonly Name[], steps: readonly Step[]): Schedule => ({
    names,
    steps,
    ending: ['wait 2'],
    ...PUSH_ALONE,
    seed: seedOf(random),
  });
  // ben has only one listener besides the sender of an entry, so the fan-out of his push does not matter.
  const inRow = (steps: readonly Step[]) => ({ ...between(THREE, steps), apart: IN_A_ROW });
  const alongRow = [
    'write ann',
    'write ann',
    'write cleo',
    'twice ann ben',
    'twice ben cleo',
    'twice cleo ben',
  ] as const;
  return [
    between(TWO, ['write ann']),
    between(TWO, ['write ann', 'write ben', 'write ann']),
    between(TWO, ['twice ann ben', 'write ann']),
    inRow(['write ann', 'write cleo']),
    ...many(4, (index) => {
      if (index % 4 === 3) return inRow(Array.from({ length: 8 }, () => random.pick(alongRow)));
      const names = index % 2 === 0 ? TWO : THREE;
      return between(names, drawSteps(random, names, ['write', 'write', 'twice'], 8));
    }),
  ];
};

/** A pause after a write, so that the entry is announced in its own message, even by a node that batches its pushes. */
const A_MOMENT: Step = 'wait 0.1';

/**
 * ann is disconnected while ben waits for her entry. cleo lacks it as well, and ben's requests to her are lost, because
 * handling her answer is a later task. Then ann is back, and their first digests are lost, because digests are a later
 * task too.
 */
const ASKED_IN_VAIN: Pick<Schedule, 'apart' | 'ending'> = {
  apart: IN_A_ROW,
  ending: [
    'cut ben cleo',
    'write ann',
    A_MOMENT,
    'part ann ben',
    'wait 1.5',
    'part ben cleo',
    'cut ann ben',
    'meet ann ben',
    'mend ann ben',
    'wait 30',
  ],
};

const GAP_AND_LOST_REQUEST: readonly Step[] = ['lose ann ben', 'write ann', 'lose ben ann'];

/** Pushes are lost or late; the last one arrives, and no digest is due before the end. */
export const holes = (random: Random): Schedule[] => {
  const among = (names: readonly Name[], steps: readonly Step[]): Schedule => ({
    names,
    steps: steps.flatMap((step): Step[] => (step === 'write ann' ? [step, A_MOMENT] : [step])),
    ending: ['write ann', 'wait 30'],
    ...PUSH_ALONE,
    seed: seedOf(random),
  });
  return [
    among(TWO, ['lose ann ben', 'write ann']),
    among(TWO, ['late ann ben', 'write ann']),
    among(TWO, ['lose ann ben', 'lose ann ben', 'write ann', 'write ann']),
    among(TWO, ['lose ann ben', 'write ann', 'lose ben ann']),
    // Two entries enter at once, and ben passes both on to cleo.
    { ...among(THREE, ['lose ann ben', 'write ann']), apart: IN_A_ROW },
    // A waiting entry must stay when an unrelated peer leaves.
    {
      ...among(THREE, ['lose ann ben', 'write ann', 'lose ben ann']),
      apart: IN_A_ROW,
      ending: ['cut ben cleo', 'write ann', A_MOMENT, 'part ben cleo', 'wait 30'],
    },
    // The node that waits for an entry writes one as well.
    {
      ...among(TWO, ['lose ann ben', 'write ann', 'lose ben ann']),
      ending: ['write ann', A_MOMENT, 'write ben', 'wait 30'],
    },
    { ...among(THREE, ['lose ann ben', 'write ann', 'lose ben ann']), ...ASKED_IN_VAIN },
    ...many(4, () =>
      among(
        TWO,
        Array.from({ length: 1 + random.integer(4) }, (): Step[] => [
          random.pick(['lose ann ben', 'lose ann ben', 'late ann ben', 'twice ann ben'] as const),
          'write ann',
        ]).flat(),
      ),
    ),
    // The missing parent is by another author. Then two parents are missing.
    { ...among(THREE, ['lose ann ben', 'write cleo', A_MOMENT]), apart: AROUND_ANN },
    {
      ...among(THREE, ['lose ann ben', 'lose ann ben', 'write ann', 'write cleo', A_MOMENT]),
      apart: AROUND_ANN,
    },
    // A second gap opens after the first one was closed.
    among(TWO, [...GAP_AND_LOST_REQUEST, 'write ann', 'wait 30', ...GAP_AND_LOST_REQUEST]),
    // The peer that was asked first leaves, and another one has the entry.
    {
      ...among(THREE, ['lose cleo ben', ...GAP_AND_LOST_REQUEST]),
      ending: ['lose cleo ben', 'write ann', A_MOMENT, 'part ann ben', 'wait 30'],
    },
  ];
};

/**
 * Whether each entry is pushed in its own message, and the last push arrives because earlier ones use up the faults.
 */
export const lastPushArrives = (schedule: Schedule): boolean => {
  const { steps } = wholePlay(schedule);
  const isHasty = (step: Step, index: number): boolean =>
    step === 'write ann' && /^(?:write|lose|late|twice)/.test(steps[index + 1] ?? '');
  if (steps.some(isHasty)) return false;
  const before = steps.slice(0, steps.lastIndexOf('write ann'));
  const faults = before.reduce((open, step) => {
    if (step.endsWith(' ann ben')) return open + 1;
    return step === 'write ann' ? Math.max(0, open - 1) : open;
  }, 0);
  return before.length < steps.length - 1 && faults === 0;
};

export const cuts = (random: Random): Schedule[] => {
  const ending: readonly Step[] = ['mend ann ben', 'wait 120', 'wait 120'];
  const during = (steps: readonly Step[]): Schedule => ({
    names: TWO,
    steps: ['cut ann ben', ...steps],
    ending,
    seed: seedOf(random),
  });
  return [
    during(['write ann']),
    during(['write ben', 'write ann']),
    // The push is lost, and so are ben's next two messages: his digest and his pull, in either order.
    {
      names: TWO,
      steps: ['lose ann ben', 'write ann', 'lose ben ann', 'lose ben ann'],
      ending: ['wait 120', 'wait 120'],
      seed: seedOf(random),
    },
    // The nodes are not connected for two minutes. Then they meet, and a push is lost.
    {
      names: TWO,
      apart: [['ann', 'ben']],
      steps: ['wait 120', 'meet ann ben', 'lose ann ben', 'write ann'],
      ending: ['wait 120', 'wait 120'],
      seed: seedOf(random),
    },
    ...many(2, () => during(drawSteps(random, TWO, ['write', 'write', 'wait'], 6))),
    // Two pairs meet. Digests that always go to the first listener never cross the new connection.
    {
      names: NAMES,
      apart: pairsOf(NAMES).filter(
        ([left, right]) => !['ann ben', 'cleo dora'].includes(`${left} ${right}`),
      ),
      steps: [],
      ending: ['meet ben cleo', 'lose ben cleo', 'write ben', 'wait 900'],
      seed: 'two pairs',
    },
  ];
};

export const partitions = (random: Random): Schedule[] => {
  const apart = (names: readonly Name[], alone: Name, steps: readonly Step[]): Schedule => {
    const others = names.filter((name) => name !== alone);
    return {
      names,
      steps: [...others.map((name): Step => `part ${alone} ${name}`), ...steps],
      ending: [...others.map((name): Step => `meet ${alone} ${name}`), 'wait 30'],
      settings: NO_DIGEST,
      seed: seedOf(random),
    };
  };
  return [
    // The peers that stay connected still receive new entries.
    { ...apart(THREE, 'cleo', []), steps: ['part ann cleo', 'write ann'], ending: ['wait 30'] },
    apart(TWO, 'ben', ['write ann']),
    apart(TWO, 'ben', ['write ben']),
    apart(TWO, 'ben', ['write ann', 'write ben']),
    ...many(6, (index) => {
      const names = index % 2 === 0 ? TWO : THREE;
      return apart(
        names,
        random.pick(names),
        drawSteps(random, names, ['write', 'write', 'wait'], 7),
      );
    }),
    // The same two nodes are partitioned a second time. The digests after the first partition were lost.
    apart(TWO, 'ben', [
      'write ann',
      'wait 2',
      'cut ann ben',
      'meet ann ben',
      'part ann ben',
      'mend ann ben',
      'wait 30',
    ]),
  ];
};

/** The mix of steps for random schedules with all kinds of network faults. A third of the steps are writes. */
const FAULTS: readonly StepKind[] = [
  ...Array.from({ length: 6 }, () => 'write' as const),
  ...([
    'lose',
    'lose',
    'lose',
    'twice',
    'late',
    'late',
    'cut',
    'mend',
    'part',
    'meet',
    'wait',
    'wait',
  ] as const),
];

/** Steps in which a node waits for an entry, and the peer that it finally asks lacks that entry as well. */
const askedInVain = (random: Random): Step[] => {
  const [writer, other, waiter] = random.shuffle(THREE) as [Name, Name, Name];
  return [
    `lose ${writer} ${other}`,
    `lose ${writer} ${waiter}`,
    `write ${writer}`,
    `cut ${writer} ${other}`,
    `lose ${waiter} ${writer}`,
    `write ${writer}`,
    `cut ${writer} ${waiter}`,
    'wait 6',
  ];
};

/** Steps in which two nodes wait for an entry that only its author has, and the author is disconnected. */
const goneForGood = (random: Random): Step[] => {
  const [writer, ...others] = random.shuffle(THREE) as [Name, Name, Name];
  return [
    ...others.map((other): Step => `lose ${writer} ${other}`),
    `write ${writer}`,
    ...others.map((other): Step => `lose ${other} ${writer}`),
    `write ${writer}`,
    ...others.map((other): Step => `part ${writer} ${other}`),
  ];
};

export const storms = (random: Random): Schedule[] => {
  const storm = (steps: readonly Step[]): Schedule => ({
    names: THREE,
    steps,
    ending: [...healed(THREE), 'wait 120', 'wait 120'],
    seed: seedOf(random),
  });
  return [
    { ...storm(goneForGood(random)), ending: ['wait 600', 'wait 120'] },
    storm(askedInVain(random)),
    ...many(5, () => storm(drawSteps(random, THREE, FAULTS, 12 + random.integer(16)))),
  ];
};

/** The number of steps before cleo joins, for each schedule. */
const LENGTHS = [4, 8, 12, 16, 10, 14];

export const lateJoiners = (random: Random): Schedule[] =>
  many(LENGTHS.length, (index) => ({
    names: THREE,
    steps: drawSteps(random, TWO, ['write', 'write', 'write', 'wait'], LENGTHS[index]!),
    ending: [random.next() < 0.5 ? 'meet ann cleo' : 'meet cleo ben', 'wait 60'],
    apart: [
      ['ann', 'cleo'],
      ['ben', 'cleo'],
    ],
    ...(index < 4 ? SHORT_ANSWERS : IN_PIECES),
    seed: seedOf(random),
  }));
