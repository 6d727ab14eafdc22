/**
 * The types of the rules that `referee.ts` needs to run and judge a protocol on the `play` page. `page/controls.ts` has
 * the types that the page itself needs.
 */
import type { Recording } from '#reference/picture/recording.ts';
import type { Check, OwnInputs } from '#checkpoint';
import type { Seen } from './checkpoint.ts';
import type { Turn } from './turns.ts';
import type { Beginning } from './world.ts';

/** The steps from the page, as an input of the check that judges the learner's own schedules. */
export interface Trial<Schedule> {
  readonly schedule: Schedule;
  /** Whether the run goes on after the steps. A finding is then shown as what happens in the end (`outlook`). */
  readonly goesOn: boolean;
  readonly isBeforeDigests?: boolean;
}

export interface Rules<Schedule = unknown, Run = unknown> extends Pick<
  Beginning,
  'names' | 'steps' | 'operations' | 'verbs' | 'examples'
> {
  /** A text that follows the title of the page. */
  readonly subtitle?: string;
  /** The file that has `playCheck` and the own check, from the root of the kit, if it is not `checkpoint.ts` here. */
  readonly checkpoint?: string;
  /** Plays as far as the code is written, and judges nothing. */
  readonly playCheck: Check;
  /** Converts the observation of `playCheck`. It is needed if that observation is not a `Seen`. */
  seenIn?(observation: unknown): Seen;
  readonly own: OwnInputs;
  /** The run that is shown for code that cannot be loaded. */
  readonly emptyRun: Run;
  isStep(text: string): boolean;
  whyTooLong?(steps: Turn): string | undefined;
  /** Returns why the lab does not judge these steps. */
  readonly refusalOf?: ((steps: Turn) => string | undefined) | undefined;
  /** Returns the steps as an input of `playCheck`. */
  inputOf(steps: Turn): unknown;
  recordingOf(run: Run): Omit<Recording, 'title' | 'finding'>;
  /** Returns the schedules by which the steps are judged. The first one that fails is shown. */
  trialsOf(steps: Turn): readonly Trial<Schedule>[];
  /**
   * Returns the schedules that can be saved as a test. The first one that fails is shrunk and saved. If none fails, the
   * first one is saved.
   */
  testsOf(steps: Turn): readonly Schedule[];
  /** Returns the schedule as a line of `schedules.txt`. */
  lineOf(schedule: Schedule): string;
}
