/**
 * The types of the calls from the workbench's editor to its TypeScript worker. Positions count UTF-16 code units from
 * the start of a file.
 */
import type { CompilerOptions } from '@typescript/typescript6';
import type { Texts } from '../grader/protocol.ts';

/** The path of each file of the kit begins with this. A learner's file has a relative path. */
export const KIT = '/kit/';

export interface TypesSetup {
  readonly options: CompilerOptions;
  /** The files of the kit that a lab may import, and the declarations of the language and of Node.js. */
  readonly texts: Texts;
}

export interface TypesAssets {
  readonly script: string;
  readonly setup: TypesSetup;
}

export interface Cursor {
  /** The learner's folder. */
  readonly files: Texts;
  readonly file: string;
  readonly position: number;
}

export interface Line {
  readonly file: string;
  /** Lines count from 1. */
  readonly line: number;
}

export interface TypeProblem extends Line {
  readonly from: number;
  readonly to: number;
  readonly message: string;
  /** Whether the message is the kit's own explanation, and not TypeScript's. */
  readonly isExplained: boolean;
}

export interface Description {
  readonly signature: string;
  readonly comment: string;
}

/** The place of the answer to one question in the learner's files. */
export interface AnswerPlace {
  readonly file: string;
  readonly symbol: string;
  /** The id of the question's check. */
  readonly task: string;
  readonly name: string;
  /** The names of all questions that this export answers. */
  readonly names: readonly string[];
}

export interface WrittenAnswer {
  /** The text of the file. */
  readonly text: string;
  readonly place: AnswerPlace;
  readonly steps: readonly string[];
}

export interface TypesApi {
  /** Lists the problems of all files but tests. The explained ones come first. */
  problems(files: Texts): readonly TypeProblem[];
  describe(cursor: Cursor): Description | undefined;
  complete(cursor: Cursor): readonly { readonly name: string; readonly rank: number }[];
  describeCompletion(cursor: Cursor & { readonly name: string }): Description | undefined;
  findDefinition(cursor: Cursor): Line | undefined;
  /** Returns the text of a file of the kit. */
  read(file: string): string | undefined;
  /** Returns the text with this answer, or undefined if that would overwrite the learner's own code. */
  withAnswer(answer: WrittenAnswer): string | undefined;
}
