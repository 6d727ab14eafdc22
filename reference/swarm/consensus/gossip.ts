/**
 * Adapts gossip to the interface of the consensus algorithms. It runs the swarm's own agent, with the rule
 * `relayed-votes`.
 *
 * Agent 0 is the writer, and signs a state whose value is its request. Nobody replaces the writer. An agent opens its
 * contacts in every second round, because a message and its answer take two rounds.
 */
import type { AgentNumber, Proposal, StateId, SwarmMessage } from '#contracts/swarm.ts';
import { propose } from '../agents/adversaries.ts';
import { createAgent } from '../agents/agent.ts';
import type { Acceptance } from '../agents/acceptance.ts';
import { createAcceptance } from '../agents/rules.ts';
import { SIGNATURE_BYTES } from '../certificate.ts';
import { messageBytes } from '../engines/messages.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import { genesis, isWellFormed, signState } from '#reference/layers/swarm/state.ts';
import { isVoteWellFormed, signVote } from '../vote.ts';
import type { Algorithm, Replica, ReplicaContext } from './algorithm.ts';
import type { ClientRequest } from './signing.ts';

interface Disk {
  /** The states and votes that the agent knows. */
  readonly acceptance: Acceptance;
  readonly requests: ReadonlyMap<StateId, ClientRequest>;
}

export interface GossipRules {
  /** The peers that an agent contacts in this round. Rounds count from the agent's start. */
  contacts(context: ReplicaContext, round: number): readonly AgentNumber[];
}

export const GOSSIP_RULES: GossipRules = {
  contacts: ({ self, agents, fanOut, random }, round) =>
    Array.from(
      { length: round % 2 === 1 ? fanOut : 0 },
      () => (self + 1 + random(agents - 1)) % agents,
    ),
};

const START = genesis(0);

const valueOf = ({ value, signature }: ClientRequest): Uint8Array =>
  Buffer.concat([signature, Buffer.from(value)]);

const requestIn = ({ value }: Proposal): ClientRequest => ({
  value: Buffer.from(value.subarray(SIGNATURE_BYTES)).toString(),
  signature: value.subarray(0, SIGNATURE_BYTES),
});

const createDisk = (context: ReplicaContext): Disk => {
  const { self, agents, votesMin, keys, checks } = context;
  const requests = new Map<StateId, ClientRequest>();
  const first = self === START.writer ? propose(keys, START, valueOf(context.request)) : undefined;
  if (first) requests.set(first.state.id, context.request);

  const isValid = (proposal: Proposal): boolean => {
    const request = requestIn(proposal);
    if (!checks.proposal(proposal) || !context.isGenuine(request)) return false;
    requests.set(proposal.state.id, request);
    return true;
  };

  const acceptance = createAcceptance(
    'relayed-votes',
    {
      number: self,
      agents,
      start: START,
      committee: undefined,
      quorum: { ...quorumOf(agents), votesMin },
      keys,
      checks: { ...checks, proposal: isValid },
    },
    first,
  );
  return { acceptance, requests };
};

const start = (
  rules: GossipRules,
  context: ReplicaContext<SwarmMessage>,
  disk: Disk = createDisk(context),
): Replica<SwarmMessage, Disk> => {
  const agent = createAgent({
    acceptance: disk.acceptance,
    inboxMax: context.agents,
    isPatient: true,
  });
  let round = 0;
  return {
    disk,
    tick() {
      agent.begin(++round);
      for (const peer of rules.contacts(context, round)) {
        const opening = agent.open(peer);
        if (opening) context.send(peer, opening);
      }
    },
    hear(from, message) {
      for (const answer of agent.hear(from, message)) context.send(from, answer);
      const request = disk.requests.get(agent.held().id);
      if (request) context.decide(request);
    },
  };
};

const resign = ({ self, keys }: ReplicaContext, message: SwarmMessage): SwarmMessage => {
  if (message.type !== 'push') return message;
  const proposals = message.proposals.map((proposal) => {
    const { state, value } = proposal;
    if (state.writer !== self || !isWellFormed(state)) return proposal;
    return { state: signState(keys, { ...state, valueHash: toHex(blake3(value)) }), value };
  });
  const votes = message.votes.map((vote) =>
    vote.voter === self && isVoteWellFormed(vote) ? signVote(keys, self, vote) : vote,
  );
  return { ...message, proposals, votes };
};

export const createGossip = (rules: GossipRules = GOSSIP_RULES): Algorithm<SwarmMessage, Disk> => ({
  start: (context, saved) => start(rules, context, saved),
  bytesOf: messageBytes,
  resign,
});
