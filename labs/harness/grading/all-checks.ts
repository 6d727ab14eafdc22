/** Grades all checks of loaded code: distributes them among the children, then adds remarks, the figure and rules. */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Check } from '#checkpoint';
import { gradeAmong } from './blocked.ts';
import { gradeCheck, notPassed, type GradeOptions } from './check.ts';
import { figureOf } from './figure.ts';
import type { GraderHost } from './host.ts';
import type { BrokenLab, BundledLab } from './others.ts';
import type { OwnCheck } from './own.ts';
import { remarksOn } from './remarks.ts';
import type { CheckResult, Remark } from './result.ts';
import { rulesOf } from './rules.ts';
import type { LoadedCode } from './target.ts';
import { beforeTurn, createTimeLimits, type CheckTimeLimit } from './time-limit.ts';
import { LIMITS } from './wire.ts';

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
  replyMs = LIMITS.replyMs,
) => {
  const gradeOne = async (child: LoadedCode, check: Check): Promise<CheckResult> => {
    if (check === own?.check && own.unread) return { ...notPassed(check, ''), ...own.unread };
    return others.length === 0
      ? gradeCheck(child, check, terms)
      : gradeAmong(child, others, check, terms);
  };
  const gradeWith = async (child: LoadedCode, check: Check, timeLimit: CheckTimeLimit) => {
    child.runner.wait(timeLimit);
    const attempt = () =>
      gradeOne(child, check).catch((error: unknown) => unable(host, check, error));
    const result = await attempt();
    // Retry once, because a lack of memory may be temporary.
    return result.verdict === 'environment' && !result.needsTerminal ? attempt() : result;
  };
  /**
   * Grades a check early. Returns undefined after a timeout, because the real limit depends on the checks before it.
   */
  const gradeFirst = async (check: Check): Promise<CheckResult | undefined> => {
    let hasLooped = false;
    const timeLimit = beforeTurn(replyMs, () => (hasLooped = true));
    const result = await gradeWith(children[0]!, check, timeLimit);
    if (hasLooped) return undefined;
    terms.first?.onResult(result);
    return result;
  };
  const first = checks.find(({ id }) => id === terms.first?.check);
  const early = first && (await gradeFirst(first));

  const results: CheckResult[] = [];
  const remarks: (readonly Remark[])[] = [];
  // The last checks are the slowest. Starting them first keeps one child from being idle at the end.
  const queue = [...checks.entries()].reverse().values();
  // An infinite loop in an answer must not shorten the time limit of the code.
  const [nextForCode, nextForAnswer] = [createTimeLimits(replyMs), createTimeLimits(replyMs)];
  const work = async (child: LoadedCode): Promise<void> => {
    const passed = new Map<number, Check>();
    for (const [place, check] of queue) {
      if (terms.signal?.aborted) return;
      const timeLimit = check.verb === 'implement' ? nextForCode() : nextForAnswer();
      const result = early?.id === check.id ? early : await gradeWith(child, check, timeLimit);
      timeLimit.end();
      results[place] = result;
      if (result.verdict === 'pass') passed.set(place, check);
      terms.onCheck?.(result);
    }
    // Probes run last, so that their side effects in a child cannot affect a check.
    for (const [place, check] of passed) {
      if (terms.signal?.aborted) return;
      try {
        remarks[place] = await remarksOn({ loaded: child, check, seeds: terms }, replyMs);
        const figure = terms.withProgress && (await figureOf(child, check, replyMs));
        if (figure) results[place] = { ...results[place]!, figure };
      } catch (error) {
        // If the computer cannot run a probe, the remark is lost but the points stay.
        const result = unable(host, check, error);
        if (result.verdict === 'defect') results[place] = result;
      }
    }
  };
  await Promise.all(children.map(work));
  terms.signal?.throwIfAborted();
  const settled = results.map((result, place) => waiting(result, checks[place]!, results));
  // Only the first failure is shown in full.
  const shown = settled.findIndex(({ verdict }) => verdict === 'fail');
  if (terms.withProgress && checks[shown]?.rules) {
    const inquiry = { loaded: children[0]!, check: checks[shown], seeds: terms };
    // If the computer cannot test the rules, the verdict is still reported.
    const rules = await rulesOf(inquiry, settled[shown]!.standIns, replyMs).catch(() => undefined);
    if (rules) settled[shown] = { ...settled[shown]!, rules };
  }
  return { results: settled, remarks: remarks.flat() };
};
