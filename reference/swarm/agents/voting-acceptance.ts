/**
 * Acceptance by votes. A correct voter votes once for a version, for the first valid state that it receives. An agent
 * accepts a state when a quorum has voted for that very id, and never changes its mind.
 *
 * Under `direct-votes`, a vote counts only if it comes from its voter. Under `relayed-votes`, anybody may pass it on,
 * because the signature proves who voted. Under `committee`, only a sample votes, and all the others relay.
 *
 * This file decides, and sends nothing. In a contact, two agents exchange their `digest`. Each gets what it lacks from
 * the other's `lackedBy`, and passes that to its own `take`.
 */
import type {
  AgentNumber,
  Equivocation,
  Proposal,
  Standing,
  StateId,
  SwarmDigest,
  Vote,
} from '#contracts/swarm.ts';
import { judgeSuccessor } from '#reference/layers/swarm/state.ts';
import { createTally } from '#reference/layers/swarm/tally.ts';
import { certify } from '../certificate.ts';
import { signVote } from '../vote.ts';
import {
  addVoter,
  hasMore,
  hasVoter,
  isKnownIn,
  noVoters,
  votersLacking,
  type Acceptance,
  type AgentConfig,
  type MergeResult,
} from './acceptance.ts';

/**
 * A lying writer can sign any number of states, so an agent stores only the first two without a condition: the second
 * proves the lie. But the others may accept a later one, and then this agent must accept it too (totality). So a later
 * state must come with votes that liars cannot supply again and again: see `earnsRoom`.
 */
const FREE_CANDIDATES = 2;
/** The states that one push may carry: the free ones, and one with a certificate. */
const PUSHED_STATES_MAX = FREE_CANDIDATES + 1;

/** A proposed state, with the votes for it. */
interface Candidate {
  readonly proposal: Proposal;
  readonly votes: Map<AgentNumber, Vote>;
  /** The keys of `votes` as a bit set, which is what a digest carries. */
  readonly voters: Uint8Array;
  /** `voters` at the start of the round; undefined if the state has arrived since. */
  frozenVoters: Uint8Array | undefined;
}

/** Creates the memory of one agent. `first` is a state that the agent has before the first round. */
export const createVotingAcceptance = (
  isRelayed: boolean,
  config: AgentConfig,
  first: Proposal | undefined,
): Acceptance => {
  const { number: self, agents, start, committee, quorum, keys, checks } = config;
  const candidates = new Map<StateId, Candidate>();
  const tally = createTally({ members: agents, votesMin: quorum.votesMin });
  const evidence: Equivocation[] = [];
  /** It is `start`, the previous version, until the agent accepts a state. */
  let accepted: Standing = start;
  /** `accepted` at the start of the round. */
  let frozen: Standing = start;

  const isVoter = (agent: AgentNumber): boolean =>
    committee === undefined ? agent < agents : committee.has(agent);

  /** Stores a valid state. The agent votes for the first one, and keeps a later one as evidence. */
  const addCandidate = (proposal: Proposal): void => {
    const { state } = proposal;
    const [earlier] = candidates.values();
    const voters = noVoters(agents);
    const candidate: Candidate = { proposal, votes: new Map(), voters, frozenVoters: undefined };
    candidates.set(state.id, candidate);
    if (earlier !== undefined) {
      evidence.push({ by: state.writer, states: [earlier.proposal.state, state] });
    } else if (isVoter(self)) {
      countVote(candidate, Object.freeze(signVote(keys, self, state)));
    }
  };

  /** Stores a valid vote, and accepts the first state that reaches a quorum. */
  const countVote = (candidate: Candidate, vote: Vote): void => {
    candidate.votes.set(vote.voter, vote);
    addVoter(candidate.voters, vote.voter);
    const endSpan = config.counting?.(); // This is only for telemetry.
    if (tally.add(vote) === 'equivocation') recordDoubleVote(vote);
    const { epoch, version } = candidate.proposal.state;
    const [id] = accepted === start ? tally.decided(epoch, version) : [];
    if (id !== undefined) accepted = { epoch, version, id, writer: start.writer };
    endSpan?.();
  };

  const recordDoubleVote = (vote: Vote): void => {
    const other = [...candidates.values()]
      .map(({ votes }) => votes.get(vote.voter))
      .find((each) => each !== undefined && each.id !== vote.id);
    if (other !== undefined) evidence.push({ by: vote.voter, votes: [other, vote] });
  };

  /**
   * Whether the votes of these agents make room for a state after the free ones. With relayed votes they must be a
   * quorum. The agent then accepts the state, so it stores at most three. With direct votes they must include the
   * sender's first vote, so the agent stores at most one more state for each voter.
   */
  const earnsRoom = (voters: readonly AgentNumber[], from: AgentNumber): boolean => {
    if (accepted !== start) return false;
    if (isRelayed) return voters.length >= quorum.votesMin;
    return voters.includes(from) && ![...candidates.values()].some(({ votes }) => votes.has(from));
  };

  const isValidVote = (proposal: Proposal, vote: Vote): boolean =>
    isVoter(vote.voter) && isSameVersion(proposal, vote) && checks.vote(vote);

  const onProposal = (
    from: AgentNumber,
    proposal: Proposal,
    votes: readonly Vote[],
  ): MergeResult => {
    if (candidates.has(proposal.state.id)) return 'nothing_new';
    // It must be the next version, name the previous one by its hash, and come from the right writer.
    if (judgeSuccessor(start, proposal.state) !== 'fits') return 'false';
    const isFree = candidates.size < FREE_CANDIDATES;
    const support = isFree ? [] : votes.filter(({ id }) => id === proposal.state.id);
    const voters = new Set(support.map(({ voter }) => voter));
    if (!isFree && !earnsRoom([...voters], from)) return 'nothing_new';
    // Hashes and the signature are checked last, because they cost the most.
    if (!checks.proposal(proposal)) return 'false';
    if (!support.every((vote) => isValidVote(proposal, vote))) return 'false';
    addCandidate(proposal);
    for (const vote of support) onVote(from, vote);
    return 'news';
  };

  const onVote = (from: AgentNumber, vote: Vote): MergeResult => {
    const candidate = candidates.get(vote.id);
    if (candidate === undefined) return 'nothing_new';
    if (!isVoter(vote.voter)) return 'false';
    if (!isRelayed && vote.voter !== from) return 'nothing_new';
    if (candidate.votes.has(vote.voter)) return 'nothing_new';
    if (!isValidVote(candidate.proposal, vote)) return 'false';
    countVote(candidate, vote);
    return 'news';
  };

  /** Two agents that have accepted the same state have nothing more to exchange. */
  const isAgreed = (ours: Standing, other: SwarmDigest): boolean =>
    ours !== start && ours.id === other.id;

  if (first !== undefined) addCandidate(first);

  return {
    // What arrives during a round is passed on only in the next one, so news travels one hop in a round.
    freeze() {
      frozen = accepted;
      for (const candidate of candidates.values())
        candidate.frozenVoters = candidate.voters.slice();
    },
    digest: () => ({
      version: frozen.version,
      id: frozen.id,
      candidates: [...candidates]
        .filter(([, candidate]) => isFrozen(candidate))
        .map(([id, candidate]) => ({ id, voters: candidate.frozenVoters! })),
    }),
    // Returns the states and votes that the other agent's digest does not list.
    lackedBy(other) {
      if (isAgreed(frozen, other)) return undefined;
      const known = [...candidates.values()].filter(isFrozen);
      const proposals = known
        .slice(0, PUSHED_STATES_MAX)
        .map(({ proposal }) => proposal)
        .filter(({ state }) => !isKnownIn(other, state.id));
      const votes = known.flatMap((candidate) => {
        const { id } = candidate.proposal.state;
        const theirs = other.candidates.find((each) => each.id === id)?.voters ?? NO_VOTERS;
        return isRelayed
          ? votesLacking(candidate, theirs)
          : ownVoteLacking(candidate, theirs, self);
      });
      return proposals.length + votes.length > 0 ? { proposals, votes } : undefined;
    },
    // Returns whether the other agent's digest lists a state or a vote that this agent can use.
    wants(other, from) {
      if (isAgreed(accepted, other)) return false;
      return other.candidates.some(({ id, voters }) => {
        const ours = candidates.get(id);
        if (ours === undefined) {
          if (candidates.size < FREE_CANDIDATES) return true;
          return earnsRoom(votersLacking(voters, NO_VOTERS), from);
        }
        return isRelayed
          ? hasMore(voters, ours.voters)
          : hasVoter(voters, from) && !hasVoter(ours.voters, from);
      });
    },
    // 'false' means that no correct agent would have sent this. The caller ignores the sender from then on.
    take(from, payload) {
      const votes = payload.votes.slice(0, PUSHED_STATES_MAX * agents);
      let merged: MergeResult = 'nothing_new';
      for (const proposal of payload.proposals.slice(0, PUSHED_STATES_MAX)) {
        const result = onProposal(from, proposal, votes);
        if (result === 'false') return result;
        if (result === 'news') merged = result;
      }
      for (const vote of votes) {
        const result = onVote(from, vote);
        if (result === 'false') return result;
        if (result === 'news') merged = result;
      }
      return merged;
    },
    held: () => accepted,
    evidence: () => evidence,
    // A quorum certificate is the accepted state with its votes, sorted by voter.
    certificate() {
      const candidate = candidates.get(accepted.id);
      return candidate && certify(candidate.proposal.state, candidate.votes.values());
    },
  };
};

const NO_VOTERS = new Uint8Array();

const isFrozen = ({ frozenVoters }: Candidate): boolean => frozenVoters !== undefined;

/** The votes from the start of the round whose voters are not in the bit set `theirs`. */
const votesLacking = ({ frozenVoters, votes }: Candidate, theirs: Uint8Array): readonly Vote[] =>
  votersLacking(frozenVoters!, theirs).map((voter) => votes.get(voter)!);

/** Like `votesLacking`, for an agent that sends only its own vote. */
const ownVoteLacking = (
  { frozenVoters, votes }: Candidate,
  theirs: Uint8Array,
  self: AgentNumber,
): readonly Vote[] =>
  hasVoter(frozenVoters!, self) && !hasVoter(theirs, self) ? [votes.get(self)!] : [];

const isSameVersion = ({ state }: Proposal, vote: Vote): boolean =>
  vote.epoch === state.epoch && vote.version === state.version;
