/**
 * Grades a check `with mine`, which means together with the learner's other layers. If the check fails with those
 * layers but passes with the reference's layers, its verdict is `blocked`, and points to a line in the other lab.
 */
import path from 'node:path';
import type { Check, Finding } from '#checkpoint';
import { gradeCheck, notPassed, type GradeOptions } from './check.ts';
import { blame, type BrokenLab, type BundledLab, isBundled, placeOf } from './others.ts';
import type { CheckResult, SourceLine } from './result.ts';
import type { LoadedCode } from './target.ts';
import { whereIs } from './where.ts';

/** Makes the path of a line in another lab relative to the graded folder: `../lab-07-gossip-sync/log.ts`. */
const seenFrom = (base: string, folder: string, { file, ...where }: SourceLine): SourceLine => ({
  file: path.relative(base, path.join(folder, file)).replaceAll('\\', '/'),
  ...where,
});

/** Returns code that runs with the layers of `others`, and that maps stack traces to lines in any of these labs. */
const among = (loaded: LoadedCode, others: readonly BundledLab[]): LoadedCode => {
  const { code, bundle, runner } = loaded;
  const { base } = code.subject;
  const labs = others.map(({ lab }) => lab.number);
  const locate = (stack: string): SourceLine | undefined => {
    const found = blame(stack, [{ subject: code.subject, bundle }, ...others]);
    return found && seenFrom(base, found.code.subject.base, found.where);
  };
  return {
    ...loaded,
    code: { ...code, bundle: { texts: bundle.texts, locate } },
    runner: {
      ...runner,
      observe: (check, inputs, _, standIns) => runner.observe(check, inputs, labs, standIns),
    },
  };
};

const blocked = (
  check: Check,
  { lab }: BundledLab | BrokenLab,
  words: string,
  where?: SourceLine,
  finding?: Finding,
) => ({
  ...notPassed(
    check,
    `passes with the reference's layers; with your lab ${lab.number} in place: ${words}`,
    'blocked',
  ),
  blockedBy: lab.number,
  ...(where && { where }),
  ...(finding && { finding }),
});

/**
 * Returns the result of a check that `other` blocks. It points to the failing line of that lab, or to the lab's main
 * function if no stack trace has such a line.
 */
const blockedBy = async (
  loaded: LoadedCode,
  check: Check,
  other: BundledLab,
  found: CheckResult,
) => {
  const { base } = loaded.code.subject;
  const { where, finding, reason = finding?.headline ?? found.verdict } = found;
  const isTheirs = where?.file.startsWith('..') === true;
  const place = whereIs(other.subject, other.bundle.texts, await placeOf(other.lab));
  const line = isTheirs ? where : seenFrom(base, other.subject.base, place);
  const words = reason.replace(`${line.file}:${line.line} `, '');
  return blocked(check, other, words, line, finding);
};

/** Grades one check with the learner's other layers. An exception from the check itself is a defect of the kit. */
export const gradeAmong = async (
  loaded: LoadedCode,
  others: readonly (BundledLab | BrokenLab)[],
  check: Check,
  terms: GradeOptions,
): Promise<CheckResult> => {
  const broken = others.find((other): other is BrokenLab => !isBundled(other));
  const bundled = others.filter(isBundled);
  const together = broken ? undefined : await gradeCheck(among(loaded, bundled), check, terms);
  if (together?.verdict === 'pass') return together;
  const alone = await gradeCheck(loaded, check, terms);
  if (alone.verdict !== 'pass') return alone;
  if (broken) {
    const { folder, problem } = broken;
    const where = problem.where && seenFrom(loaded.code.subject.base, folder, problem.where);
    return blocked(check, broken, problem.reason, where);
  }
  const suspects = bundled.filter(({ isSuspect }) => isSuspect);
  for (const other of new Set([...suspects, ...bundled])) {
    const found = await gradeCheck(among(loaded, [other]), check, terms);
    if (found.verdict !== 'pass') return blockedBy(loaded, check, other, found);
  }
  // Only a combination of labs fails. The last lab is reported, because it builds on the others.
  return blockedBy(loaded, check, bundled.at(-1)!, together!);
};
