/** Searches for a failing run, and plays a given one again. */
import { chanceOf, seedOf } from '../chance.ts';
import { parseReplay, replayText, stepText, type Replay } from '../steps.ts';
import { World, type Subject } from '../world.ts';
import { Scheduler } from './scheduler.ts';
import { shrink } from './shrink.ts';

/** Plays the run with this number, which depends on nothing but the subject and the seed. */
export const attempt = (subject: Subject, seed: string, run: number): World => {
  const chance = chanceOf(seedOf(seed, run));
  const world = new World(subject, Math.floor(chance() * 1_000));
  return world.play(() => new Scheduler(world, chance, run).drive());
};

/** A step of a replay cannot be taken. To leave it out would play another run, and a test would pass for no reason. */
class Misfit extends RangeError {}

const playExactly = (subject: Subject, { seed, steps }: Replay): World =>
  new World(subject, seed, true).play((world) => {
    for (const [place, step] of steps.entries()) {
      const refusal = world.perform(step);
      if (refusal !== undefined)
        throw new Misfit(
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
  // As an invariant, the law ends the run at the turn that breaks it.
  const protocol = { ...subject.protocol, invariants: { ...invariants, [law]: always[law]! } };
  const cutOff = playExactly({ ...subject, protocol }, given);
  return whole.broken!.isSameAs(cutOff.broken) ? cutOff : whole;
};

/** The smallest form of a failing run, played from its text as the user will play it. */
export const smallest = (failing: World): World => {
  let cause;
  try {
    const shown = replay(failing.subject, parseReplay(replayText(shrink(failing))));
    if (failing.broken!.isSameAs(shown.broken)) return shown;
  } catch (error) {
    if (!(error instanceof Misfit)) throw error;
    cause = error;
  }
  throw new Error(
    `A run failed ("${failing.broken!.message}"), but the same steps did not fail again. Nodes or laws keep state outside of their functions, or take time or chance from elsewhere than the host.`,
    { cause },
  );
};

/** The first of so many runs that fails, shrunk. Throws if nothing happens in any run, because every law then holds. */
export const search = (subject: Subject, seed: string, runs: number): World | undefined => {
  let isIdle = true;
  for (let run = 0; run < runs; run++) {
    const world = attempt(subject, seed, run);
    if (world.broken) return smallest(world);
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
