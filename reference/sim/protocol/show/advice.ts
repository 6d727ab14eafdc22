/**
 * Tells the user of `explore` if a failing run may be the fault of the test and not of the protocol: a law is in the
 * wrong group, or the nodes had too little time. It plays the run again to find out.
 */
import { counted, someOf } from '#reference/terminal/printable.ts';
import { QUICK_STEPS_MAX } from '../history-check.ts';
import { playSteps, type World } from '../world.ts';
import type { Laws, ProtocolRun } from '#contracts/protocol.ts';

const TIMERS_SHOWN_MAX = 4;
/** The factor by which `settleMs` is raised to see whether the nodes only need more time. */
const SETTLE_FACTOR = 10;

/** Whether this law alone holds at the end of the run, if its faults end and the nodes get `settleMs`. */
const holdsAtEnd = (
  { subject, seed, steps }: World,
  law: Laws<ProtocolRun>[string],
  settleMs: number,
): boolean => {
  const { roles, faults, drift } = subject.protocol;
  const protocol = { roles, faults, drift, settleMs, eventually: { law } };
  const ending = steps.at(-1)?.verb === 'calm' ? [] : [{ verb: 'calm', down: [] } as const];
  const { broken, isUndecided } = playSteps(
    { ...subject, stepsMax: QUICK_STEPS_MAX, protocol },
    { seed, steps: [...steps, ...ending] },
  );
  return !broken && !isUndecided;
};

const groupAdvice = (world: World): string[] => {
  const { always = {} } = world.subject.protocol;
  const { law } = world.broken!;
  if (!Object.hasOwn(always, law)) return [];
  const move = 'If it is only about the end of a run, move it to "eventually".';
  if (world.steps.length === 0) return ['A law in "always" must hold from the start.', move];
  return holdsAtEnd(world, always[law]!, world.settleMs)
    ? ['A law in "always" must hold after every handler. This one holds again later.', move]
    : [];
};

const timerAdvice = (world: World): string[] => {
  const { nodes, settleMs } = world;
  const timers = nodes.members
    .flatMap(({ name: node, timers: dueTimes }) =>
      Array.from(dueTimes, ([name, dueMs]) => ({ node, name, leftMs: dueMs - nodes.nowMs })),
    )
    .toSorted((a, b) => b.leftMs - a.leftMs);
  if (timers.length === 0) return [];
  // The latest come first, because a long backoff is a more likely cause than a heartbeat.
  const lines = Array.from(Map.groupBy(timers, ({ name }) => name)).map(([name, alike]) => {
    const owners = someOf(alike.map(({ node }) => node).sort());
    return `The timer "${name}" of ${owners} is still due, within ${alike[0]!.leftMs / 1_000} s.`;
  });
  const more = lines.splice(TIMERS_SHOWN_MAX).length;
  if (more > 0) lines.push(`${counted(more, 'more timer is', 'more timers are')} due no later.`);
  const longerMs = SETTLE_FACTOR * settleMs;
  if (holdsAtEnd(world, world.subject.protocol.eventually![world.broken!.law]!, longerMs))
    return [
      ...lines,
      `With settleMs: ${longerMs} instead of ${settleMs}, the law holds in this run.`,
    ];
  return settleMs + timers[0]!.leftMs > longerMs
    ? [...lines, `If the nodes need that time, raise settleMs, which is ${settleMs}.`]
    : [...lines, `This run also fails with settleMs: ${longerMs} instead of ${settleMs}.`];
};

/** Whole sentences about a failing run, one for each line. Most runs have none. */
export const adviceOn = (world: World): string[] =>
  world.endsInTurn ? groupAdvice(world) : timerAdvice(world);
