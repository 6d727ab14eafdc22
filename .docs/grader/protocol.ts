/** What a page and the grader's worker send to each other. */
import type { Lab } from '../../labs/catalog.ts';
import type { GradeOptions } from '../../labs/harness/grading/check.ts';
import type { ExplainedCheck } from '../../labs/harness/verdict/check.ts';
import type { Verdict } from '../../labs/harness/verdict/verdict.ts';

/** Texts by their relative paths. */
export type Texts = { readonly [path: string]: string };

/** The files of the kit that a lab may import. All paths begin at the kit's root. */
export interface KitFiles {
  /** The modules, as JavaScript. */
  readonly texts: Texts;
  /** For each module, the file that each of its import specifiers means. */
  readonly imports: { readonly [path: string]: { readonly [specifier: string]: string } };
}

/** All that a browser needs to grade one lab, except esbuild's WebAssembly. It is JSON. */
export interface LabAssets {
  /** The lab's row of the catalogue, without its functions. */
  readonly row: Omit<Lab, 'checkpoint'>;
  readonly graderScript: string;
  readonly childScript: string;
  readonly kitFiles: KitFiles;
}

/** The first message to the worker. */
export interface Setup extends Omit<LabAssets, 'graderScript'> {
  readonly esbuildWasm: WebAssembly.Module;
}

/** Every later message. It comes with the port to which the worker reports. */
export interface GradeJob extends Pick<
  GradeOptions,
  'seed' | 'ownSeed' | 'checks' | 'withProgress'
> {
  /** The learner's folder. */
  readonly files: Texts;
}

/** The worker reports each check when it ends, and at last the verdict or an error. */
export type JobReport =
  { readonly check: ExplainedCheck } | { readonly verdict: Verdict } | { readonly error: string };
