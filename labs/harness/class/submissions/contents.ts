/** The files in a submission, without those that are never looked at. */
import { printable } from '#reference/terminal/text.ts';

export interface File {
  /** From the root of the submission, with `/` between folders. */
  readonly path: string;
  /** Of a file that is longer than FILE_BYTES_MAX, one byte more than that. @throws Error with the reason. */
  read(): Promise<Buffer>;
}

export interface Contents {
  readonly files: readonly File[];
  /** What was refused: a sentence each. */
  readonly notes: readonly string[];
  close(): void;
}

/** Files and folders that a submission may hold. A kit has 1 500, and the packages of a project 30 000. */
export const ENTRIES_MAX = 200_000;
/** A file is graded up to this size. The longest solution has 20 000 bytes. */
export const FILE_BYTES_MAX = 1_048_576;

/** Packages, histories, the kit's own state, stubs and solutions, and files that macOS adds. */
const IGNORED = /^(?:node_modules|\.git|\.state|stub|solutions|__MACOSX|\._.*)$/;

/** Whether a file or folder of that name holds nothing that is graded. */
export const isIgnored = (name: string): boolean => IGNORED.test(name);

const NAMED_MAX = 5;
const NAME_MAX = 100;

export interface Refusals {
  add(name: string, reason: string): void;
  notes(): readonly string[];
}

/** Files that are refused, in a few sentences: a hostile zip file may hold thousands. */
export const refusals = (): Refusals => {
  const named: string[] = [];
  let count = 0;
  return {
    add(name, reason) {
      if (++count > NAMED_MAX) return;
      const text = printable(name.replaceAll(/\s/g, ' '));
      const shown = text.length > NAME_MAX ? `${text.slice(0, NAME_MAX)}...` : text;
      named.push(`${shown} was ignored: ${reason}`);
    },
    notes: () => (count > NAMED_MAX ? [...named, `${count - NAMED_MAX} more were ignored`] : named),
  };
};
