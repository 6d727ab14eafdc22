/** Grading as the commands need it: opened once, asked as often as somebody saves. */
import type { Lab } from '#labs/catalog.ts';
import type { GradeOptions } from '../../grading/check.ts';
import type { LabFolder } from '../../grading/others.ts';
import type { Result } from '../../grading/result.ts';
import type { Subject } from '#labs/harness/context/places.ts';

/** What is graded, and with which chance. */
export interface Grading extends Pick<GradeOptions, 'withProgress' | 'showsOneFailure'> {
  readonly lab: Lab;
  readonly subject: Subject;
  /** The long verdict is wanted. */
  readonly all?: boolean;
  /** The typed words that change the inputs or the layers: ` seed x with mine`. */
  readonly runWords?: string;
  /** Of this run. */
  readonly seed: string;
  /** Of this learner. */
  readonly ownSeed: string;
  /** The student whose questions are asked, if one was named. */
  readonly student?: string;
  /** Under the inspector, without limits of time. */
  readonly debug: boolean;
  /** The only check to grade: the map remembers nothing of it. */
  readonly check?: string;
  /** The learner's other labs, whose layers are in place `with mine`. */
  readonly others?: readonly LabFolder[];
}

/** How a command follows one grading while it runs. */
export type Watching = Pick<GradeOptions, 'first' | 'onCheck' | 'onLoop' | 'signal'>;

export interface Grader {
  grade(watching?: Watching): Promise<Result>;
  /** Uses the time until the next save. */
  prepare(): void;
  close(): Promise<void>;
}

export type OpenGrader = (grading: Grading) => Promise<Grader>;
