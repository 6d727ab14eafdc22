/**
 * Wraps the reference's comparison of version vectors in the interface of the learner's `clocks.ts` in lab 08 (pull
 * protocol).
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import { lacking as referenceLacking } from '#reference/layers/reconciliation/clocks.ts';
import type { Clock, Run } from '../given.ts';

export const lacking = (held: Clock, claimed: Clock): readonly Run[] => {
  const clock = new Map(Object.entries(held)) as unknown as ReadonlyMap<Did, number>;
  return referenceLacking({ clock: () => clock } as Knowledge, { clock: claimed } as Summary);
};
