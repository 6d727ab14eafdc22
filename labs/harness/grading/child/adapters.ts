/**
 * Loads the adapters of the learner's other labs, for a child process of the grader that runs those labs together with
 * the graded lab. An adapter builds a layer of the node from the learner's functions.
 */
import { findLab } from '#labs/catalog.ts';
import type { Adapter } from '#checkpoint';

/** Returns the adapters of the given labs, by lab number. */
export const adaptersOf = async (
  numbers: readonly string[],
): Promise<{ readonly [lab: string]: Adapter }> => {
  const adapters = numbers.map(async (number) => [number, await findLab(number)!.adapter!()]);
  return Object.fromEntries(await Promise.all(adapters)) as { readonly [lab: string]: Adapter };
};
