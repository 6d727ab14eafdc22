/**
 * Selects one of the six rules by which an agent of the swarm accepts a state. Here they are, the weakest first, each
 * with the attack that breaks it or with its cost.
 *
 *   highest-version   one forger breaks it: a hash proves integrity, never authority
 *   signed-writer     a writer that equivocates breaks it: an agent replaces the state that it had accepted
 *   version-votes     never gets started, and if it is given a start it mixes votes for two values
 *   direct-votes      is safe; each vote comes from its voter: 7, 79, 745 rounds at 10, 100, 1 000 agents
 *   relayed-votes     is safe; 4, 7, 8 rounds, and 64 bytes for each voter in every agent's memory
 *   committee         is safe while few enough are Byzantine; only a sample votes, so it suits swarms of any size
 */
import type { AcceptanceRule, Proposal } from '#contracts/swarm.ts';
import type { Acceptance, AgentConfig } from './acceptance.ts';
import { createPlainAcceptance } from './plain-acceptance.ts';
import { createVotingAcceptance } from './voting-acceptance.ts';

/** Creates the memory of one agent under a rule. `first` is a state that the agent has before the first round. */
export const createAcceptance = (
  rule: AcceptanceRule,
  config: AgentConfig,
  first: Proposal | undefined,
): Acceptance => {
  switch (rule) {
    case 'highest-version':
    case 'signed-writer':
    case 'version-votes':
      return createPlainAcceptance(rule, config, first);
    case 'direct-votes':
      return createVotingAcceptance(false, config, first);
    case 'relayed-votes':
    case 'committee':
      return createVotingAcceptance(true, config, first);
  }
};

/** Whether an agent that has accepted never changes its mind. */
export const isFinal = (rule: AcceptanceRule): boolean =>
  rule === 'direct-votes' || rule === 'relayed-votes' || rule === 'committee';
