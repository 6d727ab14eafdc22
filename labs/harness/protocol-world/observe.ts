/** Plays one input of a check in the child, with a trace only where a verdict needs one. */
import type { Parts } from '#checkpoint';
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { quietly } from '../world/hearing.ts';
import type { Cluster } from './cluster.ts';
import type { Explanation } from './explanation.ts';
import { findingOf, LawDefect } from './finding.ts';
import type { Input, Scripted, Searched } from './inputs.ts';
import { playLongRun } from './long-run.ts';
import { costsOf, playExplained, playQuietly, type Run } from './run.ts';
import type { Schedule } from './schedule.ts';
import { findingIn, scheduleOf } from './search.ts';
import { subjectOf, type CodeOf } from './subject.ts';

/**
 * The observation of one input. A scene with `isQuiet` that passes, and a random run that is not shown, have no trace.
 */
export interface Observed
  extends Partial<Run>, Partial<Pick<Explanation, 'stacks' | 'disturbances'>> {
  /** The steps of a random run that is shown. */
  readonly schedule?: Schedule;
  readonly failsControl?: boolean;
  /** Whether a stretched scene was too much work, so that only its beginning was judged. */
  readonly isCutShort?: boolean;
  /** What a law has thrown. */
  readonly defect?: string;
}

const observeScripted = (cluster: Cluster, codeOf: CodeOf, input: Scripted): Observed => {
  const quiet = (schedule: Schedule): World =>
    playQuietly(cluster, subjectOf(cluster, codeOf), schedule);
  if (input.isStretched && input.isQuiet) {
    const { world, isCutShort } = playLongRun(cluster, codeOf, input);
    const finding = findingOf(world, cluster);
    if (!finding) return isCutShort ? { isCutShort } : {};
    if (input.isUntraced) return { finding };
  } else if (input.isQuiet || input.isMeasured) {
    const world = quiet(input);
    if (!world.broken && !world.isUndecided) return input.isQuiet ? {} : { costs: costsOf(world) };
  }
  const run = playExplained(cluster, codeOf, input, input.isByHand);
  if (!run.finding || !input.control) return run;
  return { ...run, failsControl: quiet(input.control).broken !== undefined };
};

const observeSearched = (cluster: Cluster, codeOf: CodeOf, input: Searched): Observed => {
  if (!input.isShown) {
    const finding = findingIn(cluster, codeOf, input);
    return finding ? { finding } : {};
  }
  const schedule = scheduleOf(cluster, codeOf, input);
  return { ...playExplained(cluster, codeOf, schedule), schedule };
};

/** `load` returns a new copy of the learner's code. */
export const observe = (
  clusters: readonly Cluster[],
  load: () => Parts,
  input: Input,
): Observed => {
  const cluster = clusters.find(({ name }) => name === input.cluster)!;
  // Each start of a node gets a copy of the code, as a process would.
  const codeOf: CodeOf = (role) =>
    quietly(load)[cluster.file.replace(/\.ts$/, '')]![role] as ProtocolNode;
  try {
    return 'run' in input
      ? observeSearched(cluster, codeOf, input)
      : observeScripted(cluster, codeOf, input);
  } catch (error) {
    if (error instanceof LawDefect) return { defect: error.message };
    throw error;
  }
};
