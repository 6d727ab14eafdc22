/**
 * Plays a stretched scene (see `stretch.ts`) without a trace. Such a scene tests safety, so a correct design must pass
 * it however slow or wasteful it is.
 */
import { Broken } from '#reference/sim/protocol/broken.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import type { Cluster } from './cluster.ts';
import { playQuietly } from './run.ts';
import { unrolled, type Schedule } from './schedule.ts';
import { subjectOf, type CodeOf } from './subject.ts';

/**
 * The work after which a run is cut short, so that it fits into the time of one input. A node's state can grow with
 * each request, so a turn costs 1 for each request of the schedule, and `TURN_WORK` more.
 */
const [WORK_MAX, TURN_WORK] = [600_000, 30];

const CUT_SHORT = new Error('the run is cut short');

export interface LongRun {
  readonly world: World;
  /** Whether the run took too much work. Its safety laws were then judged up to that point. */
  readonly isCutShort: boolean;
}

/** Replaces the failure with which a run was cut short by the verdict of the safety laws. */
const judgeBeginning = (world: World): void => {
  try {
    world.broken = undefined;
    world.judge.safetyAtEnd();
  } catch (error) {
    if (!(error instanceof Broken)) throw error;
    world.broken = error;
  }
};

/** A long `calm` is for slow designs. It is played only if the run fails with an ordinary one, which is much cheaper. */
export const playLongRun = (cluster: Cluster, codeOf: CodeOf, schedule: Schedule): LongRun => {
  const subject = subjectOf(cluster, codeOf);
  const requests = unrolled(schedule.steps).filter((step) => step.startsWith('ask ')).length;
  let turnsLeft = WORK_MAX / (requests + TURN_WORK);
  const call = (code: () => unknown): unknown => {
    if (--turnsLeft < 0) throw CUT_SHORT;
    return subject.call(code);
  };
  const steps = schedule.steps.map((step) => step.replace(/^calm \d+$/, 'calm'));
  const world = playQuietly(cluster, { ...subject, call }, { ...schedule, steps });
  const isCutShort = world.broken?.cause === CUT_SHORT;
  if (isCutShort) judgeBeginning(world);
  if (!world.broken || steps.every((step, at) => step === schedule.steps[at]))
    return { world, isCutShort };
  return { world: playQuietly(cluster, subject, schedule), isCutShort: false };
};
