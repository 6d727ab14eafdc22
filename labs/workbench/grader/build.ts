/**
 * Builds the grader of `labs/harness/grading/` for a browser. This folder is its host there.
 *
 *   client.ts    runs in the page, and calls the procedures of protocol.ts through calls.ts
 *   worker/      runs the grader, with the files in memory and esbuild as WebAssembly
 *   child/       runs the checks and the learner's code, in further workers
 *   stand-ins/   the modules of Node.js for which those of ../stand-ins/ are not enough
 *
 * No file of the kit is changed or replaced.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Lab } from '../../catalog.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { workerScript } from '../build/worker-script.ts';
import { readKitFiles } from './kit-files.ts';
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

let kitFiles: Promise<KitFiles> | undefined;

/** @throws Error if the lab's checks import a part of Node.js that has no stand-in. */
export const buildAssets = async (lab: Lab): Promise<LabAssets> => {
  const alias = {
    'lab-checkpoint': join(ROOT, 'labs', lab.name, 'checkpoint.ts'),
    'lab-pictures': picturesFileOf(lab) ?? join(import.meta.dirname, 'stand-ins/no-pictures.ts'),
    'node:path': join(import.meta.dirname, 'stand-ins/path.ts'),
    'node:util': join(import.meta.dirname, 'stand-ins/util.ts'),
  };
  const scriptOf = (folder: string): Promise<string> =>
    workerScript(join(import.meta.dirname, folder, 'main.ts'), alias, { keepsNames: true });
  return {
    row: JSON.parse(JSON.stringify(lab)) as LabAssets['row'],
    graderScript: await scriptOf('worker'),
    childScript: await scriptOf('child'),
    kitFiles: await (kitFiles ??= readKitFiles()),
  };
};
