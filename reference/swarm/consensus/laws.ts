/**
 * Checks the properties ("laws") of consensus in a run of the swarm. The checks see only the decisions of the correct
 * agents, so they are the same for all algorithms.
 */
import type { AgentNumber } from '#contracts/swarm.ts';

export const LAWS = {
  agreement: 'All decisions of correct agents are the same.',
  validity: 'A decided value is a request of the client.',
  progress: 'When the network is calm, every correct agent decides.',
} as const;
export type Law = keyof typeof LAWS;

export interface Violation {
  readonly law: Law;
  readonly detail: string;
}

export interface Judge {
  /** Notes a decision of a correct agent. Returns true if it is the agent's first decision. */
  note(agent: AgentNumber, value: string): boolean;
  /** The number of correct agents that have decided. */
  decided(): number;
  /** For each value, the number of agents whose first decision it was. */
  decisions(): { readonly [value: string]: number };
  /** The first violation of agreement or validity. */
  unsafe(): Violation | undefined;
  /** The violation of a run that ends now. */
  verdict(rounds: number): Violation | undefined;
}

export const createJudge = (correct: number, requested: ReadonlySet<string>): Judge => {
  const values = new Map<AgentNumber, string>();
  let first: { readonly agent: AgentNumber; readonly value: string } | undefined;
  let violation: Violation | undefined;

  const check = (agent: AgentNumber, value: string): Violation | undefined => {
    first ??= { agent, value };
    if (!requested.has(value)) {
      const detail = `agent ${agent} decided ${JSON.stringify(value)}, which the client never requested`;
      return { law: 'validity', detail };
    }
    if (value === first.value) return undefined;
    const detail = `agent ${first.agent} decided ${JSON.stringify(first.value)}, and agent ${agent} decided ${JSON.stringify(value)}`;
    return { law: 'agreement', detail };
  };

  return {
    note(agent, value) {
      violation ??= check(agent, value);
      if (values.has(agent)) return false;
      values.set(agent, value);
      return true;
    },
    decided: () => values.size,
    decisions() {
      const counts = new Map<string, number>();
      for (const value of values.values()) counts.set(value, (counts.get(value) ?? 0) + 1);
      return Object.fromEntries(counts);
    },
    unsafe: () => violation,
    verdict(rounds) {
      if (violation || values.size === correct) return violation;
      const detail = `${values.size} of ${correct} correct agents decided in ${rounds} rounds`;
      return { law: 'progress', detail };
    },
  };
};
