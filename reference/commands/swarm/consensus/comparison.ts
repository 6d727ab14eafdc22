/** The runs that `swarm compare` makes with each consensus algorithm, and the table of their results. */
import { ALGORITHMS, CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import type { ConsensusRun } from '#reference/swarm/consensus/run.ts';
import { workMsOf } from '#reference/swarm/sizing/strategy.ts';
import { sizeText } from '../../../terminal/printable.ts';
import { grouped } from '../chart.ts';
import {
  NO_FIGURE,
  rowOf,
  type ComparisonCell,
  type ComparisonRow,
  type Section,
} from './drawing.ts';
import { firstDecisionOf } from './report.ts';
import { CALM_ROUND_DEFAULT, type Setup } from './setup.ts';

export const TRIALS = [
  'plain',
  'silentLeader',
  'slowLeader',
  'lyingLeader',
  'leaderChange',
  'silentAtBound',
  'silentBeyond',
  'liarsAtBound',
  'liarsBeyond',
] as const;
export type ComparisonTrial = (typeof TRIALS)[number];

export interface Column {
  readonly algorithm: AlgorithmName;
  readonly trials: Readonly<
    Record<ComparisonTrial, { readonly setup: Setup; readonly run: ConsensusRun }>
  >;
}

/** An isolated agent stays away for this many time-outs, so the others must replace the leader without it. */
const ISOLATED_TIMEOUTS = 5;

/** The change of leader and the runs at the bounds have no other fault, so each shows the effect of one cause. */
export const setupsOf = (typed: Setup): Readonly<Record<ComparisonTrial, Setup>> => {
  const { silentMax, liarsMax } = CATALOG[typed.algorithm].bounds(typed.agents);
  const calm = {
    loss: 0,
    delayRounds: 0,
    partitions: 0,
    crashes: 0,
    isolates: false,
    calmRound: 0,
  };
  const withLiars = (lie: Setup['lie'], liars: number): Setup => ({
    ...typed,
    ...calm,
    lie: liars > 0 ? lie : 'silent',
    liars,
  });
  return {
    plain: typed,
    silentLeader: { ...typed, leader: 'silent' },
    slowLeader: { ...typed, leader: 'slow' },
    lyingLeader: { ...typed, leader: 'lying' },
    leaderChange: {
      ...withLiars('silent', 0),
      isolates: true,
      calmRound: Math.max(CALM_ROUND_DEFAULT, ISOLATED_TIMEOUTS * typed.timeoutRounds),
    },
    silentAtBound: withLiars('silent', silentMax),
    silentBeyond: withLiars('silent', silentMax + 1),
    liarsAtBound: withLiars('equivocate', liarsMax),
    liarsBeyond: withLiars('equivocate', liarsMax + 1),
  };
};

/** `1020 KiB` fits a cell, and `1020.9 KiB` does not. */
const shortSize = (bytes: number): string => sizeText(bytes).replace(/(?<=\d{4})\.\d/, '');

const lawOf = ({ violation }: ConsensusRun): ComparisonCell =>
  violation ? { text: violation.law, isBroken: true } : { text: 'none' };

/** The four algorithms do not promise the same, so the tables of `compare` and `advise` begin with the difference. */
export const PROMISES: Section = {
  heading: 'the promise',
  rows: [
    rowOf(
      'problem',
      ALGORITHMS.map((name) => ({
        text: CATALOG[name].replacesLeader ? 'consensus' : 'broadcast',
      })),
    ),
    rowOf(
      'faults',
      ALGORITHMS.map((name) => ({ text: name === 'raft' ? 'crash' : 'Byzantine' })),
    ),
  ],
};

export const BROADCAST_NOTE =
  'Gossip solves an easier problem, Byzantine reliable broadcast: it never replaces its leader, and may never decide if the leader is faulty.';

/** The rows of costs in the comparison. Each has a figure, and a way to format it. */
const COSTS = {
  'rounds to first': [(run) => firstDecisionOf(run)!, grouped],
  'rounds to last': [(run) => run.rounds.length, grouped],
  messages: [(run) => run.messages, grouped],
  bytes: [(run) => run.bytes, shortSize],
  'peak load': [(run) => run.peakLoad, grouped],
  'peak bytes': [(run) => run.peakBytes, shortSize],
  'peak checks': [(run) => run.peakChecks, grouped],
  'peak work': [(run) => workMsOf(run), (workMs) => `${workMs.toFixed(1)} ms`],
} satisfies Record<string, [(run: ConsensusRun) => number, (figure: number) => string]>;
type CostLabel = keyof typeof COSTS;

/**
 * The rows for one run of each algorithm. A run that violated a property shows no costs, and an undefined run shows
 * nothing.
 */
const decisionRows = (
  runs: readonly (ConsensusRun | undefined)[],
  labels: readonly CostLabel[] = ['rounds to last', 'messages'],
): ComparisonRow[] => [
  rowOf(
    'broken law',
    runs.map((run) => (run ? lawOf(run) : NO_FIGURE)),
  ),
  ...labels.map((label) => {
    const [figureOf, format] = COSTS[label];
    const figures = runs.map((run) => (run && !run.violation ? figureOf(run) : NO_FIGURE));
    return rowOf(label, figures, format);
  }),
];

export const sectionsOf = (columns: readonly Column[]): readonly Section[] => {
  const runsOf = (trial: ComparisonTrial): ConsensusRun[] =>
    columns.map(({ trials }) => trials[trial].run);

  const boundRows = (at: ComparisonTrial, beyond: ComparisonTrial): ComparisonRow[] => [
    rowOf(
      'the limit',
      columns.map(({ trials }) => trials[at].setup.liars),
    ),
    rowOf('at the limit', runsOf(at).map(lawOf)),
    rowOf('with one more', runsOf(beyond).map(lawOf)),
  ];

  // Gossip never changes its leader, so its figures would look like a cheap change of leader.
  const changes = columns.map(({ algorithm, trials }) =>
    CATALOG[algorithm].replacesLeader ? trials.leaderChange.run : undefined,
  );

  return [
    PROMISES,
    {
      heading: 'a correct leader',
      rows: decisionRows(runsOf('plain'), Object.keys(COSTS) as CostLabel[]),
    },
    { heading: 'a silent leader', rows: decisionRows(runsOf('silentLeader')) },
    { heading: 'a slow leader', rows: decisionRows(runsOf('slowLeader')) },
    { heading: 'a lying leader', rows: decisionRows(runsOf('lyingLeader')) },
    {
      heading: 'a new leader after one agent decided',
      rows: decisionRows(changes, ['rounds to last', 'messages', 'bytes', 'peak checks']),
    },
    {
      heading: 'silent followers: which law breaks?',
      rows: boundRows('silentAtBound', 'silentBeyond'),
    },
    { heading: 'liars: which law breaks?', rows: boundRows('liarsAtBound', 'liarsBeyond') },
  ];
};
