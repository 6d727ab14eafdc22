/**
 * Verifies the signatures of the swarm's proposals and votes, each only once in a run.
 *
 * Whether a signature is valid is a pure function of its bytes, and the agents pass each other the very same frozen
 * object. So the result is cached for that object. Two numbers are counted: the verifications that agents asked for,
 * which is what a thousand agents on a thousand machines would pay, and those that were really made.
 */
import type { Proposal, SwarmKeys, Vote } from '#contracts/swarm.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import { isAuthentic } from '#reference/layers/swarm/state.ts';
import { noSwarmTelemetry } from '../telemetry/signals.ts';
import { isVoteAuthentic } from '../vote.ts';

export interface CheckCosts {
  /** Verifications that the agents asked for: each of them would have made its own. */
  readonly asked: number;
  /** Verifications that were made; the others were answered from memory. */
  readonly made: number;
}

export interface Checks {
  /** Whether the value matches the state's hash, the id matches the state's fields, and the writer signed it. */
  proposal(proposal: Proposal): boolean;
  vote(vote: Vote): boolean;
  costs(): CheckCosts;
}

/** Creates the checks of one run. A cached result is freed together with its object. */
export const createChecks = (keys: SwarmKeys, telemetry = noSwarmTelemetry): Checks => {
  const answers = new WeakMap<object, boolean>();
  let [asked, made] = [0, 0];

  const once = (subject: object, ask: () => boolean): boolean => {
    asked++;
    const known = answers.get(subject);
    if (known !== undefined) return known;
    made++;
    const verified = telemetry.span('swarm.signature.verify');
    const answer = ask();
    verified();
    answers.set(subject, answer);
    return answer;
  };

  return {
    proposal: (proposal) =>
      once(proposal, () => isValueOf(proposal) && isAuthentic(keys, proposal.state)),
    vote: (vote) => once(vote, () => isVoteAuthentic(keys, vote)),
    costs: () => ({ asked, made }),
  };
};

/** Whether the value matches the hash in the state. This checks only integrity, not the signature. */
export const isValueOf = ({ state, value }: Proposal): boolean =>
  toHex(blake3(value)) === state.valueHash;
