/** Replays a run of `explore`, the simulator for any protocol, so that it can be shown. */
import { parseReplay, replayText, stepText, type Replay } from '../steps.ts';
import { World, type Subject } from '../world.ts';

/**
 * Plays exactly these steps, and checks the history with the whole budget. Skipping an impossible step would play
 * another run, and a test could pass wrongly.
 */
const playExactly = (subject: Subject, { seed, steps }: Replay): World =>
  new World({ ...subject, stepsMax: undefined }, seed, true).play((world) => {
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
  whole.nodes.verifyViews();
  const { always = {}, invariants } = subject.protocol;
  const law = whole.broken?.law;
  if (law === undefined || !Object.hasOwn(always, law)) return whole;
  // As an invariant, even `linearizable` ends the run at the turn that violates it.
  const protocol = { ...subject.protocol, invariants: { ...invariants, [law]: always[law]! } };
  const cutOff = playExactly({ ...subject, protocol }, given);
  return whole.broken!.isSameAs(cutOff.broken) ? cutOff : whole;
};

/** Plays a failing run from its replay text, as the user will. Throws unless it fails in the same way. */
export const reproduced = (failing: World): World => {
  let cause;
  try {
    const shown = replay(failing.subject, parseReplay(replayText(failing)));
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
