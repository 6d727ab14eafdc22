/** A list of steps that a learner wrote as an answer, such as `['write ann', 'wait 2']`. */
import type { Finding } from '#checkpoint';
import { printed } from './answering.ts';

interface Asked<Step> {
  readonly isStep: (value: unknown) => value is Step;
  readonly stepsMax: number;
  /** Which question the answer is for. */
  readonly input: string;
  /** `"write ann" or "lose ann ben"`. */
  readonly examples: string;
}

/** The steps in an answer, or what is wrong with it. */
export const readSteps = <Step>(
  answer: unknown,
  { isStep, stepsMax, input, examples }: Asked<Step>,
): { readonly witness: readonly Step[] } | Finding => {
  const steps: readonly unknown[] = Array.isArray(answer) ? answer : [];
  if (steps.length === 0 || steps.length > stepsMax) {
    return {
      diagnosis: 'witness-too-long',
      headline: `A schedule has 1 to ${stepsMax} steps`,
      input,
      saw: printed(answer),
      expected: `a list of 1 to ${stepsMax} steps`,
      because: 'in a short schedule nothing hides the fault',
    };
  }
  const strange = steps.findIndex((step) => !isStep(step));
  if (strange < 0) return { witness: steps as readonly Step[] };
  return {
    diagnosis: 'witness-no-step',
    headline: `Step ${strange + 1} of the schedule is no step`,
    input,
    saw: printed(steps[strange]),
    expected: `a step such as ${examples}`,
    because: 'a schedule consists of the steps that the lab page lists',
  };
};
