/** The labs that have questions for paper, by the names of their folders. */
import { forks } from './forks.ts';
import { gossip } from './gossip.ts';
import { ledger } from './ledger.ts';
import { pull } from './pull.ts';
import { quorums } from './quorums.ts';
import { raft } from './raft.ts';
import type { LabTemplates } from './template.ts';

export const TEMPLATES: ReadonlyMap<string, LabTemplates> = new Map([
  ['lab-05-mini-ledger', ledger],
  ['lab-07-gossip-sync', gossip],
  ['lab-08-pull-protocol', pull],
  ['lab-09-merge-quarantine', forks],
  ['lab-12-swarm-consensus', quorums],
  ['lab-15-replicated-log', raft],
]);
