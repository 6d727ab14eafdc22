/** Reads the test inputs that a learner writes next to the code, such as `schedules.txt`, and builds their check. */
import type { Check, Checkpoint } from '#checkpoint';
import type { HostFiles } from './host.ts';
import type { CheckResult } from './result.ts';
import { findSpelled } from './spelling.ts';

/** The check that runs the learner's own inputs. */
export interface OwnCheck {
  readonly check: Check;
  /** The parse error, if the input file has an invalid line. In that case no input runs. */
  readonly unread?: Pick<CheckResult, 'reason' | 'where'>;
}

/** Returns the check for the learner's own inputs in a folder, or undefined if there are no such inputs. */
export const ownIn = async (
  files: HostFiles,
  { own }: Checkpoint,
  folder: string,
): Promise<OwnCheck | undefined> => {
  const found = own && findSpelled(files, folder, own.file);
  if (!found) return undefined;
  const { file, check } = own;
  const read = own.read(await files.readText(found));
  if ('inputs' in read) {
    const { inputs } = read;
    return inputs.length === 0 ? undefined : { check: { ...check, inputs: () => inputs } };
  }
  const { line, reason } = read;
  return { check, unread: { reason: `${file}:${line} ${reason}`, where: { file, line } } };
};
