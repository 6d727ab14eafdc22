/**
 * Grades and draws a lab's stub at build time, so that the workbench page can show its failures before the grader has
 * loaded.
 */
import { join } from 'node:path';
import type { Lab } from '../../catalog.ts';
import { hasReference } from '../../harness/context/places.ts';
import { grade } from '../../harness/grading/grade.ts';
import { recordRun } from '../../harness/grading/illustration.ts';
import { checkOf } from '../../harness/grading/known.ts';
import { nodeHost } from '../../harness/grading/node/host.ts';
import { inputOf } from '../../harness/grading/replay.ts';
import type { Target } from '../../harness/grading/target.ts';
import { readToken } from '../../harness/grading/token.ts';
import { withLoaded } from '../../harness/grading/with-loaded.ts';
import { verdictOf } from '../../harness/verdict/verdict.ts';
import type { PageContent } from '../../../reference/picture/drawing.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import type { RecordedRun } from '../data.ts';

/** The seeds are fixed, so that each build records the same run. */
const SEEDS = { seed: '1', ownSeed: '1' };

/** Returns the run of a replay token with the stub, and then with any reference, as the grader's worker does. */
const pictureOf = async (stub: Target, text: string): Promise<PageContent> => {
  const { lab } = stub;
  const token = readToken(text);
  const check = checkOf(await lab.checkpoint(), token.check)!;
  const scene = { check, ...inputOf(nodeHost.files, check, token, { ...stub, ...SEEDS }) };
  const takeOf = async (label: string, target: Target) => {
    const run = await withLoaded(nodeHost, target, (code) => recordRun(code, scene, String));
    if (!run.ok) throw new Error(run.problem.reason);
    return { label, recording: run.value };
  };
  const own = await takeOf('Your code', stub);
  if (!hasReference(lab)) return [own];
  return [own, await takeOf('The reference', { lab, subject: 'reference', reference: true })];
};

/** @throws Error unless each check that fails on the stub records a run of nodes. */
export const openingOf = async (lab: Lab): Promise<RecordedRun> => {
  const stub = { lab, subject: 'mine', folder: join(ROOT, 'labs', lab.name, 'stub') };
  const result = await grade({ ...stub, ...SEEDS, withProgress: true });
  const pictures: Record<string, PageContent> = {};
  for (const { id, token } of result.checks) {
    if (token !== undefined) pictures[id] = await pictureOf(stub, token);
  }
  return { seeds: SEEDS, verdict: verdictOf(result, lab, { watching: true }), pictures };
};
