/**
 * Checks proposed lists of stewards (the voters on final decisions): a key that is replaced, or whose replacement is
 * proposed, must not become a steward.
 *
 * Any steward can propose to replace any key, so a proposed replacement must not work as a veto. It does not stop a
 * list that removes all supporters of the replacement, if the other stewards are a quorum. A list that already has its
 * approvals waits only if this node knows that an honest steward is among the supporters.
 */
import type { Decision, OpenReplacement } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';

export interface Eligibility {
  /** The reason why a decision can never be certified, if it is a list of stewards with a replaced key. */
  replacedIn(decision: Decision): string | undefined;
  /** The open proposals to replace a key that is on this list of stewards. Empty for any other decision. */
  openFor(decision: Decision): readonly OpenReplacement[];
  /** Why this steward neither proposes nor approves a list at the moment. Undefined if it has no objection. */
  objectionTo(decision: Decision): string | undefined;
  /** Whether ordering skips a list until a replacement is certified or withdrawn. */
  isOnHold(decision: Decision): boolean;
}

export const createEligibility = ({
  self,
  chain,
  ordering,
  succession,
  faultsMax,
}: Pick<CouncilLayer, 'self' | 'chain' | 'ordering' | 'succession' | 'faultsMax'>): Eligibility => {
  const openFor: Eligibility['openFor'] = (list) => {
    if (list.kind !== 'stewards') return [];
    const { stewards, quorum } = chain.office;
    return ordering.agenda().flatMap(({ record: { id, author, body }, approvers }) => {
      const { fact, fault } = succession.noticeIn(body.decision) ?? {};
      const isListed = fact && 'replaces' in fact && list.stewards.includes(fact.replaces);
      if (!isListed || fault !== undefined) return [];
      const supporters = [...new Set([author, ...approvers])];
      const isOverruled =
        stewards.length - supporters.length >= quorum &&
        supporters.every((each) => each !== self && !list.stewards.includes(each));
      return { ...fact, id, supporters, isOverruled };
    });
  };

  return {
    openFor,
    replacedIn(decision) {
      if (decision.kind !== 'stewards') return undefined;
      const found = succession.views().find(({ replaces }) => decision.stewards.includes(replaces));
      return (
        found &&
        `the list has an old key of ${found.account}, which certificate ${found.number} has replaced`
      );
    },
    objectionTo(decision) {
      const found = openFor(decision).find(({ isOverruled }) => !isOverruled);
      return (
        found &&
        `the list has the old key of ${found.replaces}, which proposal ${found.id.slice(0, 16)} replaces. Propose the list when that is certified or withdrawn`
      );
    },
    isOnHold: (decision) =>
      openFor(decision).some(
        ({ supporters, isOverruled }) =>
          !isOverruled && (supporters.includes(self) || supporters.length > faultsMax()),
      ),
  };
};
