/**
 * Computes a hash of all code that decides points, so that a result shows which version of the checks produced it. The
 * npm package lacks these sources, so there a constant replaces this module.
 */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'esbuild';
import { ROOT, scriptOptions } from '#start/bundle.mjs';

/** The entry points of the grader, on both sides of the process boundary, and of the checks of all labs. */
const GRADERS = [
  'labs/harness/grading/grade.ts',
  'labs/harness/grading/node/child-host.ts',
  'labs/catalog.ts',
];

/** SHA-256 over the sources of the graders and all that they import, packages excepted. */
export const hashOfChecks = async (): Promise<string> => {
  const { metafile } = await build({
    ...scriptOptions(ROOT, '.'),
    packages: 'external',
    entryPoints: GRADERS,
  });
  const hash = createHash('sha256');
  for (const file of Object.keys(metafile.inputs).sort()) {
    const text = await readFile(path.join(ROOT, file), 'utf8');
    // Git may have changed the line endings.
    hash.update(JSON.stringify([file, text.replaceAll('\r\n', '\n')]));
  }
  return hash.digest('hex');
};
