/** The type of the context that `bench.tsx` passes to each pane of the workbench. */
import type { PlayStart } from '../grader/play/protocol.ts';
import type { Line } from '../types/protocol.ts';
import type { Grading, LabContext } from './grading.ts';

/** A narrow window shows only the chosen pane. */
export type Pane = 'Read' | 'Code' | 'Checks';
export type TextTab = 'Steps' | 'Chapter' | 'Questions' | 'Look up';

export interface BenchContext extends LabContext {
  readonly grading: Grading;
  /** The id of the check that is shown in full. */
  readonly shown: string | undefined;
  show(check: string): void;
  /** Leaves the passed check that the warm-up keeps in view, and shows the next failure. */
  goOn(): void;
  /** Puts the cursor on a line in a file of the learner or of the kit. */
  goTo(line: Line): void;
  /** Returns where a line of the graded files is now, if that is known. */
  lineNow(line: Line): number | undefined;
  read(tab: TextTab): void;
  /** Opens a play, a run that the learner steers by hand. If the last play had the same start, that one continues. */
  play(start: PlayStart | undefined): void;
  showTerminal(): void;
}

export interface BenchProps {
  readonly bench: BenchContext;
}
