/**
 * An agent of a swarm. It receives states and votes from agents that
 * it does not trust, and in another order than all others. The same
 * functions serve all agents, so all that one agent knows is in its
 * `memory`, which may be empty. The comments say what must hold, not
 * how to get there.
 */
import { todo } from '#checkpoint';
import type {
  AgentNumber,
  Memory,
  StateId,
  Vote,
} from '#given/lab-12-swarm-consensus';

/**
 * 12.2 The state for which this agent votes, or `undefined`. It is
 * called after each message.
 *
 * An honest agent votes for one of the states that it has received,
 * and never for another, whatever it receives later. It does not wait
 * for anybody.
 */
export const vouch = (memory: Memory): StateId | undefined => {
  return todo('12.2');
};

/**
 * The state on which this agent decides, or `undefined`.
 *
 * 12.3 The agent decides as soon as one state has `votesMin` votes, and
 * not before.
 *
 * 12.6 Up to f members equivocate, so at most one state ever has
 * `votesMin` votes. No later vote changes the decision. If one honest
 * agent decides with some votes, every agent that has these votes
 * decides too.
 */
export const accepts = (
  memory: Memory,
  votesMin: number,
): StateId | undefined => {
  return todo('12.3');
};

/**
 * 12.5 The votes from its memory that agent `self` relays to all that
 * it meets in the next round.
 *
 * The signature of a vote proves who voted, and not who relays it.
 * If the writer is correct and f agents have crashed, all others must
 * decide within 25 rounds.
 *
 * 12.6 Byzantine members can send their votes to this agent only. Once
 * it has decided, it relays a whole certificate in every round, also if
 * it has no vote itself. `tells` does not get `votesMin`, and may relay
 * more than is needed.
 */
export const tells = (
  memory: Memory,
  self: AgentNumber,
): readonly Vote[] => {
  return todo('12.5');
};
