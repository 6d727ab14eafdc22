/**
 * Lists the checks of lab 06 (signed record): DIDs that encode public keys, signed records, the signed Hello of the
 * handshake, and two questions.
 */
import { withHints, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { weakKeyCheck } from './checks/weak-keys.ts';
import { didChecks } from './checks/dids.ts';
import { explainCheck } from './checks/explain.ts';
import { helloCheck } from './checks/hello.ts';
import { recordChecks } from './checks/records.ts';
import { signatureCheck } from './checks/signatures.ts';
import { traceCheck } from './checks/trace.ts';
import { versus } from './checks/versus.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import * as did from './reference/did.ts';
import * as hello from './reference/hello.ts';
import * as record from './reference/record.ts';

export const checkpoint: Checkpoint = {
  budget: { ...BUDGET, iterations: 200_000 },
  checks: withHints(hints, [
    ...didChecks,
    signatureCheck,
    weakKeyCheck,
    ...recordChecks,
    helloCheck,
    traceCheck,
    explainCheck,
  ]),
  hintsByDiagnosis,
  notCovered:
    'what a record may say (lab 05), who may write where (lab 04), equivocation (lab 09), and how a key is kept secret',
  reference: { did: { ...did }, record: { ...record }, hello: { ...hello } },
  versus,
};
