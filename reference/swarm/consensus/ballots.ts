/** Collects the signatures of statements until each statement has a quorum. PBFT and HotStuff use it. */
import type { AgentNumber } from '#contracts/swarm.ts';
import type { ReplicaContext } from './algorithm.ts';
import type { Signature } from './signing.ts';

export interface Ballots {
  /**
   * Adds a signature, if it is valid and new. Returns true if this signature completes the quorum. Later signatures are
   * not checked.
   */
  add(statement: string, signature: Signature): boolean;
  /** Adds a signature that the caller has checked. */
  addChecked(statement: string, signature: Signature): void;
  /** The signatures of a quorum, if the statement has one. */
  quorum(statement: string): readonly Signature[] | undefined;
}

export const createBallots = ({
  votesMin,
  verify,
}: Pick<ReplicaContext, 'votesMin' | 'verify'>): Ballots => {
  const statements = new Map<string, Map<AgentNumber, Signature>>();

  const add = (statement: string, signature: Signature, isChecked: boolean): boolean => {
    const votes = statements.get(statement) ?? new Map<AgentNumber, Signature>();
    if (votes.size >= votesMin || votes.has(signature.signer)) return false;
    if (!isChecked && !verify(statement, signature)) return false;
    statements.set(statement, votes.set(signature.signer, signature));
    return votes.size === votesMin;
  };

  return {
    add: (statement, signature) => add(statement, signature, false),
    addChecked: (statement, signature) => void add(statement, signature, true),
    quorum(statement) {
      const votes = statements.get(statement);
      return votes?.size === votesMin ? [...votes.values()] : undefined;
    },
  };
};
