/** The types of the messages between the workbench page and the grader's worker. */
import type { Lab } from '../../catalog.ts';
import type { Question } from '../../checkpoint.ts';
import type { GradeOptions } from '../../harness/grading/check.ts';
import type { Replay } from '../../harness/grading/result.ts';
import type { Seeds } from '../../harness/grading/target.ts';
import type { ExplainedCheck } from '../../harness/verdict/check.ts';
import type { Verdict } from '../../harness/verdict/verdict.ts';
import type { PageContent } from '../../../reference/picture/drawing.ts';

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

export interface Job extends Seeds {
  /** The learner's folder. */
  readonly files: Texts;
}

export interface GradeJob extends Job, Pick<GradeOptions, 'checks' | 'withProgress'> {
  /** The id of a check to grade before all others. */
  readonly first?: string | undefined;
}

/** A job about one input of a check: the input of the replay token, or else an example. */
export interface InputJob extends Job {
  readonly check: string;
  readonly token?: string | undefined;
}

export interface AskedQuestion extends Question {
  /** The name of a question that can be played by hand. */
  readonly playedAs?: string;
}

export interface GraderApi {
  /** A later call cancels this one, which then rejects. */
  grade(job: GradeJob, report: (check: ExplainedCheck) => void): Promise<Verdict>;
  /** Starts and warms up the children for the next grading. It runs none of the learner's code. */
  prepare(): void;
  replay(job: Job & { readonly token: string }): Promise<Replay>;
  /** Returns the picture of the learner's code, and then that of the reference, if the kit has it. */
  draw(job: InputJob): Promise<PageContent>;
  /** Returns the input that `draw` would draw. It runs none of the learner's code. */
  inputOf(job: InputJob): Promise<unknown>;
  /** Returns the questions of a check. It runs none of the learner's code. */
  ask(job: InputJob): readonly AskedQuestion[];
}
