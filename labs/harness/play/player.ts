/** Somebody's code in the grader's child process, loaded anew after every change, and what it makes of schedules. */
import type { Check } from '#checkpoint';
import { type Bundler, createBundler } from '../grading/bundle.ts';
import { type Judgement, judgeReply } from '../grading/judge.ts';
import { diskFiles } from '../grading/node/files.ts';
import { nodeHost } from '../grading/node/host.ts';
import type { LoadProblem } from '../grading/result.ts';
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

export interface Player {
  /** The code, loaded; or why it cannot be. */
  ready(): Promise<LoadedCode | LoadProblem>;
  /** The code has changed: it is loaded anew when it is asked for. */
  renew(): void;
  close(): Promise<void>;
}

export const createPlayer = (
  given: Target,
  checkpoint = 'labs/harness/play/checkpoint.ts',
): Player => {
  const target: Target = { ...given, checkpoint };
  let bundler: Bundler | undefined;
  let loading: Promise<LoadedCode | LoadProblem> | undefined;

  const start = async (): Promise<LoadedCode | LoadProblem> => {
    const subject = subjectOf(diskFiles, target);
    if (isProblem(subject)) return subject;
    bundler ??= await createBundler(nodeHost, subject);
    const runner = await openRunner(nodeHost, target, subject);
    const found = await load(nodeHost, target, subject, bundler, [runner]);
    if (found.ok) return found.children[0]!;
    runner.close();
    return found.problem;
  };

  const renew = async (): Promise<void> => {
    const before = loading;
    loading = undefined;
    const loaded = await before?.catch(() => undefined);
    if (loaded && 'runner' in loaded) loaded.runner.close();
  };

  return {
    ready: () => (loading ??= start()),
    renew: () => void renew(),
    async close() {
      await renew();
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
  { code, runner }: LoadedCode,
  check: Check,
  input: unknown,
): Promise<JudgedRun> => {
  for await (const reply of runner.observe(check.id, [input])) {
    return { reply, judgement: judgeReply(code, check, input, reply) };
  }
  throw new Error('a request was not answered');
};

/** The smallest input that fails as this one does; undefined if this one does not fail. */
export const smallest = async <Input>(
  loaded: LoadedCode,
  check: Check,
  input: Input,
): Promise<Input | undefined> => {
  const { judgement } = await perform(loaded, check, input);
  if (judgement.verdict !== 'fail') return undefined;
  const found = { input, index: 0, failure: judgement };
  const small = await findSmallest(loaded.code, loaded.runner, check, found, () => true);
  return (small ?? found).input as Input;
};
