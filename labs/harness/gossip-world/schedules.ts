/** Validates the gossip schedules that learners write as answers, and encodes them as numbers for a replay token. */
import type { Finding, Kept } from '#checkpoint';
import { BETWEEN, readStep, type Name, type Step } from './step.ts';
import { readSteps } from '../checks/steps.ts';

/** All steps that a lab page explains, except `wait`. */
const stepsAmong = (names: readonly Name[]): readonly Step[] => [
  ...names.map((who): Step => `write ${who}`),
  ...BETWEEN.flatMap((verb) =>
    names.flatMap((left) =>
      names.filter((right) => right !== left).map((right): Step => `${verb} ${left} ${right}`),
    ),
  ),
];

const secondsIn = (step: unknown): number | undefined => {
  const read = readStep(step, []);
  return read?.verb === 'wait' ? read.seconds : undefined;
};

/** The schedule in an answer, or what is wrong with it. `input` says which question it answers. */
export const readSchedule = (
  answer: unknown,
  names: readonly Name[],
  stepsMax: number,
  input: string,
): { readonly witness: readonly Step[] } | Finding => {
  const known = stepsAmong(names) as readonly unknown[];
  return readSteps(answer, {
    isStep: (step): step is Step => known.includes(step) || secondsIn(step) !== undefined,
    stepsMax,
    input,
    examples: `"write ann", "wait 1" or "lose ann ben"; between two nodes: ${BETWEEN.join(', ')}`,
  });
};

/** Encodes each step as its index among all steps. A `wait` is the number of all steps plus its tenths of a second. */
export const keptSchedules = (names: readonly Name[]): Kept<unknown> => {
  const known = stepsAmong(names);
  return {
    write(answer) {
      const found = readSchedule(answer, names, Infinity, '');
      if (!('witness' in found)) return undefined;
      return found.witness.map((step) => {
        const seconds = secondsIn(step);
        return seconds === undefined
          ? known.indexOf(step)
          : known.length + Math.round(seconds * 10);
      });
    },
    read: (numbers) =>
      numbers.map((number) => known[number] ?? `wait ${(number - known.length) / 10}`),
  };
};
