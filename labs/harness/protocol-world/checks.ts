/**
 * Makes the checks of the labs that run in the simulator of `explore` (00 and 16 to 18). A lab declares scenes (fixed
 * schedules) and laws (properties of a run). Each check comes with shrinking, a replay token, a replay and a picture.
 *
 *   cluster.ts, laws.ts        what a lab declares
 *   schedule.ts, perform.ts    the steps of a scene, with operations.ts
 *   inputs.ts, search.ts       scenes and random runs as the inputs of a check
 *   stretch.ts, long-run.ts    long waits, long histories and restarts, and how they are played
 *   smaller.ts                 shrinking
 *   observe.ts                 one run of the learner's code, with run.ts and subject.ts
 *   finding.ts                 the report of a failure, with lines.ts, trace.ts, gossip-trace.ts and stores.ts
 *   explanation.ts             what leads to its cause, with needed.ts, short-trace.ts, stacks.ts and disturbances.ts
 *   fitting-task.ts            the task whose hints fit a failure
 *   own.ts                     the learner's own schedules, and `play`
 *   witness.ts                 schedules as the answer to a question
 *
 * The laws are judged in the child process, unlike those of other labs, because shrinking a random run needs them
 * there.
 */
import {
  check,
  type Check,
  type CheckDefinition,
  type Figure,
  type Finding,
  type Goal,
} from '#checkpoint';
import type { ProtocolFault } from '#contracts/protocol.ts';
import { counted } from '#reference/terminal/printable.ts';
import type { Cluster, Law } from './cluster.ts';
import { fittingTask } from './fitting-task.ts';
import {
  sceneInputs,
  scheduleIn,
  smallerInputs,
  stretchedInputs,
  writtenInputs,
  type Input,
  type Scene,
} from './inputs.ts';
import { observe, type Observed } from './observe.ts';
import type { Costs } from './run.ts';
import { lineOf, whyTooLongToPlay } from './schedule.ts';
import { unpacked } from './stacks.ts';

/**
 * The number of the first random run. Most runs with a number below 100 are tiny. The scenes already cover such short
 * schedules, so most of these runs are skipped.
 */
const FIRST_RUN = 84;
/** A longer schedule does not fit into a token, so its failure keeps the token of its random run. */
const SPELLED_LETTERS_MAX = 120;

export interface Task extends Pick<
  CheckDefinition<never, never>,
  'id' | 'law' | 'points' | 'hints'
> {
  /**
   * The scenes, the simplest first. A program that lacks the idea of the lab should fail a scene that has no control
   * (see `Scene`).
   */
  readonly scenes: readonly Scene[];
  /**
   * Further scenes, most of them made with `stretch.ts`. They count as random runs do: only if all earlier checks pass.
   * Add new ones at the end, so that old tokens name the same runs.
   */
  readonly stretched?: readonly Scene[];
  /** Random runs with these faults follow the scenes. Half are in the task's first cluster, the others in each in turn. */
  readonly search?: { readonly faults: readonly ProtocolFault[]; readonly runs: number };
  /** Replaces the liveness laws of the clusters, if a later task asks for them. */
  readonly eventually?: readonly Law[];
  /**
   * The diagnosis that this task is about. If a scene with a control fails with another diagnosis, it counts as if its
   * control had failed too.
   */
  readonly about?: string;
  /** A harder goal without points, from the costs of the first scene. */
  readonly goal?: (costs: Costs) => Goal;
  /** The lab's figure: the cost of the learner's design, computed from the costs of these schedules. */
  readonly figure?: {
    readonly schedules: readonly string[];
    readonly of: (costs: readonly Costs[]) => Figure;
  };
}

/** A task is about the files that its scenes play, and so about their clusters. Without scenes, it is about all. */
const clustersOf = (clusters: readonly Cluster[], scenes: readonly Scene[]): readonly Cluster[] => {
  const named = new Set(sceneInputs(clusters, scenes).map(({ cluster }) => cluster));
  const files = clusters.filter(({ name }) => named.has(name)).map(({ file }) => file);
  return clusters.filter(({ file }) => files.length === 0 || files.includes(file));
};

/**
 * Makes the check of one task. A small mistake should cost points only once. So if an `earlier` check of the same file
 * fails, random runs and stretched scenes are left out, and so is a scene whose control fails too.
 */
export const checkOf = (
  declared: readonly Cluster[],
  { scenes, stretched = [], search, eventually, about, goal, figure, ...stated }: Task,
  earlier: readonly Task[] = [],
  tasks: readonly Task[] = earlier,
): Check => {
  const clusters = declared.map((cluster) => ({ ...cluster, ...(eventually && { eventually }) }));
  const { faults = [], runs = 0 } = search ?? {};
  const written = writtenInputs(clusters, scenes, faults, stretched);
  const inputText = (input: Input): string =>
    'run' in input ? `${input.cluster}: random run ${input.run}` : lineOf(clusters, input);
  const played = clustersOf(clusters, scenes);
  const [{ file, roles }] = played as [Cluster];
  const [symbol, ...or] = Object.keys(roles) as [string];
  return check<Input, Observed>({
    ...stated,
    place: { file, symbol, ...(or.length > 0 && { or }), isLineUnknown: true },
    inputs({ random }) {
      const seed = random.integer(1_000_000);
      return [
        ...sceneInputs(clusters, scenes),
        ...stretchedInputs(clusters, scenes, stretched),
        ...Array.from({ length: runs }, (_, place) => {
          const cluster = played[place % 2 === 0 ? 0 : (place >> 1) % played.length]!.name;
          return { cluster, faults, seed, run: FIRST_RUN + place };
        }),
      ];
    },
    observe: (parts, input, _others, load = () => parts) => observe(clusters, load, input),
    judge(input, { finding, schedule, defect, stacks, disturbances }): Finding | undefined {
      if (defect !== undefined) throw new Error(defect);
      if (!finding) return undefined;
      const id =
        disturbances && fittingTask(clusters, tasks, stated.id, input.cluster, disturbances);
      return {
        ...finding,
        input: inputText(schedule ?? input),
        ...(finding.trace && { trace: unpacked(finding.trace, stacks) }),
        ...(id !== undefined && id !== stated.id && { explainedBy: id }),
      };
    },
    causes({ input, observation: { failsControl, finding } = {} }) {
      const isOther = failsControl !== undefined && about && finding?.diagnosis !== about;
      if (!('run' in input || input.isStretched || failsControl || isOther)) return [];
      return earlier
        .filter((task) =>
          clustersOf(clusters, task.scenes).some(({ name }) => name === input.cluster),
        )
        .map(({ id }) => ({ check: id }));
    },
    smaller(input, { schedule } = {}) {
      if (!('run' in input))
        return input.isUntraced ? [{ ...input, isUntraced: false }] : smallerInputs(input);
      if (!schedule) return [{ ...input, isShown: true }];
      const letters = written.write(schedule)!.reduce((sum, each) => sum + (each < 16 ? 1 : 2), 0);
      return letters <= SPELLED_LETTERS_MAX && !whyTooLongToPlay(schedule.steps) ? [schedule] : [];
    },
    written,
    inputText,
    describe: (_, { lines, stacks }) => unpacked(lines, stacks),
    recording: (_, { recording }) => recording!,
    proves(count, observations) {
      const cut = observations.filter(({ isCutShort }) => isCutShort).length;
      return [
        counted(count - runs, 'scene'),
        runs > 0 ? ` and ${counted(runs, 'random run')}` : '',
        cut > 0
          ? `; ${counted(cut, 'long scene')} ended early, after too many messages and timers`
          : '',
      ].join('');
    },
    ...(goal && { goal: ([first]) => goal(first!.costs!) }),
    ...(figure && {
      figureInputs: () =>
        figure.schedules.map((line) => ({ ...scheduleIn(clusters, line), isMeasured: true })),
      figure: (observations) => figure.of(observations.map(({ costs }) => costs!)),
    }),
  });
};

/** The checks of a lab's tasks, in their order. A scene that names no cluster is played in the first. */
export const protocolChecks = (
  clusters: readonly Cluster[],
  tasks: readonly Task[],
): readonly Check[] =>
  tasks.map((task, place) => checkOf(clusters, task, tasks.slice(0, place), tasks));
