/** Finds the step of a lab's page that explains a check, so that a verdict can link to it. */
import type { Lab } from '#labs/catalog.ts';

export interface Step {
  /** The number of the step, counted from 1. */
  readonly number: number;
  /** The anchor of the step's heading, such as `#step-2-replication`. */
  readonly anchor: string;
}

/** Returns undefined if the page has no step for this check. */
export const stepOfCheck = ({ steps = [] }: Pick<Lab, 'steps'>, id: string): Step | undefined => {
  const number = steps.findIndex(({ checks }) => checks.includes(id)) + 1;
  if (number === 0) return undefined;
  const title = steps[number - 1]!.title.toLowerCase();
  const name = title.replaceAll(/[^\p{L}\d _-]/gu, '').replaceAll(' ', '-');
  return { number, anchor: `#step-${number}-${name}` };
};
