/** What the server of a play must know about a protocol. `page/controls.ts` is the same for the page. */
import type { Recording } from '#reference/picture/recording.ts';
import type { Check, OwnInputs } from '#checkpoint';
import type { Turn } from './turns.ts';

/** The steps of a play as an input of the lab's own check. */
export interface Trial<Schedule> {
  readonly schedule: Schedule;
  /** The run goes on after the steps, so what is found in it is an outlook. */
  readonly goesOn: boolean;
  readonly isBeforeDigests?: boolean;
}

export interface Rules<Schedule = unknown, Run = unknown> {
  readonly names: readonly string[];
  /** What is played at the beginning. */
  readonly steps: Turn;
  /** Follows the title of the page. */
  readonly subtitle?: string;
  /** Plays as far as the code is written, and judges nothing. Its observation is a `Seen`. */
  readonly playCheck: Check;
  readonly own: OwnInputs;
  /** Of code that cannot be loaded. */
  readonly emptyRun: Run;
  isStep(text: string): boolean;
  whyTooLong?(steps: Turn): string | undefined;
  /** For `playCheck`. */
  inputOf(steps: Turn): unknown;
  recordingOf(run: Run): Omit<Recording, 'title' | 'finding'>;
  /** The first one that fails is shown. */
  trialsOf(steps: Turn): readonly Trial<Schedule>[];
  /** The first one that fails is made smaller, and kept as a test. */
  testsOf(steps: Turn): readonly Schedule[];
  /** As it stands in `schedules.txt`. */
  lineOf(schedule: Schedule): string;
}
