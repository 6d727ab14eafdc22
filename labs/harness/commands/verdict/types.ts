/**
 * Adds a type error to the verdict of `npm run lab`. The loader strips types without checking them. So after a failure,
 * and in `watch` also after a pass, the compiler checks the learner's files in a separate process. The verdict is
 * printed meanwhile.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { wordsToRun } from '#start/built.mjs';
import { INSTALL } from '#start/typed-in-clone.mjs';
import type { Lab } from '#labs/catalog.ts';
import {
  hasBrokenAnswers,
  needsNewerNode,
  OUT_OF_STEPS,
  type CheckResult,
  type Result,
} from '../../grading/result.ts';
import { ANSWERS } from '../../grading/subject.ts';
import { field, hanging, type Paint } from '#labs/harness/context/layout.ts';
import { wideLines } from './room.ts';
import { missingTools } from '../../context/tools.ts';

/** A type error. */
export interface TypeProblem {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** The types were not checked: the project lacks a package, or the compiler crashed. */
export interface Unchecked {
  readonly reason: string;
  /** The command that may repair it. */
  readonly command: string;
}

export type TypeFinding = TypeProblem | Unchecked;

export interface TypeCheck {
  /** Starts the compiler at the first failed check, while the other checks still run. */
  readonly onCheck: (check: CheckResult) => void;
  /**
   * The type error in the file that is shown with the failure, or else in any file. undefined: there is none, or the
   * compiler was stopped. It can be asked once.
   */
  problemOf(result: Result): Promise<TypeFinding | undefined>;
  stop(): void;
}

const CHILD = 'labs/harness/commands/verdict/types-child.ts';

const CRASHED: Unchecked = {
  reason: 'the compiler crashed. If it does so again',
  command: INSTALL,
};

/** An endless loop names its own cause, and the compiler would only complain about the code behind it. */
const namesCause = (failure: { readonly reason?: string }): boolean =>
  needsNewerNode(failure) || OUT_OF_STEPS.test(failure.reason ?? '');

const mayBeOfTypes = (check: CheckResult): boolean =>
  check.verdict === 'fail' && !hasBrokenAnswers(check) && !namesCause(check);

/**
 * Whether a type check is useful: something failed without naming its own cause, or all checks pass and a type error
 * would be the last thing that is wrong.
 */
export const wantsTypes = ({ problem, checks }: Result): boolean => {
  if (problem) return problem.kind !== 'syntax' && !namesCause(problem);
  return checks.some(mayBeOfTypes) || checks.every(({ verdict }) => verdict === 'pass');
};

/** Where a learner waits for the compiler, a busy computer must still give it a good share. */
const PRIORITY_IF_AWAITED = 5;

/**
 * Lowers the compiler's priority, because the child processes of the checks run at the same time and need the cores
 * more.
 */
const stepBack = ({ pid }: ChildProcess, isInBackground: boolean): void => {
  const priority = isInBackground ? constants.priority.PRIORITY_BELOW_NORMAL : PRIORITY_IF_AWAITED;
  try {
    if (pid !== undefined) setPriority(pid, priority);
  } catch {
    // The process has already ended, or has a lower priority.
  }
};

interface Compiler {
  readonly input: NodeJS.WritableStream;
  /** The compiler's last answer, which is known after the end of the input. */
  readonly answer: Promise<TypeFinding | undefined>;
}

const startCompiler = async (
  folder: string,
  files: readonly string[],
  signal: AbortSignal,
  isInBackground: boolean,
): Promise<Compiler> => {
  // The compiler process needs no source maps, because nobody reads its stack traces.
  const program = wordsToRun(CHILD).filter((word) => word !== '--enable-source-maps');
  const codeFiles = files.filter((file) => file !== ANSWERS);
  const child = spawn(process.execPath, [...program, folder, ...codeFiles], {
    stdio: ['pipe', 'pipe', 'ignore'],
    signal,
    killSignal: 'SIGKILL',
  });
  stepBack(child, isInBackground);
  const lastAnswer = async (): Promise<TypeFinding | undefined> => {
    const [text, [code]] = await Promise.all([readAll(child.stdout), once(child, 'close')]);
    if (code !== 0) throw new Error(`the compiler ended with ${code}`);
    return (JSON.parse(text.trim().split('\n').at(-1)!) as TypeProblem | null) ?? undefined;
  };
  const answer = lastAnswer().catch(() => (signal.aborted ? undefined : CRASHED));
  return { input: child.stdin.on('error', () => {}), answer };
};

/** The type check of one grading of that folder. No process starts before it is needed. */
export const createTypeCheck = (
  { files }: Lab,
  folder: string,
  isInBackground = false,
): TypeCheck => {
  const command = missingTools(['@types/node']);
  const stopped = new AbortController();
  const stop = (): void => {
    process.off('exit', stop);
    stopped.abort();
  };
  process.once('exit', stop);
  let compiler: Promise<Compiler> | undefined;
  let asked = '';

  const filesFor = (failed: CheckResult | undefined): readonly string[] => {
    const shown = files.filter((file) => file === failed?.where?.file);
    return (shown.length > 0 ? shown : files).filter((file) => existsSync(join(folder, file)));
  };
  const ask = async (names: readonly string[]): Promise<Compiler> => {
    const started = await (compiler ??= startCompiler(
      folder,
      files,
      stopped.signal,
      isInBackground,
    ));
    const line = `${JSON.stringify(names)}\n`;
    if (line !== asked) started.input.write(line);
    asked = line;
    return started;
  };

  return {
    onCheck(check) {
      if (!mayBeOfTypes(check) || compiler || command !== undefined) return;
      // An error can be ignored here, because `problemOf` throws it later.
      ask(filesFor(check)).catch(() => {});
    },
    async problemOf({ checks }) {
      if (command !== undefined)
        return { reason: 'this project lacks @types/node. To add it', command };
      const names = filesFor(checks.find(({ verdict }) => verdict === 'fail'));
      if (names.length === 0) return undefined;
      const { input, answer } = await ask(names);
      input.end();
      return answer;
    },
    stop,
  };
};

const LINES_MAX = 2;

/**
 * The number of rows that the verdict leaves free for a type error. The verdict is printed before the compiler answers.
 */
export const TYPE_ROWS = 2;

/**
 * Formats a type error with its location, or the reason why types were not checked. If too few rows are free, the
 * folder is left out.
 */
export const typeLines = (
  problem: TypeFinding,
  pathOf: (file: string) => string,
  paint: Paint,
  rowsMax = Infinity,
): string[] => {
  if ('command' in problem) {
    return [
      ...field('types', `not checked: ${problem.reason}:`),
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
