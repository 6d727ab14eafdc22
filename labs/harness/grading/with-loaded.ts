/** Loads the code under test into a child of the grader (a process or worker), for the duration of one callback. */
import { createBundler } from './bundle.ts';
import type { GraderHost } from './host.ts';
import type { BundledLab } from './others.ts';
import type { LoadProblem } from './result.ts';
import { isProblem, load, type LoadedCode, openRunner, subjectOf, type Target } from './target.ts';

/**
 * Bundles and loads the code, calls `use`, and then closes the runner and the bundler.
 *
 * @param others The bundles of the labs in `target.others`.
 * @param open Returns the runner. The default starts a new child.
 * @returns The result of `use`, or the reason why the code cannot be loaded.
 * @throws Error if an edit does not apply, or the kit has a defect.
 */
export const withLoaded = async <Value>(
  host: GraderHost,
  target: Target,
  use: (loaded: LoadedCode) => Promise<Value>,
  others: readonly BundledLab[] = [],
  open: typeof openRunner = openRunner,
): Promise<
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: LoadProblem }
> => {
  const subject = subjectOf(host.files, target);
  if (isProblem(subject)) return { ok: false, problem: subject };
  const bundler = await createBundler(host, subject);
  try {
    const runner = await open(host, target, subject);
    try {
      const loaded = await load(host, target, subject, bundler, [runner], others);
      if (!loaded.ok) return { ok: false, problem: loaded.problem };
      return { ok: true, value: await use(loaded.children[0]!) };
    } finally {
      runner.close();
    }
  } finally {
    await bundler.dispose();
  }
};
