/**
 * A correct agent of the swarm simulator: it exchanges digests first, and payloads only where the digests differ. Its
 * `Acceptance` decides what it stores and when it accepts a state.
 *
 * The work that others can cause in one round is bounded. Each sender may open one contact, and all together
 * `inboxMax`. The agent takes one push from each agent that it asked and none from others, and it serves one pull for
 * each contact that it opened. Those contacts do not count against the inbox, so Byzantine agents that fill it cannot
 * keep the agent from asking (Bortnikov et al., "Brahms", 2009, limit pushes for this reason).
 */
import type { AgentNumber, SwarmAgent, SwarmDigest, SwarmMessage } from '#contracts/swarm.ts';
import type { Payload, Acceptance, MergeResult } from './acceptance.ts';

/** Why a message was ignored. */
export const DROPS = ['shunned', 'inbox_full', 'repeated', 'unasked'] as const;
export type Drop = (typeof DROPS)[number];

export interface CorrectAgent extends SwarmAgent {
  readonly acceptance: Acceptance;
  /** The agents that have sent what no correct agent would. Their messages are ignored. */
  shunned(): ReadonlySet<AgentNumber>;
}

export interface AgentOptions {
  readonly acceptance: Acceptance;
  /** Contacts that others may open in one round. */
  readonly inboxMax: number;
  /** Whether an answer is also accepted in a later round than its request. This is needed if messages take time. */
  readonly isPatient?: boolean;
  readonly dropped?: (why: Drop) => void;
  readonly shuns?: (whom: AgentNumber) => void;
  /** Starts a span of telemetry before a payload is merged, and returns the function that ends it. */
  readonly merging?: (from: AgentNumber) => (result: MergeResult) => void;
}

export const createAgent = (options: AgentOptions): CorrectAgent => {
  const { acceptance, inboxMax, isPatient, dropped, shuns, merging } = options;
  const shunned = new Set<AgentNumber>();
  /** The agents that have opened a contact in this round, that owe a push, and that may pull. */
  const openers = new Set<AgentNumber>();
  const pushers = new Set<AgentNumber>();
  const pullers = new Set<AgentNumber>();

  const drop = (why: Drop): readonly SwarmMessage[] => {
    dropped?.(why);
    return [];
  };

  const shun = (whom: AgentNumber): void => {
    if (shunned.has(whom)) return;
    shunned.add(whom);
    shuns?.(whom);
  };

  const push = (from: AgentNumber, digest: SwarmDigest): readonly SwarmMessage[] => {
    const payload = acceptance.lackedBy(digest, from);
    return payload === undefined ? [] : [{ type: 'push', ...payload }];
  };

  const take = (from: AgentNumber, payload: Payload): void => {
    const done = merging?.(from);
    const result = acceptance.take(from, payload);
    if (result === 'false') shun(from);
    done?.(result);
  };

  const answer = (from: AgentNumber, digest: SwarmDigest): readonly SwarmMessage[] => {
    const answers = [...push(from, digest)];
    if (acceptance.wants(digest, from)) {
      pushers.add(from);
      answers.push({ type: 'pull', digest: acceptance.digest() });
    }
    if (answers.length > 0) return answers;
    return [{ type: 'ack', version: acceptance.digest().version }];
  };

  return {
    acceptance,
    begin() {
      acceptance.freeze();
      for (const { by } of acceptance.evidence()) shun(by);
      openers.clear();
      if (isPatient) return;
      pushers.clear();
      pullers.clear();
    },
    open(to) {
      if (shunned.has(to)) return undefined;
      pushers.add(to);
      pullers.add(to);
      return { type: 'push_pull', digest: acceptance.digest() };
    },
    hear(from, message) {
      if (shunned.has(from)) return drop('shunned');
      switch (message.type) {
        case 'push_pull':
          if (openers.has(from)) return drop('repeated');
          if (openers.size >= inboxMax) return drop('inbox_full');
          openers.add(from);
          return answer(from, message.digest);
        case 'pull':
          return pullers.delete(from) ? push(from, message.digest) : drop('unasked');
        case 'push':
          if (!pushers.delete(from)) return drop('unasked');
          take(from, message);
          return [];
        case 'ack':
          return [];
      }
    },
    held: acceptance.held,
    shunned: () => shunned,
  };
};
