/**
 * Grades the jobs of the workbench page one after the other. It keeps the grader between them, because a second
 * bundling is much faster.
 */
import { createGraderOn, type Grader } from '../../../harness/grading/grader.ts';
import type { CheckResult } from '../../../harness/grading/result.ts';
import type { Target } from '../../../harness/grading/target.ts';
import { explainCheck } from '../../../harness/verdict/check.ts';
import { verdictOf } from '../../../harness/verdict/verdict.ts';
import type { GraderApi, Texts } from '../protocol.ts';
import type { MemoryHost } from './host.ts';

export const createRegrading = (
  host: MemoryHost,
  target: Target,
): Pick<GraderApi, 'grade' | 'prepare'> => {
  const { lab } = target;
  let kept: { readonly names: string; readonly grader: Grader } | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  let latest = new AbortController();

  /**
   * Returns the kept grader, or a new one if the list of the lab's files has changed, because a grader bundles only the
   * files that were there at its first grading.
   */
  const graderFor = async (files: Texts): Promise<Grader> => {
    host.files.write(files);
    const names = lab.files.filter((name) => name in files).join();
    if (kept?.names !== names) {
      await kept?.grader.close();
      kept = { names, grader: createGraderOn(host, target) };
    }
    return kept.grader;
  };

  return {
    async grade({ files, first, ...options }, report) {
      latest.abort();
      const { signal } = (latest = new AbortController());
      const onCheck = (check: CheckResult): void => report(explainCheck(check, lab));
      const early = first !== undefined && { first: { check: first, onResult: onCheck } };
      const graded = queue.then(async () => {
        signal.throwIfAborted();
        return (await graderFor(files)).grade({ ...options, ...early, onCheck, signal });
      });
      queue = graded.catch(() => {});
      // A page has no command `watch` to offer as the next step.
      return verdictOf(await graded, lab, { watching: true });
    },
    prepare: () => void (queue = queue.then(() => kept?.grader.prepare())),
  };
};
