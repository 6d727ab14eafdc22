/** The search of `explore`, the simulator for any protocol: looks for a failing run, or replays a given one. */
import { chanceOf, seedOf } from '../chance.ts';
import { parseReplay, replayText, stepText, type Replay } from '../steps.ts';
import { World, type Subject } from '../world.ts';
import { Scheduler } from './scheduler.ts';
import { shrink } from './shrink.ts';

/**
 * If a shrunk run has more than `SHORT_STEPS_MAX` steps, the search goes on for `MORE_RUNS` runs, or until
 * `MORE_FAILURES` more have failed.
 */
const [SHORT_STEPS_MAX, MORE_RUNS, MORE_FAILURES] = [12, 300, 3];

/** Plays the run with this number, which depends on nothing but the subject and the seed. */
export const attempt = (
  subject: Subject,
  seed: string,
  run: number,
  eventsMax = Infinity,
): World => {
  const chance = chanceOf(seedOf(seed, run));
  const world = new World(subject, Math.floor(chance() * 1_000));
  return world.play(() => new Scheduler(world, chance, run).drive(eventsMax));
};

/** Plays exactly these steps. Skipping an impossible one would play another run, and a test could pass wrongly. */
const playExactly = (subject: Subject, { seed, steps }: Replay): World =>
  new World(subject, seed, true).play((world) => {
    for (const [place, step] of steps.entries()) {
      const refusal = world.perform(step);
      if (refusal !== undefined)
        throw new RangeError(
          `The replay no longer fits the protocol. Step ${place + 1} is "${stepText(step)}", but ${refusal}. Leave the option replay out to search again.`,
        );
    }
  });

/** Plays a run for showing, up to the moment at which it fails. Throws a `RangeError` if a step cannot be taken. */
export const replay = (subject: Subject, given: Replay): World => {
  const whole = playExactly(subject, given);
  const { always = {}, invariants } = subject.protocol;
  const law = whole.broken?.law;
  if (law === undefined || !Object.hasOwn(always, law)) return whole;
  // As an invariant, the property ends the run at the turn that violates it.
  const protocol = { ...subject.protocol, invariants: { ...invariants, [law]: always[law]! } };
  const cutOff = playExactly({ ...subject, protocol }, given);
  return whole.broken!.isSameAs(cutOff.broken) ? cutOff : whole;
};

/** Shrinks a failing run, and plays the result from its replay text, as the user will. */
export const smallest = (failing: World): World => {
  let cause;
  try {
    const shown = replay(failing.subject, parseReplay(replayText(shrink(failing))));
    if (failing.broken!.isSameAs(shown.broken)) return shown;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    cause = error;
  }
  throw new Error(
    `A run failed ("${failing.broken!.message}"), but the same steps did not fail again. Nodes or laws keep state outside of their functions, or take time or chance from elsewhere than the host.`,
    { cause },
  );
};

/** The shortest of the failing run with this number and the next few that fail in the same way, all shrunk. */
const shortest = (first: World, seed: string, firstRun: number, runs: number): World => {
  let [best, failures] = [smallest(first), 0];
  for (let run = firstRun + 1; run < Math.min(runs, firstRun + MORE_RUNS); run++) {
    if (best.steps.length <= SHORT_STEPS_MAX || failures === MORE_FAILURES) break;
    const world = attempt(first.subject, seed, run);
    if (!first.broken!.isSameAs(world.broken)) continue;
    failures++;
    const other = smallest(world);
    if (other.steps.length < best.steps.length) best = other;
  }
  return best;
};

/**
 * Tries up to `runs` runs, and returns a failing one, shrunk. Throws if no run has a request, a message or a timer,
 * because every property then holds trivially.
 */
export const search = (subject: Subject, seed: string, runs: number): World | undefined => {
  let isIdle = true;
  for (let run = 0; run < runs; run++) {
    const world = attempt(subject, seed, run);
    if (world.broken) return shortest(world, seed, run, runs);
    isIdle &&= !world.nodes.events.some(
      ({ what: { on } }) => on === 'request' || on === 'send' || on === 'timer',
    );
  }
  if (isIdle)
    throw new RangeError(
      'Nothing was tested: no run had a request, a message or a timer. Give a role the field request.',
    );
  return undefined;
};
