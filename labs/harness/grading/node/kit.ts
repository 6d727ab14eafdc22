/**
 * Builds the kit script: the single script that a child process of the grader runs with plain `node`. It contains the
 * child's own code, and a lab's checkpoint (its checks) with all of its imports. The code under test is sent to the
 * child later.
 */
import { built } from '#start/built.mjs';
import { programOf } from '#start/bundle.mjs';

/** The name of a kit script, and the source text of its entry module. */
export interface KitProgram {
  readonly name: string;
  readonly contents: string;
}

/**
 * Returns the name and the entry module of the kit script for a checkpoint.
 *
 * @param checkpoint The checkpoint's module, as a path from the kit's root.
 * @param isAmongOthers Whether the script takes the numbers of other labs as arguments, and loads their adapters.
 */
export const kitProgram = (checkpoint: string, isAmongOthers: boolean): KitProgram => {
  const name = programOf(checkpoint);
  const lines = [
    `import { checkpoint } from ${JSON.stringify(`./${checkpoint}`)};`,
    "import { serveInProcess } from './labs/harness/grading/node/child-host.ts';",
  ];
  if (!isAmongOthers)
    return { name, contents: [...lines, 'serveInProcess(checkpoint);'].join('\n') };
  const contents = [
    ...lines,
    "import { adaptersOf } from './labs/harness/grading/child/adapters.ts';",
    'serveInProcess(checkpoint, await adaptersOf(process.argv.slice(2)));',
  ];
  return { name: `${name}.among-others`, contents: contents.join('\n') };
};

/**
 * Returns the path of the kit script. The script is rebuilt if any of its sources has changed.
 *
 * @param folder The folder in which the script is cached.
 * @throws Error if the script cannot be bundled, which is a defect of the kit.
 */
export const kitOf = (
  checkpoint: string,
  folder?: string,
  isAmongOthers = false,
): Promise<string> => {
  const { name, contents } = kitProgram(checkpoint, isAmongOthers);
  return built(name, contents, folder);
};
