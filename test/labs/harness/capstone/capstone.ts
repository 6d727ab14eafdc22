/** Starts `npm run lab capstone` for its tests, and makes folders of layers for it. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { LABS, type Lab } from '#labs/catalog.ts';
import { playLongRun, type LongRunFailure } from '#labs/harness/capstone/long-run.ts';
import { nodesWith } from '#labs/harness/gates/nodes.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { bundleOf, isBundled } from '#labs/harness/grading/others.ts';
import { partsOf } from '#labs/harness/graft/guarding.ts';
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { ROOT, launch, temporary, type Ran, type Started } from '#test/support/command.ts';

/** Starts `npm run lab capstone` with these words. */
export const start = (
  words: string,
  env: { readonly [name: string]: string } = {},
  detached = false,
): Started => {
  const program = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', 'capstone'];
  const home = temporary();
  return launch(process.execPath, [...program, ...words.split(' ').filter(Boolean)], {
    env: { MURMURATION_STATE: join(home, 'state'), COLUMNS: '80', ...env },
    // A detached command has its own process group, so Ctrl-C can reach all of its processes.
    detached,
  });
};
export const capstone = (words: string): Promise<Ran> => start(words).ended;

/** Plays only the long run, in this process, with the layer in this folder. */
export const longRunOf = async (lab: Lab, folder: string): Promise<LongRunFailure | undefined> => {
  const bundled = await bundleOf(nodeHost, { lab, folder });
  if (!isBundled(bundled)) throw new Error(bundled.problem.reason);
  const parts = partsOf({ lab: lab.number, ...bundled.bundle }, { called() {}, returned() {} });
  const adapter = await lab.adapter!();
  return playLongRun('a', nodesWith(adapter(parts, {})).own);
};

type Edit = Mutant['edits'][number];

/** All solutions in one folder, with these edits in one of them. */
export const folderWith = (name: string, edits: readonly Edit[]): string => {
  const root = temporary();
  for (const { name: lab, files } of LABS) {
    mkdirSync(join(root, lab));
    for (const file of files) cpSync(join(ROOT, 'solutions', lab, file), join(root, lab, file));
  }
  for (const { file, find, replace } of edits) {
    const path = join(root, name, file);
    const text = readFileSync(path, 'utf8');
    expect(text.split(find)).toHaveLength(2);
    writeFileSync(
      path,
      text.replace(find, () => replace),
    );
  }
  return root;
};
