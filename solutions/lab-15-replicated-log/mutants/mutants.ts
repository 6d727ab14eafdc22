/** Wrong programs for lab 15: what students of Raft are known to write. */
import type { Mutant, MutantPair } from '#labs/harness/matrix/mutant.ts';
import { answerMutants } from './answers.ts';
import { clientMutants } from './clients.ts';
import { commitmentMutants } from './commitment.ts';
import { electionMutants } from './election.ts';
import { replicationMutants } from './replication.ts';

export const covers: readonly string[] = ['labs/lab-15-replicated-log'];

export const mutants: readonly Mutant[] = [
  ...electionMutants,
  ...replicationMutants,
  ...commitmentMutants,
  ...clientMutants,
  ...answerMutants,
];

export const pairs: readonly MutantPair[] = [
  // A vote in memory breaks its law in nearly every run.
  { names: ['believes-old-reply', 'vote-in-memory'] },
  { names: ['doubled-reply-confirms-read', 'vote-in-memory'] },
  // 15.2 reports only one of these, and later checks meet both.
  { names: ['follower-clears-vote', 'counts-replies'] },
];
