/**
 * Lists the checks of lab 11 (discovery). They test a table of peer addresses that expire, and the answers to two
 * questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import * as table from '#reference/layers/discovery/table.ts';
import { crowdChecks } from './checks/crowd.ts';
import { currentCheck } from './checks/current.ts';
import { explainCheck } from './checks/explain.ts';
import { placesCheck } from './checks/places.ts';
import { recordedCheck } from './checks/recorded.ts';
import { sightingChecks } from './checks/sightings.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    currentCheck,
    ...sightingChecks,
    ...crowdChecks,
    placesCheck,
    recordedCheck,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'an address that leads to another key, which the handshake finds; invented peers that fill the table before a true peer comes; and more attackers than slots',
  reference: { table: { ...table } },
  versus,
};
