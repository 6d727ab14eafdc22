/**
 * Lists the checks of lab 05 (mini-ledger): balances as a sum of entries, verdicts by causal history, and two
 * questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { balanceCheck, theftCheck } from './checks/lines.ts';
import { pastChecks } from './checks/past.ts';
import { questionChecks } from './checks/questions.ts';
import { sameCheck } from './checks/same.ts';
import { CHANGED_ARGUMENT, ODD_ACCOUNT, REAL_SAMPLES, withSamples } from './checks/samples.ts';
import { sumCheck } from './checks/sums.ts';
import { verdictCheck } from './checks/verdicts.ts';
import { versus } from './checks/versus.ts';
import { waitingCheck } from './checks/waiting.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as ledger from './reference/ledger.ts';
import * as past from './reference/past.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    withSamples(sumCheck, ODD_ACCOUNT),
    balanceCheck,
    theftCheck,
    ...pastChecks,
    verdictCheck,
    waitingCheck,
    withSamples(sameCheck, CHANGED_ARGUMENT, REAL_SAMPLES),
    ...questionChecks,
  ]),
  hintsByDiagnosis,
  notCovered:
    'whether an entry is signed by its author (lab 06), equivocation (lab 09), and histories of more than 400 entries',
  reference: { ledger: { ...ledger }, past: { ...past } },
  versus,
};
