/** What is graded, and on which terms: from a folder to code that is loaded into a child. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createRandom } from '#reference/sim/random.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Draw } from '#checkpoint';
import { isOfClass } from '../context/class-file.ts';
import { type Bundle, bundleOnce, type Bundler, type Unloadable } from './bundle.ts';
import type { BuiltIn } from './child/built-ins.ts';
import type { Sandbox } from './sandbox.ts';
import { type Code, oneLine, wordsOfThrown } from './judge.ts';
import { kitOf } from './kit.ts';
import type { Bundled, Written } from './others.ts';
import type { LoadProblem, Where } from './result.ts';
import { createRunner, type Runner } from './runner.ts';
import {
  ANSWERS,
  type Edit,
  folderSubject,
  referenceSubject,
  type Subject,
  withoutAnswers,
} from './subject.ts';
import type { Limits, Reply } from './wire.ts';

/** A folder of parts, or the reference's reading of them. */
export type Source =
  | { readonly folder: string; readonly reference?: never }
  | { readonly reference: true; readonly folder?: never };

/** What is graded. */
export type Target = Source & {
  readonly lab: Lab;
  /** How the result calls it: `mine`, `solution`, `reference` or a path. */
  readonly subject: string;
  /** Changes made in memory: a mutant is the solution with one. */
  readonly edits?: readonly Edit[];
  /** The checkpoint's module from the project's root, if it is not in the lab's own folder. */
  readonly checkpoint?: string;
  readonly limits?: Partial<Limits>;
  /** The learner's other labs, whose layers are in place of the reference's. */
  readonly others?: readonly Written[];
  /** Waits for a debugger and lifts the limits of time. */
  readonly debug?: boolean;
  /** Processes that share the checks; as many as this computer can use, if not said. */
  readonly children?: number;
  /** What keeps the code from files, the network and other programs; nothing, if not said. */
  readonly sandbox?: Sandbox;
  /** Missing built-ins whose use the child reports as an error. */
  readonly traps?: readonly BuiltIn[];
};

/** The seeds of a run. */
export interface Seeds {
  /** Of this run: up to 16 letters or digits, for it stands in tokens. */
  readonly seed: string;
  /** Of this learner. */
  readonly ownSeed: string;
}

/** Code that loaded, and a child that has it. */
export interface Loaded {
  readonly lab: Lab;
  readonly code: Code;
  readonly bundle: Bundle;
  readonly runner: Runner;
}

export const isProblem = (subject: Subject | LoadProblem): subject is LoadProblem =>
  'kind' in subject;

export const subjectOf = ({ lab, folder, edits }: Target): Subject | LoadProblem =>
  folder === undefined ? referenceSubject(lab, edits) : folderSubject(lab, folder, edits);

/** The text of `answers.ts`, good enough to search it; empty if the file cannot be read. */
export const answersIn = (folder: string): string => {
  try {
    // Byte by byte, and without the zeros of UTF-16: any encoding that an editor saves.
    return readFileSync(path.join(folder, ANSWERS), 'latin1').replaceAll('\0', '');
  } catch {
    return '';
  }
};

/** Only the first release put `questions.ts` into a learner's folder, where `answers.ts` imported it. */
const isEarlier = (folder: string): boolean =>
  existsSync(path.join(folder, 'questions.ts')) || answersIn(folder).includes('./questions.');

/** @param folder the learner's: outside a class, its answers decide which questions are asked. */
export const drawFor = ({ id }: Check, { seed, ownSeed }: Seeds, folder?: string): Draw => ({
  random: createRandom(seed).fork(id),
  own: createRandom(ownSeed).fork(id),
  isEarlier: folder !== undefined && !isOfClass(ownSeed) && isEarlier(folder),
});

const problemOfLoading = ({ locate }: Bundle, reply: Reply): LoadProblem => {
  if (reply.kind === 'died') {
    return { kind: reply.how, reason: `the code ${reply.reason} while it was loaded` };
  }
  if (reply.kind !== 'threw' && reply.kind !== 'unfinished') throw new Error(reply.kind);
  const where = locate(reply.stack);
  const at = where ? `${where.file}:${where.line} ` : '';
  const words =
    reply.kind === 'threw'
      ? wordsOfThrown(reply.name, reply.message)
      : `reaches task ${reply.task} while it loads`;
  const reason = oneLine(`${at}${words}`);
  return { kind: 'threw', reason, ...(where && { where }) };
};

/**
 * A child of the lab's kit, to be loaded: it gets ready meanwhile. The caller closes it.
 *
 * @throws Error if the kit is at fault.
 */
export const openRunner = async (target: Target, { trusted }: Subject): Promise<Runner> => {
  const {
    lab,
    checkpoint = `labs/${lab.name}/checkpoint.ts`,
    limits,
    sandbox,
    debug = false,
  } = target;
  const others = (target.others ?? []).map((other) => other.lab.number);
  const kit = await kitOf(checkpoint, undefined, others.length > 0);
  return createRunner({
    kit,
    others,
    trusted,
    debug,
    traps: target.traps,
    ...(limits && { limits }),
    ...(sandbox && { sandbox }),
  });
};

/** The same code in each of several children. */
export interface LoadedAll {
  readonly ok: true;
  readonly bundle: Bundle;
  readonly children: readonly Loaded[];
}

/** Why files did not load, and the line of `answers.ts` that was running. */
interface Failed extends Unloadable {
  readonly origin?: Where | undefined;
}

/** The topmost line of `answers.ts` in a stack. */
const originOf = ({ locate }: Bundle, stack: string): Where | undefined =>
  stack
    .split('\n')
    .map(locate)
    .find((where) => where?.file === ANSWERS);

/** A problem that the code alone does not have. Its reason begins with `answers.ts`. */
const problemOfAnswers = ({ problem, origin }: Failed): Required<LoadProblem> => {
  const { kind, reason } = problem;
  if (problem.where?.file === ANSWERS)
    return { kind, reason: oneLine(reason), where: problem.where };
  const where = origin ?? problem.where ?? { file: ANSWERS, line: 1 };
  const line = origin ? `:${origin.line}` : '';
  return { kind, reason: oneLine(`${ANSWERS}${line} cannot be loaded: ${reason}`), where };
};

/**
 * Bundles the files and loads them into every child. If only `answers.ts` stands in the way, the code is loaded without
 * it, and the subject of each child has the `answersProblem`.
 *
 * @throws Error if the kit is at fault.
 */
export const load = async (
  target: Target,
  subject: Subject,
  bundler: Bundler,
  runners: readonly Runner[],
  others: readonly Bundled[] = [],
): Promise<LoadedAll | Unloadable> => {
  const besides = others.map(({ lab, bundle: { script, filename } }) => [
    lab.number,
    { script, filename },
  ]);
  const start = async (
    loaded: Subject,
    bundle: Bundle | Unloadable,
  ): Promise<LoadedAll | Failed> => {
    if (!bundle.ok) return bundle;
    const script = target.debug === true ? bundle.mapped() : bundle.script;
    const parts = { script, filename: bundle.filename, others: Object.fromEntries(besides) };
    const replies = await Promise.all(runners.map((runner) => runner.load(parts)));
    const reply = replies.find((each) => each !== undefined);
    if (reply) {
      const origin = 'stack' in reply ? originOf(bundle, reply.stack) : undefined;
      return { ok: false, problem: problemOfLoading(bundle, reply), code: bundle.code, origin };
    }
    const code = { subject: loaded, bundle };
    const children = runners.map((runner) => ({ lab: target.lab, code, bundle, runner }));
    return { ok: true, bundle, children };
  };

  const alone = withoutAnswers(subject);
  if (subject.answersProblem) return start(alone, await bundleOnce(alone));
  const bundle = await bundler.rebuild();
  const whole = await start(subject, bundle);
  if (whole.ok || subject.parts['answers'] !== ANSWERS) return whole;
  // The answers may call the code, so only a line that the bundler refuses is surely the code's fault.
  if (!bundle.ok && Object.values(alone.parts).includes(bundle.problem.where?.file ?? ''))
    return whole;
  const answersProblem = problemOfAnswers(whole);
  return start({ ...alone, answersProblem }, { ...(await bundleOnce(alone)), code: whole.code });
};
