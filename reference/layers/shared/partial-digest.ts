/** A digest lists a bounded number of authors, so a missing author does not always mean that a peer has nothing. */
import { CLOCK_COMPONENTS_MAX } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';

/** Whether a digest may have left authors out, because it lists the maximum number of them. */
export const isPartial = ({ clock }: Summary): boolean =>
  Object.keys(clock).length >= CLOCK_COMPONENTS_MAX;
