/** Wrong programs for lab 15: what students of Raft are known to write. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { answerMutants } from './answers.ts';
import { clientMutants } from './clients.ts';
import { commitmentMutants } from './commitment.ts';
import { electionMutants } from './election.ts';
import { replicationMutants } from './replication.ts';

export const mutants: readonly Mutant[] = [
  ...electionMutants,
  ...replicationMutants,
  ...commitmentMutants,
  ...clientMutants,
  ...answerMutants,
];
