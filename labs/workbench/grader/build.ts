/**
 * Builds the grader of `labs/harness/grading/` for a browser. This folder is the grader's host there: it supplies
 * files, bundling and workers.
 *
 *   client.ts    runs in the page, and calls the procedures of protocol.ts through calls.ts
 *   worker/      runs the grader, with the files in memory and esbuild as WebAssembly
 *   play/        runs one play (a run steered by hand) in a worker of its own, with the same host
 *   child/       runs the checks and the learner's code, in further workers
 *   stand-ins/   the modules of Node.js for which those of ../stand-ins/ are not enough
 *
 * No file of the kit is changed or replaced.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Lab } from '../../catalog.ts';
import { hasReference } from '../../harness/context/places.ts';
import { rulesOf } from '../../harness/play/lab-rules.ts';
import { PLAY_CHECKPOINT } from '../../harness/play/player.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { workerScript } from '../build/worker-script.ts';
import { readKitFiles } from './kit-files.ts';
import type { PlayAssets } from './play/protocol.ts';
import type { KitFiles, LabAssets } from './protocol.ts';

/** Workers inherit this Content Security Policy from the page. It forbids `eval`, and every request to another host. */
export const POLICY = [
  "default-src 'none'",
  "script-src 'self' blob: 'unsafe-inline' 'wasm-unsafe-eval'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
].join('; ');

/** The file that the page compiles for `openGrader`. */
export const ESBUILD_WASM: string = createRequire(import.meta.url).resolve(
  'esbuild-wasm/esbuild.wasm',
);

/** A browser draws a lab's pictures if their module is in one of these two places. */
export const picturesFileOf = ({ name, pictures }: Lab): string | undefined =>
  pictures &&
  ['pictures.ts', 'pictures/pictures.ts']
    .map((file) => join(ROOT, 'labs', name, file))
    .find(existsSync);

/**
 * Returns the text of the module `lab-reference`. The checkpoint of a lab on a protocol has no reference, so the module
 * imports the files that the lab's row names, if the kit has them.
 */
const referenceModuleOf = async (lab: Lab): Promise<string> => {
  const { reference } = await lab.checkpoint();
  if (Object.keys(reference).length > 0 || !hasReference(lab))
    return "import { checkpoint } from 'lab-checkpoint'; export const { reference } = checkpoint;";
  const files = Object.entries(lab.reference);
  const imports = files.map(([, path], at) => `import * as part${at} from './${path}';`);
  const parts = files.map(([file], at) => `'${file.replace(/\.ts$/, '')}': part${at}`);
  return `${imports.join('')} export const reference = { ${parts.join()} };`;
};

/** Bundles the main script of this folder for a lab. */
const scriptOf = async (
  folder: string,
  lab: Lab,
  checkpoint = `labs/${lab.name}/checkpoint.ts`,
): Promise<string> => {
  const alias = {
    'lab-checkpoint': join(ROOT, checkpoint),
    'lab-pictures': picturesFileOf(lab) ?? join(import.meta.dirname, 'stand-ins/no-pictures.ts'),
    'node:path': join(import.meta.dirname, 'stand-ins/path.ts'),
    'node:util': join(import.meta.dirname, 'stand-ins/util.ts'),
  };
  return workerScript(join(import.meta.dirname, folder, 'main.ts'), alias, {
    keepsNames: true,
    modules: { 'lab-reference': await referenceModuleOf(lab) },
  });
};

let kitFiles: Promise<KitFiles> | undefined;

/** @throws Error if the lab's checks import a part of Node.js that has no stand-in. */
export const buildAssets = async (lab: Lab): Promise<LabAssets> => ({
  row: JSON.parse(JSON.stringify(lab)) as LabAssets['row'],
  graderScript: await scriptOf('worker', lab),
  childScript: await scriptOf('child', lab),
  kitFiles: await (kitFiles ??= readKitFiles()),
});

/** Returns undefined for a lab that cannot be played by hand. */
export const buildPlay = async (lab: Lab): Promise<PlayAssets | undefined> => {
  const { own } = await lab.checkpoint();
  if (!own) return undefined;
  const { checkpoint, own: played } = rulesOf(lab, own, undefined);
  // A teacher's lab may have inputs of its own kind, for which no rules exist.
  if (played.read !== own.read) return undefined;
  return {
    workerScript: await scriptOf('play', lab),
    ...(checkpoint === undefined && { childScript: await scriptOf('child', lab, PLAY_CHECKPOINT) }),
  };
};
