/**
 * Collects the ballots (prevotes and precommits) and the binding votes that stewards have signed for the next
 * certificate number. The council's consensus algorithm in rounds.ts decides from them.
 *
 * A steward who has given a binding vote is _tied_ to that proposal, and can support nothing else. So the vote counts
 * as the steward's prevote and precommit in round 0, and the others can finish a decision together with a node of an
 * earlier version. The tie ends if the stewards _reopen_ the number, that is, agree to vote again (compatibility.ts).
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { tagOf, type Step } from '#contracts/ordering.ts';
import { isVote, openIn, turnsIn, type Chain, type Proposal, type Vote } from '../chain.ts';
import type { Compatibility } from './compatibility.ts';
import type { Ballot, Ballots } from './rounds.ts';

export interface Tally {
  add(record: Proposal | Vote): void;
  /** The records of one step that the stewards in office have signed for the next number. */
  signedIn(step: Step): readonly (Proposal | Vote)[];
  ballotsIn(step: 'prevote' | 'precommit'): readonly Ballot[];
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
  /** All ballots that count on this node, given its candidates. */
  ballotsFor(candidates: readonly RecordId[]): Ballots;
}

export const createTally = (
  self: Did,
  chain: Chain,
  { reopenings, reopeningOf }: Pick<Compatibility, 'reopenings' | 'reopeningOf'>,
  faultsMax: () => number,
): Tally => {
  /** The records whose `epoch` holds a tag of ordering, by certificate number. */
  const tagged = new Map<number, (Proposal | Vote)[]>();

  const signedIn: Tally['signedIn'] = (step) =>
    (tagged.get(chain.next.number) ?? []).filter(
      ({ author, body }) =>
        tagOf(body.epoch)!.step === step && chain.office.stewards.includes(author),
    );

  const ballotsIn: Tally['ballotsIn'] = (step) =>
    signedIn(step)
      .filter(isVote)
      .map(({ author, body }) => ({
        steward: author,
        round: tagOf(body.epoch)!.index,
        value: body.proposal,
      }));

  const tieOf: Tally['tieOf'] = (steward) =>
    reopeningOf(steward)?.isInForce
      ? undefined
      : chain.voteOf(steward, chain.office.epoch, chain.next.number);

  /**
   * Once a reopening no longer needs the agreement of `steward`, `voter` may have voted again on the other side of a
   * partition, so the tie stops counting. That is the case if `steward` has agreed, or if `voter` has agreed to a
   * reopening that needs fewer than all stewards. In the second case more than `faultsMax` must have agreed, so that
   * Byzantine stewards alone cannot take ballots back.
   */
  const countsTie: Tally['countsTie'] = (steward, voter) => {
    const needed = reopeningOf(voter)?.stewardsNeeded ?? Infinity;
    const mayBeFree = needed < chain.office.stewards.length && reopenings().length > faultsMax();
    return !reopeningOf(steward) && !mayBeFree;
  };

  return {
    add(record) {
      const { epoch, number } = record.body;
      tagged.delete(chain.next.number - 1);
      if (!tagOf(epoch) || number < chain.next.number) return;
      const records = tagged.get(number) ?? [];
      tagged.set(number, records);
      records.push(record);
    },
    signedIn,
    ballotsIn,
    tieOf,
    countsTie,
    canWin(proposal) {
      const { stewards, quorum } = chain.office;
      const voters = (proposal && chain.proposal(proposal)?.voters) ?? [];
      return stewards.filter((each) => !tieOf(each) || voters.includes(each)).length >= quorum;
    },
    lockable() {
      const first = ballotsIn('prevote').filter(({ round }) => round === 0);
      return openIn(chain).flatMap(({ record: { id }, voters }) => {
        const prevoters = first.filter(({ value }) => value === id).map(({ steward }) => steward);
        return new Set([...voters, ...prevoters]).size >= chain.office.quorum ? id : [];
      });
    },
    ballotsFor(candidates) {
      const prevotes = ballotsIn('prevote');
      // A lock may depend on a tie. So the tie still counts if its proposal is withdrawn after the first prevote.
      const values = new Set([...candidates, ...prevotes.map(({ value }) => value)]);
      const tied = openIn(chain)
        .filter(({ record }) => values.has(record.id))
        .flatMap(({ record, voters }) =>
          voters.map((steward) => ({ steward, round: 0, value: record.id })),
        )
        .filter(({ steward }) => countsTie(self, steward));
      return {
        stewards: turnsIn(chain),
        quorum: chain.office.quorum,
        prevotes: [...prevotes, ...tied],
        precommits: [...ballotsIn('precommit'), ...tied],
      };
    },
  };
};
