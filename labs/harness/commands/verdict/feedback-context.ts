/** The type of everything besides the result that `feedback.ts` needs to format a verdict for the terminal. */
import type { Lab } from '#labs/catalog.ts';
import type { Paint } from '#labs/harness/context/layout.ts';
import type { Situation } from '../../verdict/verdict.ts';

export interface FeedbackContext extends Omit<Situation, 'isForeign'> {
  readonly lab: Lab;
  /** The words that name whose code it is in a command: ` of ../x`; '' for the learner's own. */
  readonly ofWords: string;
  /** Returns the path of a graded file as it is shown to the learner. */
  readonly pathOf: (file: string) => string;
  /** The command to suggest after a pass. */
  readonly afterPass: string;
  /** Whether the long verdict is wanted, which need not fit a screen. */
  readonly all?: boolean;
  /** The command for the long verdict of the same grading, if that takes more words than `ofWords`. */
  readonly allCommand?: string;
  /** Rows of the screen that other output takes, above and below the verdict. */
  readonly takenRows?: number;
  /** The path of the lab's page. */
  readonly page?: string;
  /** Lines that are never folded, such as the note about an upgrade. */
  readonly notes?: readonly string[];
  readonly paint: Paint;
}
