/**
 * Builds an agent for the swarm simulator's message engine from the learner's functions of lab 12 (swarm consensus).
 *
 * The learner's code chooses for which state an agent votes, which votes it relays, and when it decides. This file
 * supplies the digests, the signatures, and room for two states of a version, because the writers of this lab sign no
 * more. Against a writer that signs three, an agent needs `earnsRoom` in `reference/swarm/agents/voting-acceptance.ts`.
 */
import type {
  Proposal,
  Standing,
  StateId as Id,
  SwarmDigest,
  Vote as SignedVote,
} from '#contracts/swarm.ts';
import {
  addVoter,
  hasMore,
  isKnownIn,
  noVoters,
  votersLacking,
  type Payload,
  type Acceptance,
  type AgentConfig,
  type MergeResult,
} from '#reference/swarm/agents/acceptance.ts';
import { judgeSuccessor } from '#reference/layers/swarm/state.ts';
import { signVote } from '#reference/swarm/vote.ts';
import type { Memory, Vote } from './given.ts';
import type { AgentRules } from './parts.ts';

const STATES_MAX = 2;
const NO_VOTERS = new Uint8Array();

/** A state under vote, with all votes for it. */
interface Candidate {
  readonly proposal: Proposal;
  readonly votes: Map<number, SignedVote>;
  readonly voters: Uint8Array;
}

/** What an agent relays in this round. */
interface Told {
  readonly accepted: Standing;
  readonly digest: SwarmDigest;
}

/** Makes the function for `MessageOptions.holding`, which creates the voting logic of each correct agent. */
export const holdingOf =
  (rules: AgentRules) =>
  (config: AgentConfig, first: Proposal | undefined): Acceptance => {
    const { number: self, agents, start, committee, keys, checks } = config;
    const votesMin = rules.votesMin(committee?.size ?? agents);
    const candidates = new Map<Id, Candidate>();
    let memory: Memory = Object.freeze({ states: Object.freeze([]), votes: Object.freeze([]) });
    let accepted = start;
    let told: Told | undefined;

    const isVoter = (agent: number): boolean => committee?.has(agent) ?? agent < agents;

    const keep = (vote: SignedVote): Vote => {
      const { votes, voters } = candidates.get(vote.id)!;
      votes.set(vote.voter, vote);
      addVoter(voters, vote.voter);
      return Object.freeze({ voter: vote.voter, state: vote.id });
    };

    const remember = (fresh: readonly Vote[], more: Partial<Memory> = {}): void => {
      const votes = fresh.length > 0 ? Object.freeze([...memory.votes, ...fresh]) : memory.votes;
      memory = Object.freeze({ ...memory, ...more, votes });
    };

    /** Votes, if the learner's agent wants to. */
    const sign = (): void => {
      const id = isVoter(self) ? rules.vouch(memory) : undefined;
      const candidate = id === undefined ? undefined : candidates.get(id);
      if (id === undefined || !candidate || candidate.votes.has(self)) return;
      const vote = Object.freeze(signVote(keys, self, candidate.proposal.state));
      remember([keep(vote)], { vouched: id });
    };

    const decide = (): void => {
      if (accepted !== start) return;
      const id = rules.accepts(memory, votesMin);
      if (id !== undefined) accepted = { ...start, version: start.version + 1, id };
    };

    const learn = (proposal: Proposal): void => {
      const { id } = proposal.state;
      candidates.set(id, { proposal, votes: new Map(), voters: noVoters(agents) });
      remember([], { states: Object.freeze([...memory.states, id]) });
      sign();
    };

    if (first !== undefined) {
      learn(first);
      decide();
    }

    const isAgreed = (ours: Standing, other: { readonly id: Id }): boolean =>
      ours !== start && ours.id === other.id;

    return {
      freeze() {
        const voters = new Map(memory.states.map((id) => [id, noVoters(agents)]));
        for (const { voter, state } of rules.tells(memory, self)) {
          // An agent can relay only the votes that it has.
          if (candidates.get(state)?.votes.has(voter)) addVoter(voters.get(state)!, voter);
        }
        const { version, id } = accepted;
        const shown = [...voters].map(([state, bits]) => ({ id: state, voters: bits }));
        told = { accepted, digest: { version, id, candidates: shown } };
      },
      digest: () => told!.digest,
      lackedBy(other) {
        if (isAgreed(told!.accepted, other)) return undefined;
        const known = told!.digest.candidates;
        const proposals = known
          .filter(({ id }) => !isKnownIn(other, id))
          .map(({ id }) => candidates.get(id)!.proposal);
        const votes = known.flatMap(({ id, voters }) => {
          const theirs = other.candidates.find((each) => each.id === id)?.voters ?? NO_VOTERS;
          const ours = candidates.get(id)!.votes;
          return votersLacking(voters, theirs).map((voter) => ours.get(voter)!);
        });
        return proposals.length + votes.length > 0 ? { proposals, votes } : undefined;
      },
      wants(other) {
        if (isAgreed(accepted, other)) return false;
        return other.candidates.some(({ id, voters }) => {
          const ours = candidates.get(id);
          return ours ? hasMore(voters, ours.voters) : candidates.size < STATES_MAX;
        });
      },
      take(_, { proposals, votes }: Payload): MergeResult {
        const before = memory;
        for (const proposal of proposals.slice(0, STATES_MAX)) {
          if (candidates.has(proposal.state.id)) continue;
          if (judgeSuccessor(start, proposal.state) !== 'fits') return 'false';
          if (candidates.size >= STATES_MAX) continue;
          if (!checks.proposal(proposal)) return 'false';
          learn(proposal);
        }
        const fresh: Vote[] = [];
        let isFalse = false;
        for (const vote of votes.slice(0, STATES_MAX * agents)) {
          const candidate = candidates.get(vote.id);
          if (!candidate || candidate.votes.has(vote.voter)) continue;
          isFalse = !isVoter(vote.voter) || !checks.vote(vote);
          if (isFalse) break;
          fresh.push(keep(vote));
        }
        remember(fresh);
        sign();
        decide();
        if (isFalse) return 'false';
        return memory.states === before.states && memory.votes === before.votes
          ? 'nothing_new'
          : 'news';
      },
      held: () => accepted,
      evidence: () => [],
      certificate: () => undefined,
    };
  };
