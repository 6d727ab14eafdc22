/** What is known of a layer before it goes into a node: which tasks are unfinished, which checks fail. */
import { drawFor, type LoadedCode } from '../grading/target.ts';
import type { Failure, Judgement } from '../grading/judge.ts';
import { runCheck } from '../grading/run.ts';
import { decide } from '../grading/slips.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';

/** Any chance will do: whoever wants the verdict in full asks for it. */
const SEEDS = { seed: 'graft', ownSeed: 'graft' };
/** The plainest come first; what only a rare input shows, the network may show as well. */
const INPUTS_MAX = 6;

export interface Survey {
  /** The first task that is reached and not written. */
  readonly unfinished?: Extract<Judgement, { readonly verdict: 'unfinished' }>;
  /** Ids of checks that fail. */
  readonly failing: readonly string[];
  /** What the first of them says. */
  readonly first?: Failure;
}

/** The first judgement that counts against the code, and whether the child died over it. */
const judgeFirst = async (loaded: LoadedCode, check: Check, inputsMax: number) => {
  const inputs = check.inputs(drawFor(check, SEEDS)).slice(0, inputsMax);
  const { miss } = await decide({ loaded, check, seeds: SEEDS }, (standIns) =>
    runCheck(loaded, check, inputs, standIns),
  );
  if (miss?.judgement.verdict === 'defect') throw new Error(miss.judgement.reason);
  return miss && { judgement: miss.judgement, died: miss.reply.kind === 'died' };
};

/** Looks at the code alone, not at answers; gives up early over code that does not come back. */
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
