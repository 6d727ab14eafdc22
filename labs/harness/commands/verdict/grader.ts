/**
 * The types of the grader as the commands of `npm run lab` use it. It is opened once, and can grade again at every
 * save.
 */
import type { Lab } from '#labs/catalog.ts';
import type { GradeOptions } from '../../grading/check.ts';
import type { LabFolder } from '../../grading/others.ts';
import type { Result } from '../../grading/result.ts';
import type { Subject } from '#labs/harness/context/places.ts';

/** The code to grade, with the seeds and options of the grading. */
export interface Grading extends Pick<GradeOptions, 'withProgress' | 'showsOneFailure'> {
  readonly lab: Lab;
  readonly subject: Subject;
  /** The long verdict is wanted. */
  readonly all?: boolean;
  /** The typed words that change the inputs or the layers: ` seed x with mine`. */
  readonly runWords?: string;
  /** The seed of this run's random inputs. */
  readonly seed: string;
  /** The learner's seed, from which the questions follow. */
  readonly ownSeed: string;
  /** The student whose questions are asked, if one was named. */
  readonly student?: string;
  /** Whether the code runs under the Node.js inspector, without limits on steps or time. */
  readonly debug: boolean;
  /** The only check to grade. Its result does not change the map. */
  readonly check?: string;
  /** The learner's other labs, whose layers are in place `with mine`. */
  readonly others?: readonly LabFolder[];
}

/** How a command follows one grading while it runs. */
export type Watching = Pick<GradeOptions, 'first' | 'onCheck' | 'signal'>;

export interface Grader {
  grade(watching?: Watching): Promise<Result>;
  /** Prepares the next grading while `watch` waits for a save. */
  prepare(): void;
  close(): Promise<void>;
}

export type OpenGrader = (grading: Grading) => Promise<Grader>;
