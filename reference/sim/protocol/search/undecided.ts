/**
 * Examines a run of `explore` whose history the linearizability checker cannot decide.
 *
 * The history of a correct protocol gets harder to check with each request, so the smallest run that is too hard for a
 * small budget is easy for the whole budget. A wrong history has no order that ends the check early, so one request may
 * be the difference between a trivial check and an impossible one.
 */
import { counted } from '#reference/terminal/printable.ts';
import { QUICK_STEPS_MAX } from '../history-check.ts';
import { replayOption } from '../steps.ts';
import { playSteps, type Subject, type World } from '../world.ts';
import { EVENTS_MAX, shrinkWhile } from './shrink.ts';
import type { ProtocolCall } from '#contracts/protocol.ts';

/** The checker's budget while a run is shrunk to its core. */
const CORE_STEPS_MAX = 2_000;

/** The most requests that wait for their answers at one moment. A request whose node crashes waits for ever. */
export const openRequestsIn = (history: readonly ProtocolCall[]): number =>
  history.reduce((most, { invokedAt: now }) => {
    const open = history.filter(
      ({ invokedAt, response }) => invokedAt <= now && (response?.at ?? Infinity) > now,
    );
    return Math.max(most, open.length);
  }, 0);

/**
 * Plays a run with the quick budget, and again with that of `subject` if it is undecided. A failing run is shrunk with
 * the budget that decided it, so a large one would be wasted on many candidates.
 */
export const withLeastBudget = (subject: Subject, play: (subject: Subject) => World): World => {
  const quick = play({ ...subject, stepsMax: QUICK_STEPS_MAX });
  return quick.isUndecided ? play(subject) : quick;
};

/**
 * Shrinks a run for as long as a small budget leaves it undecided, and judges this core with the budget of `subject`.
 * Returns the core if it fails or is still undecided, or a smaller run that fails on the way. A run that `eventsMax`
 * events do not shrink fully has no core.
 */
export const doubtfulCore = (
  subject: Subject,
  undecided: World,
  eventsMax = EVENTS_MAX,
): World | undefined => {
  const budget = { events: eventsMax };
  let failing: World | undefined;
  const isKept = (smaller: World): boolean => {
    // A step of the checker takes about as long as an event.
    if (smaller.isUndecided) budget.events -= CORE_STEPS_MAX;
    // Other laws may rely on requests that shrinking has left out.
    if (smaller.broken?.law === undecided.judge.undecidedLaw)
      [failing, budget.events] = [smaller, 0];
    return smaller.isUndecided;
  };
  const start = playSteps({ ...subject, stepsMax: CORE_STEPS_MAX }, undecided);
  const smallest = shrinkWhile(start, isKept, budget);
  if (budget.events <= 0) return failing;
  const core = withLeastBudget(subject, (budgeted) => playSteps(budgeted, smallest));
  return core.broken || core.isUndecided ? core : undefined;
};

/** The error for a run that stays undecided. */
export const undecidedError = (world: World): RangeError =>
  new RangeError(
    [
      `The law "${world.judge.undecidedLaw!}" is undecided, so this is no pass.`,
      `A run with ${counted(openRequestsIn(world.nodes.history), 'open request')} has too many orders to try.`,
      'The cause is often a real mistake, such as a lost write.',
      'Add a law that looks for it, and replay the run.',
      'If the run is right, lower openRequestsMax, or give each key a law of its own.',
      replayOption(world),
    ].join('\n'),
  );
