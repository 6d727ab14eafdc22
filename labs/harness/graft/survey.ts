/** Checks a learner's layer quickly before it runs in a real node: which task is unfinished, and which checks fail. */
import { drawFor, type LoadedCode } from '../grading/target.ts';
import type { Failure, Judgement } from '../grading/judge.ts';
import { runCheck } from '../grading/run.ts';
import { decide } from '../grading/slips.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';

/** Any fixed seed is enough here, because the full verdict comes from grading the lab. */
const SEEDS = { seed: 'graft', ownSeed: 'graft' };
/** The number of inputs per check. The simplest come first, and a rarer mistake may still show on the real nodes. */
const INPUTS_MAX = 6;

export interface Survey {
  /** The first task that is reached and not written. */
  readonly unfinished?: Extract<Judgement, { readonly verdict: 'unfinished' }>;
  /** Ids of checks that fail. */
  readonly failing: readonly string[];
  /** The failure of the first of these checks. */
  readonly first?: Failure;
}

/** Returns the first judgement against the code, and whether the grader's child process died on that input. */
const judgeFirst = async (loaded: LoadedCode, check: Check, inputsMax: number) => {
  const inputs = check.inputs(drawFor(check, SEEDS)).slice(0, inputsMax);
  const { miss } = await decide({ loaded, check, seeds: SEEDS }, (standIns) =>
    runCheck(loaded, check, inputs, standIns),
  );
  if (miss?.judgement.verdict === 'defect') throw new Error(miss.judgement.reason);
  return miss && { judgement: miss.judgement, died: miss.reply.kind === 'died' };
};

/** Runs the checks of the code, not those of the answers. Stops early at an unfinished task, or if the child dies. */
export const survey = async (
  lab: Lab,
  loaded: LoadedCode,
  inputsMax = INPUTS_MAX,
): Promise<Survey> => {
  const { checks } = await lab.checkpoint();
  const failing: string[] = [];
  let first: Failure | undefined;
  for (const check of checks) {
    if (check.verb !== 'implement') continue;
    const found = await judgeFirst(loaded, check, inputsMax);
    if (found?.judgement.verdict === 'unfinished') return { unfinished: found.judgement, failing };
    if (found?.judgement.verdict === 'fail') {
      first ??= found.judgement;
      failing.push(check.id);
    }
    if (found?.died) break;
  }
  return { failing, ...(first && { first }) };
};
