/**
 * The types of the messages between the workbench page and the worker of a play, a run that the learner steers by hand.
 */
import type { Turn } from '../../../harness/play/turns.ts';
import type { Beginning, PlayedSchedule, Whose } from '../../../harness/play/world.ts';
import type { AnswerPlace } from '../../types/protocol.ts';
import type { Job, Texts } from '../protocol.ts';

/** The scripts that a play needs besides the lab's `LabAssets`. */
export interface PlayAssets {
  readonly workerScript: string;
  /** The script of the play's own child. It is set if the grader's child lacks the checks that play the steps. */
  readonly childScript?: string;
}

/** A play begins with one input of a check, or on the nodes of one of its questions. */
export type PlayStart = { readonly check: string } & (
  { readonly input: unknown; readonly hasFailed: boolean } | { readonly question: string }
);

export interface PlayJob extends Job {
  /** The start of the play. If it is undefined, the play begins with the lab's own first steps. */
  readonly start: PlayStart | undefined;
}

export interface OpenedPlay {
  readonly beginning: Beginning;
  /** The place of the answer in the learner's files. It is set only if a question is played. */
  readonly answerPlace?: AnswerPlace;
}

interface Asked {
  readonly steps: Turn;
  readonly whose: Whose;
}

export interface PlayApi {
  /** Opens the play. The page must call this first, and only once. */
  open(job: PlayJob): OpenedPlay;
  play(asked: Asked): Promise<PlayedSchedule>;
  /** Whether no script among these files has a syntax error. */
  parses(files: Texts): Promise<boolean>;
  /** Replaces the learner's files. A play that this interrupts begins again. */
  save(files: Texts): void;
  /** Returns the line that stands for these steps in the learner's file of schedules. */
  lineOf(asked: Asked): Promise<string>;
  /** Returns the text of the learner's schedules with this line. */
  withLine(given: { readonly text: string; readonly line: string }): string;
}
