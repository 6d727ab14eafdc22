/**
 * The swarm's three acceptance rules without signed votes: an agent accepts what it receives, or counts the agents that
 * hold a version. Each rule adds one check to the one before. None of them tolerates a Byzantine agent: they are here
 * to show how they fail.
 */
import type {
  AcceptanceRule,
  AgentNumber,
  Equivocation,
  Proposal,
  Standing,
} from '#contracts/swarm.ts';
import { isValueOf } from '../engines/checks.ts';
import type { Acceptance, AgentConfig } from './acceptance.ts';
import { isWellFormed, judgeSuccessor, stateId } from '#reference/layers/swarm/state.ts';

type PlainRule = Extract<AcceptanceRule, 'highest-version' | 'signed-writer' | 'version-votes'>;

/** Creates the memory of one agent. `first` is a state that the agent has before the first round. */
export const createPlainAcceptance = (
  rule: PlainRule,
  { start, quorum, checks, agents }: AgentConfig,
  first: Proposal | undefined,
): Acceptance => {
  let held: Proposal | undefined = first;
  let frozen: Proposal | undefined;
  /** The state that each agent claims to hold. An agent counts once. */
  const claims = new Map<AgentNumber, Proposal>();
  const evidence: Equivocation[] = [];

  const standingOf = (proposal: Proposal | undefined): Standing =>
    proposal === undefined ? start : { ...proposal.state, writer: start.writer };

  /** Whether a received state replaces the one that is held. */
  const isBetter = ({ state }: Proposal): boolean => {
    const { version, id } = standingOf(held);
    if (rule === 'highest-version') return state.version > version;
    // Within one version the greater id wins, so all agents end with the same state. But no state is ever final.
    return state.version > version || (state.version === version && state.id > id);
  };

  const isGenuine = (proposal: Proposal): boolean => {
    const { state } = proposal;
    if (rule === 'highest-version') {
      return isWellFormed(state) && isValueOf(proposal) && state.id === stateId(state);
    }
    return judgeSuccessor(start, state) === 'fits' && checks.proposal(proposal);
  };

  const noteEquivocation = ({ state }: Proposal): void => {
    if (held === undefined || held.state.id === state.id || evidence.length > 0) return;
    if (held.state.version !== state.version || rule === 'highest-version') return;
    evidence.push({ by: state.writer, states: [held.state, state] });
  };

  /** Under `version-votes`, it is enough that a quorum holds some state of that version, whichever it is. */
  const adoptByVersion = (): void => {
    if (held !== undefined) return;
    const claimed = [...claims.values()];
    if (claimed.length >= quorum.votesMin) held = claimed[0];
  };

  return {
    freeze: () => {
      frozen = held;
    },
    digest: () => {
      const { version, id } = standingOf(frozen);
      return { version, id, candidates: [] };
    },
    lackedBy(other) {
      if (frozen === undefined) return undefined;
      const { version, id } = frozen.state;
      const isNews = version > other.version || (version === other.version && id !== other.id);
      return isNews || rule === 'version-votes' ? { proposals: [frozen], votes: [] } : undefined;
    },
    wants(other, from) {
      if (rule === 'version-votes') return other.version > 0 && !claims.has(from);
      const { version, id } = standingOf(held);
      if (rule === 'highest-version') return other.version > version;
      // The agent does not even ask for a state that skips a version.
      if (other.version > start.version + 1) return false;
      return other.version > version || (other.version === version && other.id > id);
    },
    take(from, { proposals }) {
      let merged: 'news' | 'nothing_new' = 'nothing_new';
      for (const proposal of proposals.slice(0, 1)) {
        if (!isGenuine(proposal)) return 'false';
        noteEquivocation(proposal);
        if (rule === 'version-votes') {
          if (!claims.has(from) && from < agents) claims.set(from, proposal);
          adoptByVersion();
        } else if (isBetter(proposal)) {
          held = proposal;
          merged = 'news';
        }
      }
      return merged;
    },
    held: () => standingOf(held),
    evidence: () => evidence,
    certificate: () => undefined,
  };
};
