/**
 * Finds the failures caused by a built-in that the host lacks, and reports that as their reason.
 *
 * The error message is not enough: the code may catch the error, and `map is not a function` can be about a Set or an
 * iterator. The failed checks therefore run again, in a child process with traps: getters that report each read of a
 * missing built-in. That run changes no verdict.
 */
import type { Check } from '#checkpoint';
import type { Bundle } from './bundle.ts';
import { type BuiltIn, ITERATORS, missingBuiltIns, TRAPPED } from './child/built-ins.ts';
import type { GraderHost } from './host.ts';
import type { CheckResult, Result, SourceLine } from './result.ts';
import { inputsOf } from './run.ts';
import type { Subject } from './subject.ts';
import { openRunner, scriptFor, type Seeds, type Target } from './target.ts';
import type { Reply } from './wire.ts';

/** Returns whether the sources may depend on a built-in. Code that tests whether the built-in exists does not count. */
const mayNeed = ({ owner, member }: BuiltIn, sources: string, failures: string): boolean => {
  const has = (pattern: string): boolean => new RegExp(pattern).test(sources);
  if (failures.includes(`${member} is not a function`)) return true;
  // The bundler translates `using` into code that reads this symbol.
  if (member === 'dispose' && has('\\busing \\w+ *[=:]')) return true;
  // Arrays have methods with the same names as those of iterators.
  if (owner === ITERATORS) return has(`(keys|values|entries)\\(\\)\\s*\\.${member}\\b`);
  if (
    has(
      `typeof [^=;\\n]*\\b${member}\\b|\\b${member}['"] in |\\.${member}\\s*(\\?|\\|\\||&&|[!=]=)|if \\(!?[\\w.]+\\.${member}\\)`,
    )
  )
    return false;
  if (owner === 'globalThis') return has(`\\b${member}\\b(?!<)`);
  return has(`${owner.endsWith('.prototype') ? '' : owner}\\.${member}\\b`);
};

const wordsOf = (
  host: GraderHost,
  { owner, member }: BuiltIn,
  { file, line }: SourceLine,
): string => {
  const name = owner === 'globalThis' ? member : `${owner}.${member}`;
  return `${file}:${line} uses ${name}, which ${host.name} lacks; Node.js 26 from nodejs.org has it`;
};

interface GradedCode {
  readonly target: Target;
  readonly subject: Subject;
  readonly bundle: Bundle;
  readonly checks: readonly Check[];
  readonly seeds: Seeds;
}

/** Replaces the reason of each failure that uses a missing built-in. Verdicts and points stay the same. */
export const withMissingBuiltIns = async (
  host: GraderHost,
  result: Result,
  graded: GradedCode,
): Promise<Result> => {
  const { target, subject, bundle, seeds } = graded;
  const failed = result.checks.filter(({ verdict }) => verdict === 'fail');
  if (failed.length === 0 || target.debug) return result;
  const [sources, failures] = [[...bundle.texts.values()].join('\n'), JSON.stringify(failed)];
  const traps = missingBuiltIns().filter((builtIn) => mayNeed(builtIn, sources, failures));
  if (traps.length === 0) return result;

  const trappedIn = (reply: Reply) => {
    if (reply.kind !== 'threw' || reply.name !== TRAPPED) return undefined;
    const [builtIn, where] = [traps[Number(reply.message)], bundle.locate(reply.stack)];
    return builtIn && where && { reason: wordsOf(host, builtIn, where), where };
  };
  const runner = await openRunner(host, { ...target, traps }, subject);
  const explained = async (failure: CheckResult): Promise<CheckResult> => {
    const check = graded.checks.find(({ id }) => id === failure.id)!;
    const inputs = inputsOf(check, seeds, subject).slice(0, failure.tried);
    for await (const reply of runner.observe(check.id, inputs, [], failure.standIns)) {
      const trapped = trappedIn(reply);
      if (!trapped) continue;
      // The finding is dropped, because it is only a consequence of the missing built-in.
      const { finding: _, events: __, ...rest } = failure;
      return { ...rest, ...trapped };
    }
    return failure;
  };
  try {
    const unloaded = await runner.load(await scriptFor(target, bundle));
    if (unloaded) {
      const trapped = trappedIn(unloaded);
      const checks = result.checks.map((each) =>
        failed.includes(each) && each.tried === 0
          ? { ...each, ...(trapped && { reason: trapped.reason }) }
          : each,
      );
      return {
        ...result,
        checks,
        ...(result.problem && { problem: { ...result.problem, ...trapped } }),
      };
    }
    const checks: CheckResult[] = [];
    for (const each of result.checks)
      checks.push(failed.includes(each) ? await explained(each) : each);
    return { ...result, checks };
  } finally {
    runner.close();
  }
};
