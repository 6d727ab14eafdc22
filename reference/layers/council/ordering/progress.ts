/**
 * Reports the progress of the council's consensus on the next certificate number: which stewards it waits for, and the
 * safest way to continue if binding votes block it.
 */
import type { Decision, ProposalView } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Awaited, OrderingView } from '#contracts/ordering.ts';
import { openIn, type Chain } from '../chain.ts';
import type { DirectVotes } from './direct-votes.ts';
import { currentStep, decisionIn, preparedValues } from './rounds.ts';

export interface ProgressOptions {
  readonly chain: Chain;
  readonly directVotes: DirectVotes;
  readonly candidates: readonly RecordId[];
  /** Whether an approved decision waits for its number. */
  readonly isWaiting: boolean;
  /** Whether stewards can still approve a decision. */
  readonly isOpen: (decision: Decision) => boolean;
}

export const describeProgress = (
  options: ProgressOptions,
): Omit<OrderingView, 'mode' | 'unannounced'> => {
  const { chain, directVotes, candidates, isWaiting, isOpen } = options;
  const { stewards, quorum } = chain.office;
  const reopenings = directVotes.reopenings();
  const ballots = directVotes.ballotsFor(candidates);
  const decided = decisionIn(ballots);
  const inRounds = [...candidates, ...preparedValues(ballots)];
  const free = stewards.filter((each) => !directVotes.tieOf(each));

  const awaitedNodes = (): Awaited => {
    const done = new Set(
      decided === undefined
        ? currentStep(ballots).map(({ steward }) => steward)
        : chain.proposal(decided)?.voters,
    );
    return { stewards: free.filter((each) => !done.has(each)), needed: quorum - done.size };
  };

  /**
   * Whether a steward can still add its binding vote to a proposal. The binding votes of others count as ballots of
   * round 0 only, so they do not help a steward who has prevoted in another round or for another value.
   */
  const canJoin = (steward: Did, { record, voters }: ProposalView): boolean =>
    record.id === decided ||
    (voters.every((voter) => directVotes.countsTie(steward, voter)) &&
      ballots.prevotes.every(
        (each) => each.steward !== steward || (each.round === 0 && each.value === record.id),
      ));

  /** The proposals whose binding votes can still become a certificate, with the stewards who can add theirs. */
  const completable = openIn(chain)
    .filter(({ record }) => inRounds.includes(record.id) || isOpen(record.body.decision))
    .map((proposal) => ({
      proposal: proposal.record.id,
      stewards: free.filter((each) => !proposal.voters.includes(each) && canJoin(each, proposal)),
      needed: quorum - proposal.voters.length,
    }))
    .filter((each) => each.needed < quorum && each.stewards.length >= each.needed);

  const tied = stewards.flatMap((steward) => {
    const proposal = directVotes.tieOf(steward);
    return proposal ? { steward, proposal } : [];
  });
  const ties = new Set(tied.map(({ proposal }) => proposal));
  const isFinishing = decided !== undefined && directVotes.canWin(decided);
  const needsTies = !directVotes.canWin() && !isFinishing;
  const needsReopening = needsTies && ties.size > 0 && completable.length === 0;
  const isMoving = needsTies
    ? completable.some(({ proposal }) => inRounds.includes(proposal))
    : isWaiting || inRounds.length > 0;
  return {
    tied,
    awaited: isMoving ? awaitedNodes() : undefined,
    isBlocked:
      needsReopening ||
      ties.size > 1 ||
      (ties.size === 1 && isWaiting && !(decided && ties.has(decided))),
    completable: needsTies && !isMoving ? completable : [],
    needsReopening,
    reopenedBy: reopenings.map(({ steward }) => steward),
    isReopened: reopenings.some(({ isInForce }) => isInForce),
  };
};
