/**
 * Fits _direct votes_ into the rounds: binding votes that a steward signed without ordering. A store can have them from
 * a release that had no ordering, and a Byzantine steward can sign one at any time.
 *
 * A steward who has given a binding vote is _tied_ to that proposal, and can support nothing else for this number. So
 * the vote counts as the steward's prevote and precommit in round 0, and the others can finish the decision.
 *
 * If the ties leave no proposal a quorum, the stewards _reopen_ the number: each agrees to sign a second binding vote,
 * for the proposal that ordering decides. That is safe only if no first vote ever becomes part of a certificate.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { tagOf } from '#contracts/ordering.ts';
import { openIn, type Chain } from '../chain.ts';
import type { Ballots } from './rounds.ts';
import type { Tally } from './tally.ts';

/** A steward's agreement to reopen a number. */
export interface Reopening {
  readonly steward: Did;
  /** The position of the record in the steward's own chain. */
  readonly sequence: number;
  readonly stewardsNeeded: number;
  /** Whether at least `stewardsNeeded` stewards have agreed. */
  readonly isInForce: boolean;
}

export interface DirectVotes {
  /** The agreements of the stewards of an epoch to reopen a number, by default the next one. */
  reopenings(epoch?: number, number?: number): readonly Reopening[];
  reopeningOf(steward: Did): Reopening | undefined;
  /** The proposal that has a steward's binding vote, unless the steward has reopened the number. */
  tieOf(steward: Did): RecordId | undefined;
  /** Whether the ties to other proposals leave a quorum for this one, or, without an id, for a new proposal. */
  canWin(proposal?: RecordId): boolean;
  /** Whether a steward's node counts the binding vote of `voter` as a ballot. */
  countsTie(steward: Did, voter: Did): boolean;
  /**
   * The proposals on which a steward may have locked in round 0. Ties count here even if a reopening has ended them.
   */
  lockable(): readonly RecordId[];
  /** The ballots of the tally, together with the ties that count as ballots on this node, given its candidates. */
  ballotsFor(candidates: readonly RecordId[]): Ballots;
}

export const createDirectVotes = (
  self: Did,
  chain: Chain,
  tally: Tally,
  faultsMax: () => number,
): DirectVotes => {
  const reopenings: DirectVotes['reopenings'] = (
    epoch = chain.office.epoch,
    number = chain.next.number,
  ) => {
    const { stewards = [], quorum = 0 } = chain.officeOf(epoch) ?? {};
    // A steward may agree again with a smaller number of needed agreements. The smallest number counts.
    const all = tally.signedIn('reopening', number).toSorted((a, b) => a.body.epoch - b.body.epoch);
    const records = stewards.flatMap((each) => all.find(({ author }) => author === each) ?? []);
    return records.map(({ author: steward, sequence, body }) => {
      const stewardsNeeded = Math.max(quorum, tagOf(body.epoch)!.index);
      return { steward, sequence, stewardsNeeded, isInForce: records.length >= stewardsNeeded };
    });
  };
  const reopeningOf: DirectVotes['reopeningOf'] = (steward) =>
    reopenings().find((each) => each.steward === steward);

  const tieOf: DirectVotes['tieOf'] = (steward) =>
    reopeningOf(steward)?.isInForce
      ? undefined
      : chain.voteOf(steward, chain.office.epoch, chain.next.number);

  /**
   * Once a reopening no longer needs the agreement of `steward`, `voter` may have voted again on the other side of a
   * partition, so the tie stops counting. That is the case if `steward` has agreed, or if `voter` has agreed to a
   * reopening that needs fewer than all stewards. In the second case more than `faultsMax` must have agreed, so that
   * Byzantine stewards alone cannot take ballots back.
   */
  const countsTie: DirectVotes['countsTie'] = (steward, voter) => {
    const needed = reopeningOf(voter)?.stewardsNeeded ?? Infinity;
    const mayBeFree = needed < chain.office.stewards.length && reopenings().length > faultsMax();
    return !reopeningOf(steward) && !mayBeFree;
  };

  return {
    reopenings,
    reopeningOf,
    tieOf,
    countsTie,
    canWin(proposal) {
      const { stewards, quorum } = chain.office;
      const voters = (proposal && chain.proposal(proposal)?.voters) ?? [];
      return stewards.filter((each) => !tieOf(each) || voters.includes(each)).length >= quorum;
    },
    lockable() {
      const first = tally.ballots().prevotes.filter(({ round }) => round === 0);
      return openIn(chain).flatMap(({ record: { id }, voters }) => {
        const prevoters = first.filter(({ value }) => value === id).map(({ steward }) => steward);
        return new Set([...voters, ...prevoters]).size >= chain.office.quorum ? id : [];
      });
    },
    ballotsFor(candidates) {
      const { prevotes, precommits, ...office } = tally.ballots();
      // A lock may depend on a tie. So the tie still counts if its proposal is withdrawn after the first prevote.
      const values = new Set([...candidates, ...prevotes.map(({ value }) => value)]);
      const tied = openIn(chain)
        .filter(({ record }) => values.has(record.id))
        .flatMap(({ record, voters }) =>
          voters.map((steward) => ({ steward, round: 0, value: record.id })),
        )
        .filter(({ steward }) => countsTie(self, steward));
      return { ...office, prevotes: [...prevotes, ...tied], precommits: [...precommits, ...tied] };
    },
  };
};
