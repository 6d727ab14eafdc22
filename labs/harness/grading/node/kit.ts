/** The kit as one script for plain `node`: the child and a lab's checkpoint with all that it imports. */
import { built } from '#start/built.mjs';
import { programOf } from '#start/bundle.mjs';

/** A program that serves one checkpoint: its name, and the module that starts it. */
export interface KitProgram {
  readonly name: string;
  readonly contents: string;
}

/**
 * @param checkpoint the checkpoint's module, from the project's root.
 * @param isAmongOthers it is started with numbers of other labs, and has their adapters too.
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
 * The script's file, built anew if anything in it has changed.
 *
 * @param folder where it is kept.
 * @throws Error if it cannot be bundled: the kit is at fault.
 */
export const kitOf = (
  checkpoint: string,
  folder?: string,
  isAmongOthers = false,
): Promise<string> => {
  const { name, contents } = kitProgram(checkpoint, isAmongOthers);
  return built(name, contents, folder);
};
