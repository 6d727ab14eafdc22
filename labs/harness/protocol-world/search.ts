/**
 * Plays the random runs that follow the fixed scenes of a check. The scheduler of `explore` chooses each step from what
 * is pending, so the steps of a random run are known only after it has been played. A failing run is shrunk, and then
 * written as a schedule like any other.
 */
import type { Finding } from '#checkpoint';
import type { ProtocolFault } from '#contracts/protocol.ts';
import { attempt } from '#reference/sim/protocol/search/attempt.ts';
import { shrink } from '#reference/sim/protocol/search/shrink.ts';
import { doubtfulCore, openRequestsIn } from '#reference/sim/protocol/search/undecided.ts';
import type { Step } from '#reference/sim/protocol/steps.ts';
import { World } from '#reference/sim/protocol/world.ts';
import { quietly } from '../world/hearing.ts';
import type { Cluster } from './cluster.ts';
import { operationText } from './operations.ts';
import { findingOf } from './finding.ts';
import { between } from './perform.ts';
import { playQuietly } from './run.ts';
import type { Schedule } from './schedule.ts';
import { smallerSchedules } from './smaller.ts';
import { subjectOf, type CodeOf } from './subject.ts';

/**
 * The number of events after which the faults of a run end, because short timers fill the network during every wait.
 */
const RUN_EVENTS_MAX = 2_000;
/** The most events that each phase of shrinking plays. They take a fraction of the time limit of one input. */
const SHRINK_EVENTS_MAX = 80_000;
/** The quick check can try all orders of this many requests, so a mistake that needs no more shows in other runs. */
const CONCURRENT_REQUESTS_MAX = 6;

export interface RandomRun {
  readonly cluster: string;
  readonly faults: readonly ProtocolFault[];
  readonly seed: number;
  /** The number of this run in the search. */
  readonly run: number;
}

/**
 * Plays a random run. If its history is undecided, its repetition or its core stands for it. The time limit of one
 * input has no room for a larger budget.
 */
const playRandom = (cluster: Cluster, codeOf: CodeOf, { faults, seed, run }: RandomRun): World => {
  const subject = subjectOf(cluster, codeOf, faults);
  const options = { eventsMax: RUN_EVENTS_MAX, hopelessOpenMax: Infinity };
  const { world, original } = attempt(subject, String(seed), run, options);
  if (!original || world.broken) return world;
  const answered = original.nodes.history.filter(({ response }) => response);
  if (openRequestsIn(answered) <= CONCURRENT_REQUESTS_MAX) return world;
  return doubtfulCore(subject, original, SHRINK_EVENTS_MAX) ?? world;
};

/** What is wrong with a random run, without a trace. */
export const findingIn = (
  cluster: Cluster,
  codeOf: CodeOf,
  random: RandomRun,
): Finding | undefined => quietly(() => findingOf(playRandom(cluster, codeOf, random), cluster));

/** The words for a step that this world is about to take. */
const wordsFor = ({ nodes }: World, step: Step): readonly (string | number)[] => {
  if ('serial' in step) {
    const { verb, from, to, serial } = step;
    const pool = verb === 'copy' ? nodes.named(to)!.delivered.toReversed() : nodes.waiting;
    const place = between(pool, from, to).findIndex((message) => message.serial === serial);
    return [verb, from, to, ...(place > 0 ? [place + 1] : [])];
  }
  if ('actions' in step) return [step.verb, step.node, step.actions];
  if (step.verb === 'ask') return ['ask', step.node, operationText(JSON.parse(step.json))];
  if (step.verb === 'clock') return ['skew', step.node, step.aheadMs / 1_000];
  if (step.verb === 'wait') return ['wait', step.ms / 1_000];
  return step.verb === 'calm' ? ['calm', ...step.down] : [step.verb, step.node];
};

/** The world's shrinker knows only single messages. This joins them into rounds, which a reader can follow. */
const folded = (cluster: Cluster, failing: World, schedule: Schedule): Schedule => {
  let eventsLeft = SHRINK_EVENTS_MAX;
  const fails = (smaller: Schedule): boolean => {
    if (eventsLeft <= 0) return false;
    const { broken, nodes } = playQuietly(cluster, failing.subject, smaller);
    eventsLeft -= nodes.events.length;
    return failing.broken!.isSameAs(broken);
  };
  let best = schedule;
  for (let next; best.steps.length > 0 && (next = smallerSchedules(best).find(fails));) best = next;
  return best;
};

/** The schedule of a random run. If the run fails, it is shrunk first. */
export const scheduleOf = (cluster: Cluster, codeOf: CodeOf, random: RandomRun): Schedule =>
  quietly(() => {
    const whole = playRandom(cluster, codeOf, random);
    const {
      subject,
      seed,
      steps: taken,
    } = whole.broken ? shrink(whole, { events: SHRINK_EVENTS_MAX }) : whole;
    const steps: string[] = [];
    new World(subject, seed).play((world) => {
      for (const step of taken) {
        // Messages that the nodes send at their start must be there to be counted.
        if ('serial' in step) world.start();
        steps.push(wordsFor(world, step).join(' '));
        world.perform('serial' in step ? { ...step, like: undefined } : step);
      }
    });
    const schedule = { cluster: cluster.name, steps, seed };
    return whole.broken ? folded(cluster, whole, schedule) : schedule;
  });
