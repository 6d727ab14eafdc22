/** Describes the conditions of a run that its entries do not show, for the pictures of lab 05 (mini-ledger). */
import type { Node } from '../checks/same.ts';

/** Sentences for the end of a caption, each with a space before it. */
export const conditionsText = (
  { isHashed, isBeside, hasDrafts }: Node,
  subject: 'past' | 'ledger',
  emptiedBy: string | undefined,
): string =>
  [
    isHashed && ' The code got hashes in place of these ids.',
    isBeside && ` A second ${subject} of the same program got other entries meanwhile.`,
    hasDrafts && ' After each add, verdictOf was asked about a draft that is never added.',
    emptiedBy && ` ${emptiedBy} has removed parents from a list that it was given.`,
  ]
    .filter(Boolean)
    .join('');
