/** The checkpoint of lab 10, snapshot: bytes that show damage, and saves that survive a power cut. */
import { withHints, type Checkpoint } from '#checkpoint';
import { restartCheck } from './checks/restarts.ts';
import { byteChecks } from './checks/bytes.ts';
import { explainCheck } from './checks/explain.ts';
import { refusalCheck } from './checks/refusals.ts';
import { saveChecks } from './checks/saves.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints } from './hints.ts';
import * as bytes from './reference/bytes.ts';
import * as store from './reference/store.ts';

export const checkpoint: Checkpoint = {
  checks: withHints(hints, [
    ...byteChecks,
    ...saveChecks,
    refusalCheck,
    restartCheck,
    traceCheck,
    explainCheck,
  ]),
  notCovered:
    'states of an older program, which have to be translated, a file that somebody has changed on purpose, and a disk that is lost as a whole',
  reference: { bytes: { ...bytes }, store: { ...store } },
  versus,
};
