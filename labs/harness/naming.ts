/** Helpers with which the lab commands name a learner's files and print problems with them. */
import type { Lab } from '../catalog.ts';
import { nextLine } from './context/layout.ts';
import type { FolderSubject } from './context/places.ts';
import type { SourceLine } from './grading/result.ts';

/** A lab, and the folder of code that a command works on. */
export interface Naming {
  readonly lab: Lab;
  readonly subject: FolderSubject;
}

/** Returns the command that applies `action` to these files, such as `npm run lab 07 graft of ../x`. */
export const commandOf = ({ lab, subject }: Naming, action = ''): string =>
  `npm run lab ${lab.number}${action && ` ${action}`}${subject.words}`;

/** Prints lines to standard output. */
export const print = (...lines: readonly string[]): void => {
  process.stdout.write(`${lines.join('\n')}\n`);
};

/** Formats a source line, such as `labs/mine/lab-07-gossip-sync/gossip.ts:64  take`. An unknown line is left out. */
export const whereText = (
  { file, line, symbol, or = [], isLineUnknown }: SourceLine,
  pathOf: (file: string) => string,
): string =>
  `${pathOf(file)}${isLineUnknown ? '' : `:${line}`}${symbol === undefined ? '' : `  ${[symbol, ...or].join(' or ')}`}`;

/** Returns the message for a task that is not written yet, with its file and line. */
export const unfinishedWords = (task: string, place: string): string =>
  `${task} is not written yet: ${place}`;

/** If `reason` begins with the name of the file in `where`, replaces that name with a path that the user can type. */
export const placed = (
  { subject }: Naming,
  reason: string,
  where: SourceLine | undefined,
): string => (where && reason.startsWith(`${where.file}:`) ? subject.pathOf(reason) : reason);

/** Prints why the command stops and which command to type next. Returns the exit code. */
export const fail = (naming: Naming, lines: readonly string[], code: number): number => {
  print(...lines, nextLine(commandOf(naming)));
  return code;
};
