/** Lists the checks of lab 13 (hierarchical swarm). They test groups, super-peers, levels, and the cost of a design. */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { ambassadorCheck } from './checks/ambassadors.ts';
import { farCheck } from './checks/far.ts';
import { groupCheck } from './checks/groups.ts';
import { levelCheck } from './checks/levels.ts';
import { newsCheck } from './checks/news.ts';
import { silentCheck } from './checks/silent.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { workCheck } from './checks/work.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as overlay from './reference/overlay.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, steps: 500_000_000 },
  checks: withHints(hints, [
    groupCheck,
    ambassadorCheck,
    levelCheck,
    newsCheck,
    silentCheck,
    farCheck,
    workCheck,
    traceCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'who may write an update and who votes for it (lab 12), and agents that join or leave during a run',
  reference: { overlay: { ...overlay } },
  versus,
};
