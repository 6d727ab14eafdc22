/**
 * Defines the target of a grading run (the code, its lab and the settings), and loads that code into the children: the
 * processes or Web Workers that run it.
 */
import { createRandom } from '#reference/sim/random.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Draw } from '#checkpoint';
import { isOfClass } from '../context/seed-rules.ts';
import type { Sandbox } from '../context/sandbox.ts';
import { type Bundle, bundleOnce, type Bundler, type LoadFailure } from './bundle.ts';
import type { BuiltIn } from './child/built-ins.ts';
import type { GraderHost, HostFiles } from './host.ts';
import { type Code, oneLine } from './judge.ts';
import type { BundledLab, LabFolder } from './others.ts';
import type { LoadProblem, SourceLine } from './result.ts';
import { createRunner, type Runner } from './runner.ts';
import {
  ANSWERS,
  type Edit,
  folderSubject,
  referenceSubject,
  type Subject,
  withoutAnswers,
} from './subject.ts';
import { wordsOfThrown } from './thrown-words.ts';
import type { Limits, Reply, Script } from './wire.ts';

/** The source of the code to grade: a folder, or the reference. */
export type Source =
  | { readonly folder: string; readonly reference?: never }
  | { readonly reference: true; readonly folder?: never };

/** The code to grade, with its lab and the settings for running it. */
export type Target = Source & {
  readonly lab: Lab;
  /** The name of the code in the result: `mine`, `solution`, `reference` or a path. */
  readonly subject: string;
  /** Changes to the code, made in memory. A mutant is the solution with such an edit. */
  readonly edits?: readonly Edit[];
  /** The checkpoint's module as a path from the kit's root, if the module is not in the lab's own folder. */
  readonly checkpoint?: string;
  readonly limits?: Partial<Limits>;
  /** The learner's other labs, whose layers replace the reference's layers. */
  readonly others?: readonly LabFolder[];
  /** Whether the child waits for a debugger, and has no limit on steps or time. */
  readonly debug?: boolean;
  /** The number of children that share the checks. The default is one per core, up to the grader's `CHILDREN_MAX`. */
  readonly children?: number;
  /** The sandbox that blocks access to files, the network and other programs. The default is no sandbox. */
  readonly sandbox?: Sandbox;
  /** Missing built-ins whose use the child reports as an error. */
  readonly traps?: readonly BuiltIn[];
};

/** The seeds of a run. */
export interface Seeds {
  /**
   * The seed of this run. It has at most 16 letters, digits or underscores, because it is part of each replay token.
   */
  readonly seed: string;
  /** The learner's seed, which is the same in every run. */
  readonly ownSeed: string;
}

/** Code that has loaded successfully, with the runner of the child that holds it. */
export interface LoadedCode {
  readonly lab: Lab;
  readonly code: Code;
  readonly bundle: Bundle;
  readonly runner: Runner;
}

export const isProblem = (subject: Subject | LoadProblem): subject is LoadProblem =>
  'kind' in subject;

export const subjectOf = (
  files: HostFiles,
  { lab, folder, edits }: Target,
): Subject | LoadProblem =>
  folder === undefined
    ? referenceSubject(files, lab, edits)
    : folderSubject(files, lab, folder, edits);

/**
 * Creates the seeded random sources for a check.
 *
 * @param isEarlier Whether the first release created the learner's folder. This is ignored for a learner in a class.
 */
export const drawFor = ({ id }: Check, { seed, ownSeed }: Seeds, isEarlier = false): Draw => ({
  random: createRandom(seed).fork(id),
  own: createRandom(ownSeed).fork(id),
  isEarlier: isEarlier && !isOfClass(ownSeed),
});

const problemOfLoading = ({ locate }: Bundle, reply: Reply): LoadProblem => {
  if (reply.kind === 'died') {
    const where = reply.how === 'steps' ? locate(reply.stack ?? '') : undefined;
    const subject = where ? `${where.file}:${where.line}` : 'the code';
    const kind = reply.how === 'steps' ? 'time' : reply.how;
    return {
      kind,
      reason: `${subject} ${reply.reason} while it was loaded`,
      ...(where && { where }),
    };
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
 * Starts a child with the lab's kit script, and returns its runner without waiting until the child is ready. The caller
 * loads the code, and closes the runner.
 *
 * @throws Error if the kit has a defect.
 */
export const openRunner = async (
  host: GraderHost,
  target: Target,
  { trusted }: Subject,
): Promise<Runner> => {
  const {
    lab,
    checkpoint = `labs/${lab.name}/checkpoint.ts`,
    limits,
    sandbox,
    debug = false,
  } = target;
  const others = (target.others ?? []).map((other) => other.lab.number);
  const kit = await host.childScript(checkpoint, others.length > 0);
  return createRunner(host, {
    kit,
    others,
    trusted,
    debug,
    traps: target.traps,
    ...(limits && { limits }),
    ...(sandbox && { sandbox }),
  });
};

/** Returns the script that a child runs for this bundle. It counts steps if the target's lab states a budget. */
export const scriptFor = async ({ lab, debug }: Target, bundle: Bundle): Promise<Script> => {
  const { script, filename } = bundle;
  if (debug) return { script: bundle.mapped(), filename };
  if (!(await lab.checkpoint()).budget) return { script, filename };
  try {
    return bundle.counted();
  } catch (error) {
    // The child reports a syntax error that the bundler has missed, such as a wrong regular expression.
    if (error instanceof SyntaxError) return { script, filename };
    throw error;
  }
};

/** One bundle, loaded into each of several children. */
export interface LoadedChildren {
  readonly ok: true;
  readonly bundle: Bundle;
  readonly children: readonly LoadedCode[];
}

/** A failure to load, with the line of `answers.ts` that was running. */
interface FailedLoad extends LoadFailure {
  readonly origin?: SourceLine | undefined;
}

/** Returns the topmost line of `answers.ts` in a stack trace. */
const originOf = ({ locate }: Bundle, stack: string): SourceLine | undefined =>
  stack
    .split('\n')
    .map(locate)
    .find((where) => where?.file === ANSWERS);

/** Describes a load problem that occurs only with the answers. The reason always begins with `answers.ts`. */
const problemOfAnswers = ({ problem, origin }: FailedLoad): Required<LoadProblem> => {
  const { kind, reason } = problem;
  if (problem.where?.file === ANSWERS)
    return { kind, reason: oneLine(reason), where: problem.where };
  const where = origin ?? problem.where ?? { file: ANSWERS, line: 1 };
  const line = origin ? `:${origin.line}` : '';
  return { kind, reason: oneLine(`${ANSWERS}${line} cannot be loaded: ${reason}`), where };
};

/**
 * Bundles the files, and loads them into every child. If only `answers.ts` fails to load, the code is loaded without
 * that file, and the subject of each child has an `answersProblem`.
 *
 * @throws Error if the kit has a defect.
 */
export const load = async (
  host: GraderHost,
  target: Target,
  subject: Subject,
  bundler: Bundler,
  runners: readonly Runner[],
  others: readonly BundledLab[] = [],
): Promise<LoadedChildren | LoadFailure> => {
  const besides = await Promise.all(
    others.map(async ({ lab, bundle }) => [lab.number, await scriptFor(target, bundle)]),
  );
  const start = async (
    loaded: Subject,
    bundle: Bundle | LoadFailure,
  ): Promise<LoadedChildren | FailedLoad> => {
    if (!bundle.ok) return bundle;
    const parts = { ...(await scriptFor(target, bundle)), others: Object.fromEntries(besides) };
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
  if (subject.answersProblem) return start(alone, await bundleOnce(host, alone));
  const bundle = await bundler.rebuild();
  const whole = await start(subject, bundle);
  if (whole.ok || subject.parts['answers'] !== ANSWERS) return whole;
  // The answers may call the code, so only a bundler error in the code proves that the answers are not the cause.
  if (!bundle.ok && Object.values(alone.parts).includes(bundle.problem.where?.file ?? ''))
    return whole;
  const answersProblem = problemOfAnswers(whole);
  return start(
    { ...alone, answersProblem },
    { ...(await bundleOnce(host, alone)), code: whole.code },
  );
};
