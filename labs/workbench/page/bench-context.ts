/** What each pane of a workbench gets from `bench.tsx`. */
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
  /** Leaves the check that the warm-up holds, for the next failure. */
  goOn(): void;
  /** Puts the cursor on a line of the learner's or of the kit. */
  goTo(line: Line): void;
  /** Returns where a line of the graded files is now, if that is known. */
  lineNow(line: Line): number | undefined;
  read(tab: TextTab): void;
  /** Opens a play. If the last one had the same start, it goes on with its turns. */
  play(start: PlayStart | undefined): void;
  showTerminal(): void;
}

export interface BenchProps {
  readonly bench: BenchContext;
}
