/** The simulator's canaries (planted bugs) for the council, in which the stewards vote on decisions. */
import type { CreateCouncilLayer } from '#contracts/council.ts';
import { tagOf } from '#contracts/ordering.ts';
import { isProposal, isVote, type Chain } from '#reference/layers/council/chain.ts';
import { createOrdering } from '#reference/layers/council/ordering/ordering.ts';
import { createNode } from '#reference/node/node.ts';
import { overriding, votingDirectly } from '../council/direct.ts';

type Mutant = (create: CreateCouncilLayer) => CreateCouncilLayer;

/** Half of the stewards are a quorum, so two quorums need not share a steward. */
export const halfQuorum: Mutant = (create) => (options) => {
  const { genesis, swarm } = options;
  const half = (stewards: number): number => Math.ceil(stewards / 2);
  return create({
    ...options,
    genesis: { ...genesis, quorum: half(genesis.stewards.length) },
    swarm: { ...swarm, quorum: (count) => ({ ...swarm.quorum(count), votesMin: half(count) }) },
  });
};

/** A person's approval is the binding vote, without ordering. That is safe, but votes can split for ever. */
export const noOrdering: Mutant = (create) => (options) => votingDirectly(create(options));

/** Until a steward sees that all have agreed to reopen, she orders as if nobody had. So old votes count as ballots. */
export const oldBallots: Mutant = (create) => (options) => {
  const council = create(options);
  const { ordering, accepted: certified, faultsMax } = council;
  const unaware = createOrdering({
    ...options,
    chain: council.chain as Chain,
    certified,
    faultsMax,
  });
  return overriding(council, {
    add(record) {
      const step = council.add(record);
      const isSeen = isProposal(record) || isVote(record);
      if (isSeen && tagOf(record.body.epoch)?.step !== 'reopening') unaware.add(record);
      return step;
    },
    ordering: {
      ...ordering,
      nextMove(input) {
        const { reopenedBy, isReopened } = ordering.view(input.isValid);
        return (reopenedBy.length > 0 && !isReopened ? unaware : ordering).nextMove(input);
      },
    },
  });
};

/** The checks of a list of stewards see no replacement, neither an open nor a certified one. */
export const oldKey: Mutant = (create) => (options) => {
  const council = create(options);
  const { succession } = council;
  return overriding(council, {
    succession: {
      ...succession,
      views: () => [],
      noticeIn(decision) {
        const notice = succession.noticeIn(decision);
        return notice?.fact && 'replaces' in notice.fact ? { ...notice, fact: undefined } : notice;
      },
    },
  });
};

/** A node stores the withdrawals of other stewards, and its council never reads them. */
export const noWithdrawal: Mutant = (create) => (options) => {
  const council = create(options);
  return overriding(council, {
    add(record) {
      const isWithdrawal = isVote(record) && tagOf(record.body.epoch)?.step === 'withdrawal';
      if (!isWithdrawal || record.author === council.self) return council.add(record);
      return { accepted: council.accepted.length, certified: [], changes: [], events: [] };
    },
  });
};

/** A restored node treats its start as an ordinary one, so it signs as soon as any one peer has answered. */
export const oneWitness: typeof createNode = ({ notes, ...options }) =>
  createNode({ ...options, ...(notes && { notes: { ...notes, isInPlace: true } }) });
