/**
 * Lets the stewards order their decisions (see `contracts/ordering.ts`) while some of their nodes run earlier versions.
 * Such a node signs its binding vote directly, without consensus, so the votes can split.
 *
 * A node that can order announces that before it signs anything else. So a steward who has voted without an
 * announcement runs an earlier version, or is Byzantine. The stewards vote directly only if the remaining ones are
 * fewer than a quorum, which the Byzantine stewards alone cannot cause. Otherwise they order, but sign their proposals
 * in the binding form, which an earlier version can vote for.
 *
 * A steward normally signs at most one binding proposal for each certificate number, so a quorum can use them up on
 * decisions that nobody approves. In that case a node signs another one. This is safe, because only votes make a
 * certificate.
 *
 * If direct votes have split, the stewards _reopen_ the number: each agrees to sign a second binding vote, for the
 * proposal that ordering decides. That is safe only if no first vote ever becomes part of a certificate.
 */
import type { CouncilEvidence } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { tagOf, type VotingMode } from '#contracts/ordering.ts';
import { isProposal, isVote, type Chain, type Proposal, type Vote } from '../chain.ts';

/** The index of this version's announcement. With index 0, a node orders but ignores withdrawals. */
export const ANNOUNCEMENT_INDEX = 1;

/** A steward's agreement to reopen a number. */
export interface Reopening {
  readonly steward: Did;
  /** The position of the record in the steward's own chain. */
  readonly sequence: number;
  readonly stewardsNeeded: number;
  /** Whether at least `stewardsNeeded` stewards have agreed. */
  readonly isInForce: boolean;
}

export interface Compatibility {
  add(record: Proposal | Vote): void;
  /** Whether a steward has signed the announcement of this version, or of a later one. */
  isUpToDate(steward: Did): boolean;
  /** This method and the next two return the lists with the same names in `OrderingView`. */
  unannounced(): readonly Did[];
  earlier(): readonly Did[];
  withoutWithdrawals(): readonly Did[];
  mode(): VotingMode;
  /** The agreements of the stewards in office to reopen the next number. */
  reopenings(): readonly Reopening[];
  reopeningOf(steward: Did): Reopening | undefined;
  /**
   * Whether a quorum of stewards has used up its binding proposals for a number. The remaining stewards cannot be
   * relied on, because they may be Byzantine or never return.
   */
  areProposalsUsedUp(epoch: number, number: number): boolean;
  /** Whether an honest steward may have signed both records: after a reopening, or when the proposals were used up. */
  isExcused(evidence: CouncilEvidence): boolean;
}

export const createCompatibility = (
  self: Did,
  chain: Chain,
  wasWithdrawn: (proposal: RecordId) => boolean,
): Compatibility => {
  const announced = new Set<Did>();
  const upToDate = new Set<Did>();
  /** The prevotes, by certificate number. */
  const prevotes = new Map<number, Vote[]>();
  /** The epochs in which each steward has signed binding records. */
  const epochs = new Map<Did, Set<number>>();
  /** The agreements to reopen, by certificate number and then by steward. */
  const agreements = new Map<number, Map<Did, Vote | Proposal>>();

  /**
   * Whether a steward signed a binding record while there were several stewards. A sole steward never announces, so a
   * record from such a time shows nothing about the version.
   */
  const isEarlier = (steward: Did): boolean =>
    [...(epochs.get(steward) ?? [])].some(
      (epoch) => (chain.officeOf(epoch)?.stewards.length ?? 0) > 1,
    );

  const isUpToDate = (steward: Did): boolean => upToDate.has(steward);
  const others = (): readonly Did[] => {
    const { stewards } = chain.office;
    return stewards.length > 1 ? stewards.filter((each) => each !== self) : [];
  };
  const unannounced = (): readonly Did[] => others().filter((each) => !announced.has(each));
  const earlier = (): readonly Did[] => unannounced().filter(isEarlier);

  const reopeningsOf = (epoch: number, number: number): readonly Reopening[] => {
    const { stewards = [], quorum = 0 } = chain.officeOf(epoch) ?? {};
    const records = stewards.flatMap((steward) => agreements.get(number)?.get(steward) ?? []);
    return records.map(({ author: steward, sequence, body }) => {
      const stewardsNeeded = Math.max(quorum, tagOf(body.epoch)!.index);
      return { steward, sequence, stewardsNeeded, isInForce: records.length >= stewardsNeeded };
    });
  };
  const reopenings = (): readonly Reopening[] =>
    reopeningsOf(chain.office.epoch, chain.next.number);
  const reopeningOf: Compatibility['reopeningOf'] = (steward) =>
    reopenings().find((each) => each.steward === steward);

  /**
   * Whether honest nodes can disagree for ever about a candidate. Some nodes ignore withdrawals, and some do not
   * prevote for a list of stewards because one of its keys is being replaced.
   */
  const isContentious = (proposal: RecordId): boolean =>
    wasWithdrawn(proposal) || chain.proposal(proposal)?.record.body.decision.kind === 'stewards';

  const areProposalsUsedUp: Compatibility['areProposalsUsedUp'] = (epoch, number) => {
    const office = chain.officeOf(epoch);
    const spent = new Set([
      ...chain.proposals(epoch, number).map(({ record }) => record.author),
      // A node that has a candidate proposes nothing, so a prevote for a contentious one counts as a used proposal.
      ...(prevotes.get(number) ?? [])
        .filter(({ body }) => isContentious(body.proposal))
        .map(({ author }) => author),
    ]);
    return !!office && office.stewards.filter((each) => spent.has(each)).length >= office.quorum;
  };

  return {
    add(record) {
      const { author, body } = record;
      const tag = tagOf(body.epoch);
      if (!tag) {
        epochs.set(author, (epochs.get(author) ?? new Set<number>()).add(body.epoch));
        return;
      }
      announced.add(author);
      if (tag.step === 'announcement' && tag.index >= ANNOUNCEMENT_INDEX) upToDate.add(author);
      if (tag.step === 'prevote' && isVote(record)) {
        prevotes.set(body.number, [...(prevotes.get(body.number) ?? []), record]);
      }
      if (tag.step !== 'reopening') return;
      const bySteward = agreements.get(body.number) ?? new Map<Did, Vote | Proposal>();
      // A steward may agree again with a smaller number of needed agreements. The smallest number counts.
      const before = bySteward.get(author);
      if (!before || body.epoch < before.body.epoch) bySteward.set(author, record);
      agreements.set(body.number, bySteward);
    },
    isUpToDate,
    unannounced,
    earlier,
    withoutWithdrawals: () => others().filter((each) => !isUpToDate(each)),
    mode() {
      const { stewards, quorum } = chain.office;
      if (stewards.length <= 1) return 'direct';
      // A steward who has agreed to reopen must not vote directly. That vote could complete a certificate that the
      // others do not know.
      if (unannounced().length === 0 || reopeningOf(self)) return 'ordered';
      return stewards.length - earlier().length < quorum ? 'direct' : 'undetermined';
    },
    reopenings,
    reopeningOf,
    areProposalsUsedUp,
    isExcused: ({ steward, epoch, number, records }) =>
      (isProposal(records[0]) && announced.has(steward) && areProposalsUsedUp(epoch, number)) ||
      reopeningsOf(epoch, number).some((each) => each.steward === steward && each.isInForce),
  };
};
