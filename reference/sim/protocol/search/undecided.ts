/**
 * Examines a run of `explore` whose history the linearizability checker cannot decide.
 *
 * The history of a correct protocol gets harder to check with each request, so the smallest run that is too hard for a
 * small budget is easy for the whole budget. A wrong history has no order that ends the check early, so one request may
 * be the difference between a trivial check and an impossible one.
 */
import { counted } from '#reference/terminal/printable.ts';
import { replayOption } from '../steps.ts';
import { playSteps, type Subject, type World } from '../world.ts';
import { EVENTS_MAX, shrinkWhile } from './shrink.ts';

/** The checker's budget while a run is shrunk to its core. */
const CORE_STEPS_MAX = 2_000;

/** The most requests that wait for their answers at one moment. A request whose node crashes waits for ever. */
export const openRequestsIn = ({ nodes: { history } }: World): number =>
  history.reduce((most, { invokedAt: now }) => {
    const open = history.filter(
      ({ invokedAt, response }) => invokedAt <= now && (response?.at ?? Infinity) > now,
    );
    return Math.max(most, open.length);
  }, 0);

/**
 * Shrinks a run for as long as a small budget leaves it undecided, and judges this core with the budget of `subject`.
 * Returns the core if it fails or is still undecided. A run that `eventsMax` events do not shrink fully has no core.
 */
export const doubtfulCore = (
  subject: Subject,
  undecided: World,
  eventsMax = EVENTS_MAX,
): World | undefined => {
  let events = 0;
  const isKept = ({ nodes, isUndecided }: World): boolean => {
    events += nodes.events.length;
    return isUndecided;
  };
  const start = playSteps({ ...subject, stepsMax: CORE_STEPS_MAX }, undecided);
  const smallest = shrinkWhile(start, isKept, eventsMax);
  if (events >= eventsMax) return undefined;
  const core = playSteps(subject, smallest);
  return core.broken || core.isUndecided ? core : undefined;
};

/** The error for a run that stays undecided. */
export const undecidedError = (world: World): RangeError =>
  new RangeError(
    [
      `The law "${world.judge.undecidedLaw!}" is undecided, so this is no pass.`,
      `A run with ${counted(openRequestsIn(world), 'open request')} has too many orders to try.`,
      'The cause is often a real mistake, such as a lost write.',
      'Add a law that looks for it, and replay the run.',
      'If the run is right, lower openRequestsMax, or give each key a law of its own.',
      replayOption(world),
    ].join('\n'),
  );
