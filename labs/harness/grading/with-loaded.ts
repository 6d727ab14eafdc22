/** The code of a target in a child, for as long as it is used. */
import { createBundler } from './bundle.ts';
import type { GraderHost } from './host.ts';
import type { BundledLab } from './others.ts';
import type { LoadProblem } from './result.ts';
import { isProblem, load, type LoadedCode, openRunner, subjectOf, type Target } from './target.ts';

/**
 * Bundles and loads; closes all of it when `use` is done.
 *
 * @param others the same as in the target, bundled.
 * @param open gives the child; by default, a new one.
 * @returns what `use` gives, or why the code cannot be loaded.
 * @throws Error if an edit does not apply, or the kit is at fault.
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
