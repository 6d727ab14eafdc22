/** What the referee of a play must know about a protocol. `page/controls.ts` is the same for the page. */
import type { Recording } from '#reference/picture/recording.ts';
import type { Check, OwnInputs } from '#checkpoint';
import type { Seen } from './checkpoint.ts';
import type { Turn } from './turns.ts';
import type { Beginning } from './world.ts';

/** The steps of a play as an input of the lab's own check. */
export interface Trial<Schedule> {
  readonly schedule: Schedule;
  /** The run goes on after the steps, so what is found in it is an outlook. */
  readonly goesOn: boolean;
  readonly isBeforeDigests?: boolean;
}

export interface Rules<Schedule = unknown, Run = unknown> extends Pick<
  Beginning,
  'names' | 'steps' | 'operations' | 'verbs' | 'examples'
> {
  /** Follows the title of the page. */
  readonly subtitle?: string;
  /** The file that has `playCheck` and the own check, from the root of the kit, if it is not `checkpoint.ts` here. */
  readonly checkpoint?: string;
  /** Plays as far as the code is written, and judges nothing. */
  readonly playCheck: Check;
  /** Needed if the observation of `playCheck` is no `Seen`. */
  seenIn?(observation: unknown): Seen;
  readonly own: OwnInputs;
  /** Of code that cannot be loaded. */
  readonly emptyRun: Run;
  isStep(text: string): boolean;
  whyTooLong?(steps: Turn): string | undefined;
  /** Returns why the lab does not judge these steps. */
  readonly refusalOf?: ((steps: Turn) => string | undefined) | undefined;
  /** For `playCheck`. */
  inputOf(steps: Turn): unknown;
  recordingOf(run: Run): Omit<Recording, 'title' | 'finding'>;
  /** The first one that fails is shown. */
  trialsOf(steps: Turn): readonly Trial<Schedule>[];
  /** The first one that fails is made smaller, and kept as a test. If none fails, the first one is kept. */
  testsOf(steps: Turn): readonly Schedule[];
  /** As it stands in `schedules.txt`. */
  lineOf(schedule: Schedule): string;
}
