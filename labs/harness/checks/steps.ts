/** Parses a list of steps that a learner wrote as an answer, such as `['write ann', 'wait 2']`. */
import type { Finding } from '#checkpoint';
import { printed } from './answering.ts';

interface StepsOptions<Step> {
  readonly isStep: (value: unknown) => value is Step;
  readonly stepsMax: number;
  /** A description of the question, for the `input` of a finding. */
  readonly input: string;
  /** Examples of valid steps: `"write ann" or "lose ann ben"`. */
  readonly examples: string;
}

/** Returns the steps in an answer, or a finding that explains why the answer is invalid. */
export const readSteps = <Step>(
  answer: unknown,
  { isStep, stepsMax, input, examples }: StepsOptions<Step>,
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
    because: 'a schedule has only the kinds of steps that the lab describes',
  };
};
