/**
 * Type errors in words. The loader strips types and never reads them; so when something failed, or all
 * passed, the compiler looks at the learner's files in a process of its own, after the verdict was printed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { wordsToRun } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import type { Result } from '../../grading/result.ts';
import { field, hanging, type Paint } from '#labs/harness/context/layout.ts';
import { wideLines } from './room.ts';
import { missingTools } from './tools.ts';

/** A type error. */
export interface TypeProblem {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** Types were not looked at: the project has no compiler. */
export interface NoCompiler {
  /** Installs it. */
  readonly command: string;
}

export interface TypeCheck {
  /** What there is to say; undefined if there is no type error, or the compiler was stopped. */
  readonly problem: Promise<TypeProblem | NoCompiler | undefined>;
  stop(): void;
}

const CHILD = 'labs/harness/commands/verdict/types-child.ts';

/**
 * Whether types are worth a look: something failed, and the failure does not say so itself; or all is
 * written, and a type error would be the last thing that is wrong.
 */
export const wantsTypes = ({ problem, checks }: Result): boolean => {
  if (problem) return problem.kind !== 'syntax';
  const isAny = checks.some(({ verdict }) => verdict === 'fail');
  return isAny || checks.every(({ verdict }) => verdict === 'pass');
};

/** In `watch`, the children of the next verdict get ready at the same time, and need the cores more. */
const stepBack = ({ pid }: ChildProcess): void => {
  try {
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // It has ended already, or has a lower priority.
  }
};

/**
 * Starts the compiler over the learner's files in that folder. After a failure, over the file that is shown with it.
 */
export const startTypes = (
  { files: all }: Lab,
  folder: string,
  { checks }: Result,
  isInBackground = false,
): TypeCheck => {
  const shown = checks.find(({ verdict }) => verdict === 'fail')?.where?.file;
  const files = (shown !== undefined && all.includes(shown) ? [shown] : all).filter((file) =>
    existsSync(join(folder, file)),
  );
  let isStopped = false;
  let child: ChildProcess | undefined;
  const stop = (): void => {
    isStopped = true;
    child?.kill('SIGKILL');
  };
  const compile = async (): Promise<TypeProblem | NoCompiler | undefined> => {
    const command = missingTools(['@types/node', 'typescript']);
    if (command !== undefined) return { command };
    const program = await wordsToRun(CHILD);
    // Who has no file that could be wrong is not kept waiting for a compiler.
    if (isStopped || files.length === 0) return undefined;
    process.once('exit', stop);
    return new Promise((resolve) => {
      const compiler = spawn(process.execPath, [...program, folder, ...files], {
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      child = compiler;
      if (isInBackground) stepBack(compiler);
      let text = '';
      compiler.stdout.setEncoding('utf8').on('data', (piece: string) => (text += piece));
      compiler.on('error', () => resolve(undefined));
      compiler.on('close', (code) => {
        process.off('exit', stop);
        resolve(code === 0 && text !== '' ? (JSON.parse(text) as TypeProblem) : undefined);
      });
    });
  };
  return { problem: compile(), stop };
};

const LINES_MAX = 2;

/** The verdict is printed before the compiler answers, and leaves so many rows free for it. */
export const TYPE_ROWS = 2;

/** Where a type error is, and the reason; or why nobody knows. If rows are short, the folder is left out. */
export const typeLines = (
  problem: TypeProblem | NoCompiler,
  pathOf: (file: string) => string,
  paint: Paint,
  rowsMax = Infinity,
): string[] => {
  if ('command' in problem) {
    return [
      ...field('types', 'not checked, because this project has no TypeScript. To add it:'),
      `${' '.repeat(15)}${problem.command}`,
    ];
  }
  const { file, line, text } = problem;
  const lead = '     type error  ';
  const full = hanging(lead, `${pathOf(file)}:${line}  ${text}`, LINES_MAX);
  const lines =
    full.length <= rowsMax ? full : hanging(lead, `${file}:${line}  ${text}`, wideLines(TYPE_ROWS));
  return lines.map((each, index) =>
    index === 0 ? paint.open(lead) + each.slice(lead.length) : each,
  );
};
