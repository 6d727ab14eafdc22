/**
 * Collects the files of the kit that a learner's code may import, and all that these import, for the grader in a
 * browser.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, transform } from 'esbuild';
import { allLabs } from '../../catalog.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import type { KitFiles } from './protocol.ts';

/** Lists the files behind `#checkpoint`, `#given` and `#contracts`. */
export const importableFiles = (): string[] =>
  [
    'labs/checkpoint.ts',
    'labs/given.ts',
    ...allLabs().map(({ name }) => `labs/${name}/given.ts`),
    ...readdirSync(join(ROOT, 'reference/contracts')).map((name) => `reference/contracts/${name}`),
  ].filter((file) => file.endsWith('.ts') && existsSync(join(ROOT, file)));

/** Dynamic imports are not followed: they serve a learner's own tests, and graded code cannot wait for them. */
export const readKitFiles = async (): Promise<KitFiles> => {
  const files = new Set(importableFiles());
  const { metafile } = await build({
    entryPoints: [...files],
    absWorkingDir: ROOT,
    outdir: 'unused',
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    logLevel: 'silent',
  });
  const texts: Record<string, string> = {};
  const imports: Record<string, KitFiles['imports'][string]> = {};
  // The loop also visits the files that it adds.
  for (const file of files) {
    const needed = metafile.inputs[file]!.imports.filter(
      ({ kind, external }) => !external && kind !== 'dynamic-import',
    );
    for (const { path } of needed) files.add(path);
    imports[file] = Object.fromEntries(needed.map(({ path, original = path }) => [original, path]));
    const source = readFileSync(join(ROOT, file), 'utf8');
    texts[file] = (await transform(source, { loader: 'ts', minifyWhitespace: true })).code;
  }
  return { texts, imports };
};
