/** What is graded, and on which terms: from a folder to code that is loaded into a child. */
import { createRandom } from '#reference/sim/random.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Draw } from '#checkpoint';
import { isOfClass } from '../context/class-seed.ts';
import type { Sandbox } from '../context/sandbox.ts';
import { type Bundle, bundleOnce, type Bundler, type LoadFailure } from './bundle.ts';
import type { BuiltIn } from './child/built-ins.ts';
import type { GraderHost, HostFiles } from './host.ts';
import { type Code, oneLine, wordsOfThrown } from './judge.ts';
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
  readonly others?: readonly LabFolder[];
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

/** @param isEarlier Whether the learner's folder began with the first release. In a class, that changes nothing. */
export const drawFor = ({ id }: Check, { seed, ownSeed }: Seeds, isEarlier = false): Draw => ({
  random: createRandom(seed).fork(id),
  own: createRandom(ownSeed).fork(id),
  isEarlier: isEarlier && !isOfClass(ownSeed),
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

/** The same code in each of several children. */
export interface LoadedChildren {
  readonly ok: true;
  readonly bundle: Bundle;
  readonly children: readonly LoadedCode[];
}

/** Why files did not load, and the line of `answers.ts` that was running. */
interface FailedLoad extends LoadFailure {
  readonly origin?: SourceLine | undefined;
}

/** The topmost line of `answers.ts` in a stack. */
const originOf = ({ locate }: Bundle, stack: string): SourceLine | undefined =>
  stack
    .split('\n')
    .map(locate)
    .find((where) => where?.file === ANSWERS);

/** A problem that the code alone does not have. Its reason begins with `answers.ts`. */
const problemOfAnswers = ({ problem, origin }: FailedLoad): Required<LoadProblem> => {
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
  host: GraderHost,
  target: Target,
  subject: Subject,
  bundler: Bundler,
  runners: readonly Runner[],
  others: readonly BundledLab[] = [],
): Promise<LoadedChildren | LoadFailure> => {
  const besides = others.map(({ lab, bundle: { script, filename } }) => [
    lab.number,
    { script, filename },
  ]);
  const start = async (
    loaded: Subject,
    bundle: Bundle | LoadFailure,
  ): Promise<LoadedChildren | FailedLoad> => {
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
  if (subject.answersProblem) return start(alone, await bundleOnce(host, alone));
  const bundle = await bundler.rebuild();
  const whole = await start(subject, bundle);
  if (whole.ok || subject.parts['answers'] !== ANSWERS) return whole;
  // The answers may call the code, so only a line that the bundler refuses is surely the code's fault.
  if (!bundle.ok && Object.values(alone.parts).includes(bundle.problem.where?.file ?? ''))
    return whole;
  const answersProblem = problemOfAnswers(whole);
  return start(
    { ...alone, answersProblem },
    { ...(await bundleOnce(host, alone)), code: whole.code },
  );
};
