/**
 * Runs schedules for the `play` page on the learner's or the reference's code, in a child of the grader. The code is
 * loaded again after every change.
 */
import type { Check } from '#checkpoint';
import { type Bundler, createBundler } from '../grading/bundle.ts';
import type { GraderHost } from '../grading/host.ts';
import { type Code, type Judgement, judgeReply } from '../grading/judge.ts';
import type { LoadProblem } from '../grading/result.ts';
import type { Runner } from '../grading/runner.ts';
import { findSmallest } from '../grading/smallest.ts';
import {
  isProblem,
  load,
  type LoadedCode,
  openRunner,
  subjectOf,
  type Target,
} from '../grading/target.ts';
import type { Reply } from '../grading/wire.ts';

/** The checks that play labs 07 and 15, as a path from the root of the kit. */
export const PLAY_CHECKPOINT = 'labs/harness/play/checkpoint.ts';

/** The part of loaded code that is needed to play an input. */
export interface PlayableCode {
  readonly code: Code;
  readonly runner: Pick<Runner, 'observe'>;
}

export interface Player {
  /** Returns the loaded code, or the reason why it cannot be loaded. */
  ready(): Promise<LoadedCode | LoadProblem>;
  /** The code has changed. A run of the old code throws, and the new code is loaded when it is asked for. */
  renew(): void;
  close(): Promise<void>;
}

/**
 * Wraps a runner so that it closes on `signal`, and throws from then on. A plain closed runner would start a new child
 * for the next input, and nothing would end that child.
 */
const closingOn = (signal: AbortSignal, runner: Runner): Runner => {
  if (signal.aborted) runner.close();
  signal.addEventListener('abort', () => runner.close());
  return {
    ...runner,
    load: (scripts) => (signal.aborted ? Promise.reject(signal.reason) : runner.load(scripts)),
    async *observe(...request) {
      signal.throwIfAborted();
      for await (const reply of runner.observe(...request)) {
        signal.throwIfAborted();
        yield reply;
      }
    },
  };
};

export const createPlayer = (
  host: GraderHost,
  given: Target,
  checkpoint = PLAY_CHECKPOINT,
): Player => {
  const target: Target = { ...given, checkpoint };
  let bundler: Bundler | undefined;
  let loading: Promise<LoadedCode | LoadProblem> | undefined;
  /** The latest load. Loads run in sequence, because the bundler serves one at a time. */
  let last: Promise<unknown> = Promise.resolve();
  let outdated = new AbortController();

  const start = async (signal: AbortSignal): Promise<LoadedCode | LoadProblem> => {
    signal.throwIfAborted();
    const subject = subjectOf(host.files, target);
    if (isProblem(subject)) return subject;
    bundler ??= await createBundler(host, subject);
    const runner = closingOn(signal, await openRunner(host, target, subject));
    const found = await load(host, target, subject, bundler, [runner]);
    if (found.ok) return found.children[0]!;
    runner.close();
    return found.problem;
  };

  const renew = (): void => {
    outdated.abort();
    [loading, outdated] = [undefined, new AbortController()];
  };

  return {
    ready() {
      const { signal } = outdated;
      loading ??= last.then(() => start(signal));
      last = loading.catch(() => undefined);
      return loading;
    },
    renew,
    async close() {
      renew();
      await last;
      await bundler?.dispose();
    },
  };
};

/** What the code did, and what that means. */
export interface JudgedRun {
  readonly reply: Reply;
  readonly judgement: Judgement;
}

/** Plays one input. */
export const perform = async (
  { code, runner }: PlayableCode,
  check: Check,
  input: unknown,
): Promise<JudgedRun> => {
  for await (const reply of runner.observe(check.id, [input])) {
    return { reply, judgement: judgeReply(code, check, input, reply) };
  }
  throw new Error('a request was not answered');
};

/** The smallest input that breaks the same law; undefined if this one breaks none. */
export const smallest = async <Input>(
  loaded: LoadedCode,
  check: Check,
  input: Input,
): Promise<Input | undefined> => {
  const { judgement } = await perform(loaded, check, input);
  if (!('finding' in judgement)) return undefined;
  const found = { input, index: 0, failure: judgement };
  const small = await findSmallest(loaded.code, loaded.runner, check, found, () => true);
  return (small ?? found).input as Input;
};
