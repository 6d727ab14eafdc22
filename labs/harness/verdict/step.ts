/** Where a lab's page explains a check. */
import type { Lab } from '#labs/catalog.ts';

export interface Step {
  /** Counted from 1. */
  readonly number: number;
  /** Of its heading: `#step-2-replication`. */
  readonly anchor: string;
}

/** undefined: the page has no step for this check. */
export const stepOfCheck = ({ steps = [] }: Pick<Lab, 'steps'>, id: string): Step | undefined => {
  const number = steps.findIndex(({ checks }) => checks.includes(id)) + 1;
  if (number === 0) return undefined;
  const title = steps[number - 1]!.title.toLowerCase();
  const name = title.replaceAll(/[^\p{L}\d _-]/gu, '').replaceAll(' ', '-');
  return { number, anchor: `#step-${number}-${name}` };
};
