/** Reads key replacements from the decisions of a simulated council, for the checks of `safe` and `live`. */
import type { Decision, Replaced } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import { noticeIn } from '#reference/layers/council/notices.ts';

/** The two keys, if the decision is the notice of a replacement. */
export const replacedIn = (content: Content, decision: Decision): Replaced | undefined => {
  const { replaces, account } = (noticeIn(content, decision) ?? {}) as Partial<Replaced>;
  return replaces && account && { replaces, account };
};

/** Whether a decision makes the old key a steward. */
export const electsOldKey = (decision: Decision, replaced: Replaced | undefined): boolean =>
  decision.kind === 'stewards' && decision.stewards.some((each) => each === replaced?.replaces);

/** Whether a decision moves a balance between the two keys, or grants credit to the new key only. */
export const isStepOf = (decision: Decision, { replaces, account }: Replaced): boolean =>
  decision.kind === 'grant'
    ? decision.grants.every((each) => each.account === account)
    : decision.kind === 'ruling' &&
      decision.accounts.every((each) => [replaces, account].includes(each.account));
