/**
 * Grades all checks of a lab. It distributes them among the children (the processes or Web Workers that run the
 * learner's code). Then it adds remarks, which come from probes (extra inputs that cost no points), the lab's figure (a
 * measured number to beat), and which rules of a failed check hold.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Check, Figure } from '#checkpoint';
import { gradeAmong } from './blocked.ts';
import { gradeCheck, notPassed, type GradeOptions, type Shrink } from './check.ts';
import { figureOf } from './figure.ts';
import type { GraderHost } from './host.ts';
import type { BrokenLab, BundledLab } from './others.ts';
import type { OwnCheck } from './own.ts';
import { remarksOn } from './remarks.ts';
import type { CheckResult, Remark } from './result.ts';
import { rulesOf } from './rules.ts';
import type { LoadedCode } from './target.ts';

/** Changes a failure to `unfinished` if the check depends on a check whose task is not written yet. */
const waiting = (
  result: CheckResult,
  { after = [] }: Check,
  results: readonly CheckResult[],
): CheckResult => {
  const awaited = results.find(({ id, verdict }) => verdict === 'unfinished' && after.includes(id));
  if (result.verdict !== 'fail' || !awaited) return result;
  const { id, verb, law, points, pointsMax, tried } = result;
  const head = { id, verb, law, points, pointsMax, tried, waitsFor: awaited.id };
  return { ...head, verdict: 'unfinished', reason: `waits for ${awaited.id}` };
};

/** Returns the result of a check that could not run, because of this computer or because of a defect in the kit. */
export const unable = (host: GraderHost, check: Check, error: unknown): CheckResult => {
  const known = host.explain(error);
  const isComputer = known instanceof Fault && known.code === 'environment';
  return notPassed(check, messageOf(known), isComputer ? 'environment' : 'defect');
};

/** Grades the checks from a queue that all children share. The results are in the order of the checks. */
export const gradeAll = async (
  host: GraderHost,
  children: readonly LoadedCode[],
  others: readonly (BundledLab | BrokenLab)[],
  checks: readonly Check[],
  own: OwnCheck | undefined,
  terms: GradeOptions,
) => {
  /** The shrinking that has not been done, by check. */
  const postponed = new Map<Check | undefined, Shrink>();

  /** Grades a check in this child, or only finishes its postponed `shrink`. */
  const gradeWith = async (
    child: LoadedCode,
    check: Check,
    shrink?: Shrink,
  ): Promise<CheckResult> => {
    if (check === own?.check && own.unread) return { ...notPassed(check, ''), ...own.unread };
    const postpone = (later: Shrink): void =>
      void postponed.set(check, (free) => gradeWith(free, check, later));
    const mayBeHidden = terms.showsOneFailure && check.id !== terms.first?.check;
    const grade = (): Promise<CheckResult> =>
      others.length === 0
        ? gradeCheck(child, check, terms, mayBeHidden ? postpone : undefined)
        : gradeAmong(child, others, check, terms);
    const attempt = (): Promise<CheckResult> => (shrink ?? grade)(child);
    return attempt().catch((error: unknown) => {
      const result = unable(host, check, error);
      if (result.verdict !== 'environment') return result;
      // Retry once, because a lack of memory may be temporary.
      return attempt().catch((again: unknown) => unable(host, check, again));
    });
  };
  const first = checks.find(({ id }) => id === terms.first?.check);
  const early = first && (await gradeWith(children[0]!, first));
  if (early) terms.first?.onResult(early);

  const results: CheckResult[] = [];
  const settle = () => results.map((result, place) => waiting(result, checks[place]!, results));
  // Only the first failure is shown in full.
  const placeOfShown = () => settle().findIndex(({ verdict }) => verdict === 'fail');
  let checksLeft = checks.length;
  const remarks: (readonly Remark[])[] = [];
  const figures = new Map<number, Figure>();
  const mayPass = (): boolean => results.every(({ verdict }) => verdict === 'pass');
  // The last checks are the slowest. Starting them first keeps one child from being idle at the end.
  const queue = [...checks.entries()].reverse().values();
  const work = async (child: LoadedCode): Promise<void> => {
    const passed = new Map<number, Check>();
    for (const [place, check] of queue) {
      if (terms.signal?.aborted) return;
      const result = early?.id === check.id ? early : await gradeWith(child, check);
      results[place] = result;
      if (result.verdict === 'pass') passed.set(place, check);
      terms.onCheck?.(result);
      if (--checksLeft > 0 || terms.signal?.aborted) continue;
      // This was the last check, so the failure to show is known. The other child can run its probes meanwhile.
      const shown = placeOfShown();
      const shrink = postponed.get(checks[shown]);
      if (shrink) results[shown] = await shrink(child);
    }
    // Probes run last, so that their side effects in a child cannot affect a check.
    for (const [place, check] of passed) {
      if (terms.signal?.aborted) return;
      try {
        remarks[place] = await remarksOn({ loaded: child, check, seeds: terms });
        const figure = terms.withProgress && mayPass() && (await figureOf(child, check));
        if (figure) figures.set(place, figure);
      } catch (error) {
        // If the computer cannot run a probe, the remark is lost but the points stay.
        const result = unable(host, check, error);
        if (result.verdict === 'defect') results[place] = result;
      }
    }
  };
  await Promise.all(children.map(work));
  terms.signal?.throwIfAborted();
  // Only a pass of all checks shows the figure. A check may have failed in one child while the other measured it.
  if (mayPass())
    for (const [place, figure] of figures) results[place] = { ...results[place]!, figure };
  const [settled, shown] = [settle(), placeOfShown()];
  if (terms.withProgress && checks[shown]?.rules) {
    const inquiry = { loaded: children[0]!, check: checks[shown], seeds: terms };
    // If the computer cannot test the rules, the verdict is still reported.
    const rules = await rulesOf(inquiry, settled[shown]!.standIns).catch(() => undefined);
    if (rules) settled[shown] = { ...settled[shown]!, rules };
  }
  return { results: settled, remarks: remarks.flat() };
};
