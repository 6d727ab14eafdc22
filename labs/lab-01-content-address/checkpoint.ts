/**
 * Lists the checks of lab 01 (content addressing): the canonical form of a value, the hash of a record, the inputs that
 * must be refused, and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { canonicalChecks } from './checks/canonical.ts';
import { explainCheck } from './checks/explain.ts';
import { nameCheck } from './checks/names.ts';
import { readingCheck } from './checks/reading.ts';
import { refusalCheck } from './checks/refusals.ts';
import { traceCheck } from './checks/trace.ts';
import { comparisonOfTexts } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as reference from './reference.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 2_000_000 },
  checks: withHints(hints, [
    ...canonicalChecks,
    refusalCheck,
    nameCheck,
    readingCheck,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'numbers from 1e21 on, instances of your own classes, sparse arrays, cycles, and limits of size and depth (the node checks those before it calls you)',
  reference: { content: { ...reference } },
  versus: comparisonOfTexts,
};
