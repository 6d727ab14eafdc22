/**
 * A check `with mine`: graded among the learner's other layers. One that fails there and passes among the
 * reference's layers is blocked, and names the line of the other lab.
 */
import path from 'node:path';
import type { Check, Finding } from '#checkpoint';
import { gradeCheck, notPassed, type GradeOptions } from './check.ts';
import { blame, type BrokenLab, type BundledLab, isBundled, placeOf } from './others.ts';
import type { CheckResult, SourceLine } from './result.ts';
import type { LoadedCode } from './target.ts';
import { whereIs } from './where.ts';

/** A line of another lab, named from the graded folder: `../lab-07-gossip-sync/log.ts`. */
const seenFrom = (base: string, folder: string, { file, ...where }: SourceLine): SourceLine => ({
  file: path.relative(base, path.join(folder, file)).replaceAll('\\', '/'),
  ...where,
});

/** The code as it is graded among those: a stack leads to the line of whichever lab it was. */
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
    `passes among the reference's layers; with your lab ${lab.number} in place: ${words}`,
    'blocked',
  ),
  blockedBy: lab.number,
  ...(where && { where }),
  ...(finding && { finding }),
});

/** What went wrong among the layers of that lab, and its line; its main function, if no stack names one. */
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

/** Grades one check among the learner's other layers. What the check itself throws is a defect. */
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
  // Only several of them together are in the way: the last one stands on the others.
  return blockedBy(loaded, check, bundled.at(-1)!, together!);
};
