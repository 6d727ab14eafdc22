/** What learners write down beside their code: inputs of their own, such as `schedules.txt`, and their check. */
import type { Check, Checkpoint } from '#checkpoint';
import type { HostFiles } from './host.ts';
import type { CheckResult } from './result.ts';
import { findSpelled } from './spelling.ts';

/** The check with the inputs of a folder. */
export interface OwnCheck {
  readonly check: Check;
  /** The file has a line that cannot be read: nothing is tried. */
  readonly unread?: Pick<CheckResult, 'reason' | 'where'>;
}

/** undefined: there are no such inputs. */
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
