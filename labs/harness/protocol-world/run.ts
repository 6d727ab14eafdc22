/** Runs a schedule in the simulator of `explore`, and returns all that checks, replays and pictures need of the run. */
import type { Finding, TraceLine } from '#checkpoint';
import type { Laws, ProtocolCall, ProtocolRun } from '#contracts/protocol.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { recordingOf } from '#reference/sim/protocol/show/recording.ts';
import { frozenValueOf } from '#reference/sim/protocol/snapshot.ts';
import { World, type Subject } from '#reference/sim/protocol/world.ts';
import { throwIfOverrun } from '../checks/step-counter.ts';
import { quietly, textOf, whileHearing } from '../world/hearing.ts';
import type { Cluster } from './cluster.ts';
import { explanationOf, type Explanation } from './explanation.ts';
import { findingOf } from './finding.ts';
import { linesOf, plainLines } from './lines.ts';
import { perform } from './perform.ts';
import type { Schedule } from './schedule.ts';
import { subjectOf, type CodeOf } from './subject.ts';
import { latestLinesOf } from './trace.ts';

const [PRINTS_MAX, PRINT_LENGTH_MAX] = [200, 400];

/**
 * The step with which the `play` page makes messages wait in other labs. Here it does nothing, because they always
 * wait.
 */
export const HOLD = 'hold';

/** What a design costs in one run. */
export interface Costs {
  readonly messages: number;
  /** The length of all messages as JSON. */
  readonly sentBytes: number;
  readonly stores: number;
  /** The length of the largest disk in the end, as JSON. */
  readonly diskBytes: number;
  /** The requests that have an answer. */
  readonly answered: readonly ProtocolCall[];
  /** The time until the answer, for each request in `answered`. */
  readonly answerMs: readonly number[];
}

export interface Run {
  readonly finding?: Finding;
  readonly lines: readonly TraceLine[];
  readonly recording: Omit<Recording, 'title' | 'finding'>;
  readonly history: readonly ProtocolCall[];
  readonly costs: Costs;
}

const bytesOf = (value: unknown): number => JSON.stringify(value)?.length ?? 0;

export const costsOf = ({ nodes: { events, history, members } }: World): Costs => {
  const sent = events.flatMap(({ what }) => (what.on === 'send' ? [what.message.body] : []));
  const answered = history.filter(({ response }) => response);
  return {
    messages: sent.length,
    sentBytes: sent.map(bytesOf).reduce((sum, bytes) => sum + bytes, 0),
    stores: events.filter(({ what }) => what.on === 'store').length,
    diskBytes: Math.max(...members.map(({ disk }) => bytesOf(frozenValueOf(disk)))),
    answered,
    answerMs: answered.map(
      (call) => events[call.response!.at]!.atMs - events[call.invokedAt]!.atMs,
    ),
  };
};

/** Notes what a node prints among the events of its turn. */
const hearerOf = ({ nodes }: World): ((values: readonly unknown[]) => string) => {
  let count = 0;
  return (values) => {
    const { node } = nodes.events.at(-1)!;
    const text = textOf(values, Infinity).slice(0, PRINT_LENGTH_MAX);
    if (count++ < PRINTS_MAX) nodes.note(node, { on: 'print', text });
    return `${node} prints: ${text}`;
  };
};

/**
 * Turns the safety laws into invariants, so that they end a run at its first bad event. They are judged only if a call
 * or an output has changed.
 */
const afterNews = (laws: Laws<ProtocolRun>): Laws<ProtocolRun> =>
  Object.fromEntries(
    Object.entries(laws).map(([name, law]) => {
      let judged = 0;
      const invariant: typeof law = (run) => {
        const before = judged;
        const news = run.history.flatMap(({ response, undisturbed }) => [response, undisturbed]);
        judged = news.filter(Boolean).length + run.outputs.length;
        return judged === before || law(run);
      };
      return [name, invariant];
    }),
  );

/** Plays the steps, and keeps no trace. */
export const playQuietly = (cluster: Cluster, subject: Subject, { steps, seed }: Schedule): World =>
  quietly(() =>
    new World(subject, seed).play((world) => {
      for (const step of steps) perform(world, cluster, step);
    }),
  );

/** Plays the steps with a trace, and returns all of the run but its lines. */
const playShown = (
  cluster: Cluster,
  codeOf: CodeOf,
  { steps, seed }: Pick<Schedule, 'steps' | 'seed'>,
  isByHand: boolean,
): Omit<Run, 'lines'> & { readonly world: World } => {
  const { protocol, ...subject } = subjectOf(cluster, codeOf);
  const invariants = { ...afterNews(protocol.always!), ...protocol.invariants };
  const world = new World({ ...subject, protocol: { ...protocol, invariants } }, seed, true);
  const stepsAt: number[] = [];
  const drive = (): void => {
    for (const step of steps) {
      stepsAt.push(world.nodes.events.length);
      const reason = step === HOLD ? undefined : perform(world, cluster, step);
      if (reason !== undefined) world.nodes.note('', { on: 'skip', step, reason });
    }
  };
  whileHearing(hearerOf(world), () => world.play(drive));

  const found = findingOf(world, cluster);
  const {
    title: _,
    finding: drawn,
    ...recording
  } = recordingOf(world, isByHand ? { detail: 'early', stepsAt } : {});
  const about = drawn?.about ?? found?.about;
  return {
    world,
    ...(found && { finding: { ...found, ...(about && { about }) } }),
    recording,
    history: world.nodes.history,
    costs: costsOf(world),
  };
};

/**
 * Plays the nodes of a question. With `isByHand`, the recording has every node and every message, and says where each
 * step begins.
 */
export const play = (
  cluster: Cluster,
  codeOf: CodeOf,
  schedule: Pick<Schedule, 'steps' | 'seed'>,
  isByHand = false,
): Run => {
  const { world, finding, ...run } = playShown(cluster, codeOf, schedule, isByHand);
  const lines = linesOf(world, finding?.about?.node);
  const trace = finding ? plainLines(world, latestLinesOf(world, lines, finding.about?.node)) : [];
  return {
    ...(finding && { finding: { ...finding, trace } }),
    lines: plainLines(world, lines),
    ...run,
  };
};

/** Like `play`, for the learner's code. A failure comes with all that leads to its cause. */
export const playExplained = (
  cluster: Cluster,
  codeOf: CodeOf,
  schedule: Pick<Schedule, 'steps' | 'seed'>,
  isByHand = false,
): Run & Partial<Explanation> => {
  const { world, finding, ...run } = playShown(cluster, codeOf, schedule, isByHand);
  throwIfOverrun();
  if (!finding) return { lines: plainLines(world, linesOf(world, undefined)), ...run };
  const drive = (again: World): void => {
    for (const step of schedule.steps) if (step !== HOLD) perform(again, cluster, step);
  };
  return { ...explanationOf(world, cluster, finding, drive), ...run };
};
