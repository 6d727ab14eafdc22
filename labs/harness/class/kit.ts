/** Identifies the kit that made a grade, by its version and a hash of its checks. */
import { VERSION } from '../context/manifest.ts';
import { hashOfChecks } from './checks.ts';
import type { Grade } from './document.ts';

let checks: Promise<string> | undefined;

/** The kit that runs now. The hash is computed once in a process. */
export const kitHere = async (): Promise<Grade['kit']> => ({
  version: VERSION,
  checks: await (checks ??= hashOfChecks()),
});
