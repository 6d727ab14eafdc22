/**
 * Some programs of the chapters compare the solution with other ways to do the same. Students get these parts compiled,
 * so the programs run and can be changed, and nobody reads a solution by accident.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

/** What a program imports as `#solutions/...`. */
const IMPORTED = /from '#solutions\/([^']+)'/g;

/** Where the compiled parts are in a handout. */
export const COMPILED = 'modules/dist';

/**
 * The parts that the programs among these files import, by their paths in the handout.
 *
 * @param files paths from the root of the kit
 */
export const compiledParts = async (
  root: string,
  files: readonly string[],
): Promise<ReadonlyMap<string, string>> => {
  const programs = files.filter((file) => /^modules\/run\/[^/]+\.ts$/.test(file));
  const parts = programs.flatMap((file) =>
    [...readFileSync(join(root, file), 'utf8').matchAll(IMPORTED)].map(([, part = '']) => part),
  );
  const compiled = await Promise.all(
    [...new Set(parts)].map(async (part) => {
      const { outputFiles } = await build({
        absWorkingDir: root,
        entryPoints: [join('solutions', part)],
        bundle: true,
        write: false,
        minify: true,
        format: 'esm',
        platform: 'node',
        target: 'es2023',
        external: ['#*'],
        banner: {
          js: '// @ts-nocheck: compiled from the solution of a lab, for the programs next to it.',
        },
      });
      return [`${COMPILED}/${part}`, outputFiles[0]!.text] as const;
    }),
  );
  return new Map(compiled);
};
