/**
 * Collects the records of ordering, and reads the ballots (prevotes and precommits) for the next certificate number
 * from them. The consensus algorithm in rounds.ts decides from the ballots.
 */
import type { Did } from '#contracts/identifiers.ts';
import { tagOf, type Step } from '#contracts/ordering.ts';
import { isVote, turnsIn, type Chain, type Proposal, type Vote } from '../chain.ts';
import type { Ballot, Ballots } from './rounds.ts';

export interface Tally {
  add(record: Proposal | Vote): void;
  /** Whether a steward has ever signed a record of ordering. */
  hasSigned(steward: Did): boolean;
  /** The records of one step for a certificate number, by default the next one. */
  signedIn(step: Step, number?: number): readonly (Proposal | Vote)[];
  /** The ballots of the stewards in office for the next number. */
  ballots(): Ballots;
}

export const createTally = (chain: Chain): Tally => {
  /** The records, by step and certificate number. */
  const records = new Map<string, (Proposal | Vote)[]>();
  const authors = new Set<Did>();

  const signedIn: Tally['signedIn'] = (step, number = chain.next.number) =>
    records.get(`${step} ${number}`) ?? [];

  const ballotsIn = (step: 'prevote' | 'precommit'): readonly Ballot[] =>
    signedIn(step)
      .filter(isVote)
      .filter(({ author }) => chain.office.stewards.includes(author))
      .map(({ author, body }) => ({
        steward: author,
        round: tagOf(body.epoch)!.index,
        value: body.proposal,
      }));

  return {
    add(record) {
      const tag = tagOf(record.body.epoch);
      if (!tag) return;
      authors.add(record.author);
      records.getOrInsert(`${tag.step} ${record.body.number}`, []).push(record);
    },
    hasSigned: (steward) => authors.has(steward),
    signedIn,
    ballots: () => ({
      stewards: turnsIn(chain),
      quorum: chain.office.quorum,
      prevotes: ballotsIn('prevote'),
      precommits: ballotsIn('precommit'),
    }),
  };
};
