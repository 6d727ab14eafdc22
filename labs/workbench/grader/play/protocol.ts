/** What a page and the worker of a play send to each other. */
import type { Turn } from '../../../harness/play/turns.ts';
import type { Beginning, PlayedSchedule, Whose } from '../../../harness/play/world.ts';
import type { AnswerPlace } from '../../types/protocol.ts';
import type { Job, Texts } from '../protocol.ts';

/** What a play needs besides the lab's `LabAssets`. */
export interface PlayAssets {
  readonly workerScript: string;
  /** It is there if the grader's child lacks the checks that play the steps. */
  readonly childScript?: string;
}

/** A play begins with one input of a check, or on the nodes of one of its questions. */
export type PlayStart = { readonly check: string } & (
  { readonly input: unknown; readonly hasFailed: boolean } | { readonly question: string }
);

export interface PlayJob extends Job {
  /** Without it, the play begins with the lab's own first steps. */
  readonly start: PlayStart | undefined;
}

export interface OpenedPlay {
  readonly beginning: Beginning;
  /** Only a question has it. */
  readonly answerPlace?: AnswerPlace;
}

interface Asked {
  readonly steps: Turn;
  readonly whose: Whose;
}

export interface PlayApi {
  /** It is the first call, and is made once. */
  open(job: PlayJob): OpenedPlay;
  play(asked: Asked): Promise<PlayedSchedule>;
  /** Whether no script among these files has a syntax error. */
  parses(files: Texts): Promise<boolean>;
  /** Replaces the learner's files. A play that this interrupts begins again. */
  save(files: Texts): void;
  /** Returns the line that keeps these steps in the learner's schedules. */
  lineOf(asked: Asked): Promise<string>;
  /** Returns the text of the learner's schedules with this line. */
  withLine(given: { readonly text: string; readonly line: string }): string;
}
