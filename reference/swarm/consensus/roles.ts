/**
 * Assigns the agents of a consensus run their roles: correct, or Byzantine with one of the attacks ("lies") below.
 * Byzantine agents run the code of the algorithm too, so the same attacks work for all algorithms.
 *
 *   silent       does not run
 *   forge        proposes a request that it signed itself
 *   bad-hash     proposes another value under a real signature of the client
 *   flood        forges, and sends many copies of its messages
 *   equivocate   runs twice with one key and two requests; each copy exchanges messages with a part of the agents
 *   tamper       changes, splices, replays and re-signs the messages that it has seen
 *
 * `equivocate` is the method of Bano and others, "Twins: BFT Systems Made Robust", 2020.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import type { AlgorithmLie, Faults } from './faults.ts';
import type { ClientRequest, Signatures } from './signing.ts';

/** One running copy of an agent. */
export interface Role {
  readonly agent: AgentNumber;
  /** The attack of a Byzantine agent; undefined for a correct agent. */
  readonly lie: AlgorithmLie | undefined;
  /** A copy of an equivocating liar reaches only the roles with the same side. */
  readonly side: 0 | 1;
  readonly request: ClientRequest;
}

export interface Roles {
  /** The roles of each agent, indexed by its number. An agent has none, one or two. */
  readonly byAgent: readonly (readonly Role[])[];
  /** The values that the client signed. */
  readonly requested: ReadonlySet<string>;
}

/** Whether a message from one role reaches the other. */
export const reaches = (from: Role, to: Role): boolean =>
  from.side === to.side || (from.lie !== 'equivocate' && to.lie !== 'equivocate');

export const castRoles = (agents: number, faults: Faults, signatures: Signatures): Roles => {
  const lies = new Map(faults.liars.map(({ agent, lie }) => [agent, lie]));
  const everybody = [...Array(agents).keys()];
  const correct = everybody.filter((agent) => !lies.has(agent));
  const second = new Set(faults.shownSecond ?? correct.filter((_, index) => index % 2 === 1));
  const requested = new Set<string>();

  const genuine = (value: string): ClientRequest => {
    requested.add(value);
    return signatures.request(value);
  };

  const rolesOf = (agent: AgentNumber): readonly Role[] => {
    const lie = lies.get(agent);
    const side = second.has(agent) ? 1 : 0;
    const role: Role = { agent, lie, side, request: genuine(`plan ${agent}`) };
    switch (lie) {
      case undefined:
      case 'tamper':
        return [role];
      case 'silent':
        return [];
      case 'forge':
      case 'flood':
        return [{ ...role, request: signatures.request('forged plan', agent) }];
      case 'bad-hash':
        return [{ ...role, request: { ...role.request, value: 'changed plan' } }];
      case 'equivocate':
        return [role, { ...role, side: 1, request: genuine(`plan ${agent}b`) }];
    }
  };

  return { byAgent: everybody.map(rolesOf), requested };
};
