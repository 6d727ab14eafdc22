/** Votes that people give. */
import type { Abstention } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';

/** The reasons for which a node leaves a vote to its steward. */
export const BY_HAND: readonly Abstention[] = ['needs_a_person', 'decides_a_fork', 'votes_by_hand'];

/** What the other stewards do next; nothing where one steward decides alone. */
export const callToVote = (node: Node, proposal: RecordId): readonly string[] => {
  const { quorum } = node.council.view().office;
  return quorum > 1
    ? [`it takes ${quorum} votes: the other stewards type "npm run node council vote ${proposal.slice(0, 16)}"`] // prettier-ignore
    : [];
};

/**
 * Nobody takes a vote back, so a steward is kept from the one that ends the council.
 *
 * Refuses a vote after which no proposal for the next number could reach the quorum, if one still can. Without an id
 * it is the vote for a new proposal. Only votes that this node holds count.
 */
export const splitBy = (node: Node, id?: RecordId): Refused<'votes_split'> | undefined => {
  const { office, open, next, voted, isSteward } = node.council.view();
  if (!isSteward || voted !== undefined) return undefined;
  const left = office.stewards.length - new Set(open.flatMap(({ voters }) => voters)).size;
  const votes = open.map(({ voters }) => voters.length);
  const after = open.map(({ record, voters }) => voters.length + (record.id === id ? 1 : 0));
  const canDecide = Math.max(0, ...votes) + left >= office.quorum;
  const canStill = Math.max(id === undefined ? 1 : 0, ...after) + left - 1 >= office.quorum;
  return canDecide && !canStill
    ? refused('votes_split', `the votes for number ${next.number} would stay split, because no vote is taken back. Then the stewards could decide nothing any more. Vote for a proposal that can still get ${office.quorum} votes: "npm run node council status" shows them`) // prettier-ignore
    : undefined;
};
