/** The runs that `compare` plays with each algorithm, and the table of their results. */
import { CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import type { ConsensusRun } from '#reference/swarm/consensus/run.ts';
import { sizeText } from '../../../terminal/printable.ts';
import { grouped } from '../chart.ts';
import type { Setup } from './setup.ts';

export const TRIALS = [
  'plain',
  'silentLeader',
  'slowLeader',
  'lyingLeader',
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

/** The runs at the bounds have no other fault, so the number of liars is the only cause of a broken law. */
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
    silentAtBound: withLiars('silent', silentMax),
    silentBeyond: withLiars('silent', silentMax + 1),
    liarsAtBound: withLiars('equivocate', liarsMax),
    liarsBeyond: withLiars('equivocate', liarsMax + 1),
  };
};

export interface ComparisonCell {
  readonly text: string;
  /** The figure as a share of the largest one in its row. Undefined for a word. */
  readonly share?: number;
  readonly isBroken?: boolean;
}

export interface ComparisonRow {
  readonly label: string;
  readonly cells: readonly ComparisonCell[];
}

export interface Section {
  readonly heading: string;
  readonly rows: readonly ComparisonRow[];
}

/** Either a figure, or the word that stands in its place. */
const rowOf = (
  label: string,
  figures: readonly (number | ComparisonCell)[],
  format = grouped,
): ComparisonRow => {
  const largest = Math.max(1, ...figures.filter((each) => typeof each === 'number'));
  const cells = figures.map((each) =>
    typeof each === 'number' ? { text: format(each), share: each / largest } : each,
  );
  return { label, cells };
};

/** `1020 KiB` fits a cell, and `1020.9 KiB` does not. */
const shortSize = (bytes: number): string => sizeText(bytes).replace(/(?<=\d{4})\.\d/, '');

const lawOf = ({ violation }: ConsensusRun): ComparisonCell =>
  violation ? { text: violation.law, isBroken: true } : { text: 'none' };

export const sectionsOf = (columns: readonly Column[]): readonly Section[] => {
  const runsOf = (trial: ComparisonTrial): ConsensusRun[] =>
    columns.map(({ trials }) => trials[trial].run);

  /** A run that broke a law has no cost of a decision. */
  const costs = (
    trial: ComparisonTrial,
    figure: (run: ConsensusRun) => number,
  ): (number | ComparisonCell)[] =>
    runsOf(trial).map((run) => (run.violation ? { text: '-' } : figure(run)));

  const decision = (trial: ComparisonTrial): ComparisonRow[] => [
    rowOf('broken law', runsOf(trial).map(lawOf)),
    rowOf('rounds', costs(trial, (run) => run.rounds.length)), // prettier-ignore
    rowOf('messages', costs(trial, (run) => run.messages)), // prettier-ignore
  ];

  const bound = (at: ComparisonTrial, beyond: ComparisonTrial): ComparisonRow[] => [
    rowOf('the limit', columns.map(({ trials }) => trials[at].setup.liars)), // prettier-ignore
    rowOf('at the limit', runsOf(at).map(lawOf)),
    rowOf('with one more', runsOf(beyond).map(lawOf)),
  ];

  return [
    {
      heading: 'a correct leader',
      rows: [
        ...decision('plain'),
        rowOf('bytes', costs('plain', (run) => run.bytes), shortSize), // prettier-ignore
        rowOf('peak load', costs('plain', (run) => run.peakLoad)), // prettier-ignore
        rowOf('peak checks', costs('plain', (run) => run.peakChecks)), // prettier-ignore
      ],
    },
    { heading: 'a silent leader', rows: decision('silentLeader') },
    { heading: 'a slow leader', rows: decision('slowLeader') },
    { heading: 'a lying leader', rows: decision('lyingLeader') },
    {
      heading: 'silent followers: which law breaks?',
      rows: bound('silentAtBound', 'silentBeyond'),
    },
    { heading: 'liars: which law breaks?', rows: bound('liarsAtBound', 'liarsBeyond') },
  ];
};
