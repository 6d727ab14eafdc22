/** Runs programs of lab 15 as a real cluster. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLab } from '#labs/catalog.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { bundleOf, isBundled } from '#labs/harness/grading/others.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { playCluster } from '#labs/harness/graft/cluster/perform.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { launch, temporary, type Started } from '#test/support/command.ts';
import { mutants } from '../../../solutions/lab-15-replicated-log/mutants/mutants.ts';

export const LAB = findLab('15')!;

/** A temporary folder with the solution, after these edits. */
export const edited = (edits: readonly Edit[]): string => {
  const folder = temporary();
  for (const file of LAB.files) cpSync(join(solutionOf(LAB), file), join(folder, file));
  for (const { file, find, replace } of edits) {
    const text = readFileSync(join(folder, file), 'utf8');
    if (!text.includes(find)) throw new Error(`${file} lacks ${find}`);
    writeFileSync(join(folder, file), text.replace(find, replace));
  }
  return folder;
};

export const mutant = (name: string): string =>
  edited(mutants.find((each) => each.name === name)!.edits);

/** The real run alone, without the checks that the command runs before it: `passes`, or what went wrong and where. */
export const verdictOf = async (folder: string): Promise<string> => {
  const code = await bundleOf(nodeHost, { lab: LAB, folder });
  if (!isBundled(code)) throw new Error(code.problem.reason);
  const ending = await playCluster(code, () => {});
  if (!ending) return 'passes';
  if (ending.how === 'failed') return `${ending.failure.headline}: ${ending.failure.place.symbol}`;
  return JSON.stringify(ending.how === 'trouble' ? ending.trouble : ending);
};

/** Types `npm run lab 15 graft of SUBJECT`, in a process group of its own. */
export const graft = (subject: string, env: Record<string, string> = {}): Started =>
  launch(
    process.execPath,
    ['reference/start/start.mjs', 'labs/cli.ts', '15', 'graft', 'of', subject],
    {
      env: { MURMURATION_STATE: temporary(), ...env },
      detached: true,
    },
  );
