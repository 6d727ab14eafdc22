/**
 * Shrinks a failing run of `explore` until none of the changes in this file gives a smaller run that fails in the same
 * way. The result is a local minimum: a smaller run of another shape may exist.
 */
import { COMES_TO_REST } from '../broken.ts';
import type { Step } from '../steps.ts';
import { playSteps, type World } from '../world.ts';

/** Shrinking ends after this many events in all its runs, because the runs of some protocols are very long. */
export const EVENTS_MAX = 3_000_000;

/** A fault weighs more than a delivery, and `calm` most, because it stands for many steps. */
const weightOf = (step: Step): number => {
  if (step.verb === 'calm') return 9 + step.down.length;
  if (step.verb === 'wait') return 2 + Math.min(0.9, step.ms / 100_000);
  if (step.verb === 'clock') return 2 + Number(step.aheadMs > 0) + Number(step.rate !== 1);
  return step.verb === 'pass' ? 1 : 'actions' in step ? 2.5 : 2;
};

const weigh = (steps: readonly Step[]): number =>
  steps.reduce((sum, step) => sum + weightOf(step), 0);

const isAt = (step: Step, name: string): boolean =>
  'serial' in step ? step.from === name || step.to === name : 'node' in step && step.node === name;

const shorter = (ms: number, next: Step | undefined): (Step | undefined)[][] =>
  [0.9, 0.5].map((share) => [{ verb: 'wait', ms: Math.floor((ms * share) / 100) * 100 }, next]);

/** Simpler replacements, with a lower weight, that may have the same effect as this step and the next. */
const simplerPairs = (step: Step, next: Step | undefined): (Step | undefined)[][] => {
  if (step.verb === 'calm') return [[{ ...step, down: [] }, next]];
  if (step.verb === 'trip') return [[next, { verb: 'stop', node: step.node }]];
  if (step.verb === 'clock')
    return [{ aheadMs: 0 }, { rate: 1 }].map((change) => [{ ...step, ...change }, next]);
  if (step.verb !== 'wait') return [];
  if (next?.verb === 'wait')
    return [[{ ...step, ms: step.ms + next.ms }], ...shorter(step.ms, next)];
  return shorter(step.ms, next);
};

/**
 * Yields the lists of steps to try, each made from the best run at that time. Large cuts come first, beginning with
 * those that keep only the first few steps and the last one.
 */
function* candidates(best: () => World): Generator<readonly Step[]> {
  const steps = (): readonly Step[] => best().steps;
  for (const size of [1, 3]) yield steps().toSpliced(size, Math.max(0, steps().length - size - 1));
  for (const verb of ['calm', 'clock', 'copy', 'lose', 'trip', 'stop', 'wait'])
    yield steps().filter((step) => step.verb !== verb);
  for (const { name } of best().nodes.members) yield steps().filter((step) => !isAt(step, name));
  for (
    let size = Math.max(1, steps().length >> 1);
    size > 0;
    size = size > 4 ? size >> 1 : size - 1
  )
    for (let at = steps().length - size; at >= 0; at -= size > 4 ? size : 1)
      yield steps().toSpliced(at, size);
  for (let at = steps().length - 1; at >= 0; at--) {
    const [before, step] = [steps(), steps()[at]];
    for (const pair of step ? simplerPairs(step, before[at + 1]) : [])
      yield before.toSpliced(at, 2, ...pair.filter((each) => each !== undefined));
  }
}

/** Shrinks a run for as long as it has the property `isKept`. Takes the events that it plays from `budget`. */
export const shrinkWhile = (
  world: World,
  isKept: (smaller: World) => boolean,
  budget: { events: number },
): World => {
  let best = world;
  for (let before; before !== best;) {
    before = best;
    for (const steps of candidates(() => best)) {
      if (budget.events <= 0) return best;
      if (weigh(steps) >= weigh(best.steps)) continue;
      const played = playSteps(world.subject, { seed: world.seed, steps });
      budget.events -= played.nodes.events.length;
      if (isKept(played) && weigh(played.steps) < weigh(best.steps)) best = played;
    }
  }
  return best;
};

/** Takes the events that it plays from `budget`. If a `calm` is left, its steps are shrunk with as many again. */
export const shrink = (failing: World, budget = { events: EVENTS_MAX }): World => {
  const { subject, seed } = failing;
  const eventsMax = budget.events;
  const failsAlike = ({ broken }: World): boolean => failing.broken!.isSameAs(broken);
  const small = shrinkWhile(failing, failsAlike, budget);
  const needsCalm = !small.endsInTurn || small.broken!.law === COMES_TO_REST;
  if (needsCalm || small.steps.at(-1)?.verb !== 'calm') return small;
  // A safety property that is violated after the faults needs only a few of the messages that `calm` delivers.
  const unfolded = playSteps(subject, { seed, steps: playSteps(subject, small, true).singleSteps });
  return failsAlike(unfolded) ? shrinkWhile(unfolded, failsAlike, { events: eventsMax }) : small;
};
