/** Finds the inputs of a check for the workbench's workers, without running any of the learner's code. */
import { checkpoint } from 'lab-checkpoint';
import { pictures } from 'lab-pictures';
import type { Check } from '../../../checkpoint.ts';
import type { HostFiles } from '../../../harness/grading/host.ts';
import { checkOf } from '../../../harness/grading/known.ts';
import { ownIn } from '../../../harness/grading/own.ts';
import { inputOf, type ReplayInput } from '../../../harness/grading/replay.ts';
import { inputsOf } from '../../../harness/grading/run.ts';
import { isEarlierFolder } from '../../../harness/grading/subject.ts';
import type { Seeds, Target } from '../../../harness/grading/target.ts';
import { readToken } from '../../../harness/grading/token.ts';
import type { InputJob } from '../protocol.ts';

/** Returns the inputs that a grading with these seeds gives to the check. */
export const inputsIn = (
  files: HostFiles,
  { folder }: Target,
  check: Check,
  seeds: Seeds,
): readonly unknown[] => inputsOf(check, seeds, { isEarlier: isEarlierFolder(files, folder) });

/**
 * Returns the input of the job's replay token. Without a token, it returns an example, or the last of the learner's own
 * schedules.
 */
export const sceneOf = async (
  files: HostFiles,
  target: Target,
  job: InputJob,
): Promise<ReplayInput> => {
  const { token, ownSeed } = job;
  const check = checkOf(checkpoint, job.check)!;
  if (token !== undefined)
    return { check, ...inputOf(files, check, readToken(token), { ...target, ownSeed }) };
  const own = check === checkpoint.own?.check && (await ownIn(files, checkpoint, target.folder!));
  if (own) return { check, seeds: job, input: inputsIn(files, target, own.check, job).at(-1) };
  const inputs = inputsIn(files, target, check, job);
  return { check, seeds: job, input: pictures?.checks[check.id]?.example?.(inputs) ?? inputs[0] };
};
