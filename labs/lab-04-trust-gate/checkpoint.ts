/**
 * Lists the checks of lab 04 (trust gate): trust classes, access to topics, a rate limit for each key and for all keys
 * together, and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { classCheck } from './checks/classes.ts';
import { crowdCheck } from './checks/crowd.ts';
import { questionChecks } from './checks/questions.ts';
import { rateChecks } from './checks/rates.ts';
import { ruleChecks } from './checks/rules.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as trust from './reference.ts';

export const checkpoint: Checkpoint = {
  budget: { iterations: 200_000, steps: 500_000_000 },
  checks: withHints(hints, [
    ...ruleChecks,
    ...rateChecks,
    classCheck,
    crowdCheck,
    ...questionChecks,
  ]),
  hintsByDiagnosis,
  notCovered: 'how trust is signed and spread, and what a peer does to lose it',
  reference: { trust },
  versus,
};
