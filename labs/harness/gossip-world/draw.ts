/**
 * Generates random schedules (lists of writes, faults and waits) for lab 07 (gossip sync) from a seed, and shrinks a
 * failing schedule.
 */
import type { Random } from '#reference/sim/random.ts';
import type { Play } from './run.ts';
import type { Name, Step } from './step.ts';

/** A `Play` with an ending that shrinking never removes: connections come back, and time passes. */
export interface Schedule extends Play {
  readonly ending: readonly Step[];
}

/** The `Play` with a schedule's steps followed by its ending. */
export const wholePlay = (schedule: Schedule): Play => ({
  ...schedule,
  steps: [...schedule.steps, ...schedule.ending],
});

/** The kinds of step that can be drawn. A kind that a list has several times is drawn more often. */
export type StepKind =
  'write' | 'cut' | 'mend' | 'part' | 'meet' | 'lose' | 'twice' | 'late' | 'wait';

/** Draws `count` random steps among these nodes. */
export const drawSteps = (
  random: Random,
  names: readonly Name[],
  kinds: readonly StepKind[],
  count: number,
): Step[] =>
  Array.from({ length: count }, (): Step => {
    const kind = random.pick(kinds);
    const [left, right] = random.shuffle(names) as [Name, Name];
    if (kind === 'write') return `write ${left}`;
    if (kind === 'wait') return `wait ${1 + random.integer(20)}`;
    return `${kind} ${left} ${right}`;
  });

/** Every pair of nodes, once. */
export const pairsOf = (names: readonly Name[]): readonly (readonly [Name, Name])[] =>
  names.flatMap((left, index) => names.slice(index + 1).map((right) => [left, right] as const));

/** The steps that end every cut and connect every pair of nodes. */
export const healed = (names: readonly Name[]): Step[] =>
  pairsOf(names).flatMap(([left, right]): Step[] => [
    `mend ${left} ${right}`,
    `meet ${left} ${right}`,
  ]);

/** Schedules with fewer steps: halves first, then quarters, down to all but one step. */
export const smallerSchedules = <Given extends Schedule>(schedule: Given): Given[] => {
  const { steps } = schedule;
  const smaller: Given[] = [];
  for (
    let size = Math.ceil(steps.length / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let from = 0; from < steps.length; from += size) {
      smaller.push({ ...schedule, steps: [...steps.slice(0, from), ...steps.slice(from + size)] });
    }
  }
  return smaller;
};
