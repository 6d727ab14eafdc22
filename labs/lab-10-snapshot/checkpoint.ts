/**
 * The checkpoint (all checks) of lab 10, snapshots. It covers a file format in which damage is detected, and saves that
 * survive a power cut.
 */
import { withHints, type Check, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { restartCheck } from './checks/restarts.ts';
import { roundCheck } from './checks/bytes.ts';
import { withCauses } from './checks/causes.ts';
import { damageCheck } from './checks/damage.ts';
import { explainCheck } from './checks/explain.ts';
import { LATE_REFUSALS, LONG_LIVES, mixedFaults } from './checks/histories.ts';
import { observeLife, withHistories } from './checks/model.ts';
import { withRecording } from './checks/recording.ts';
import { refusalCheck } from './checks/refusals.ts';
import { betweenCheck, durableCheck } from './checks/saves.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as bytes from './reference/bytes.ts';
import * as store from './reference/store.ts';

const onLoads: Check = withHistories(durableCheck, () => LONG_LIVES, observeLife);
const onRefusals: Check = withHistories(refusalCheck, () => LATE_REFUSALS);
const onRestarts: Check = withHistories(restartCheck, mixedFaults);

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    roundCheck,
    damageCheck,
    ...[onLoads, betweenCheck, onRefusals, onRestarts].map(withCauses).map(withRecording),
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'states of an older program, which have to be translated, a file that somebody has changed on purpose, and a disk that is lost as a whole',
  reference: { bytes: { ...bytes }, store: { ...store } },
  versus,
};
