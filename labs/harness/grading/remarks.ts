/** Remarks: what the probes of a passed check find. They cost no points, even if the code throws or never returns. */
import type { Probe } from '#checkpoint';
import type { Remark } from './result.ts';
import { runCheck } from './run.ts';
import { decide, type CheckContext } from './slips.ts';
import { createTimeLimits } from './time-limit.ts';
import { LIMITS } from './wire.ts';

/** The remark on the first input of a probe that fails. What a failed check reports is not said again. */
const tryProbe = async (inquiry: CheckContext, probe: Probe): Promise<Remark | undefined> => {
  const { loaded, check } = inquiry;
  const judging = probe.judge ? { ...check, judge: probe.judge.bind(probe) } : check;
  const { miss, misses, leftOutFor } = await decide({ ...inquiry, check: judging }, (standIns) =>
    runCheck(loaded, judging, probe.inputs(), standIns),
  );
  if (!miss || leftOutFor.length === misses.length) return undefined;
  const { input, judgement } = miss;
  if (judgement.verdict === 'defect') throw new Error(judgement.reason);
  if (judgement.verdict !== 'fail') return undefined;
  const { verdict: _, ...failure } = judgement;
  const text = probe.text(input);
  const words = 'finding' in failure ? failure.finding.input : undefined;
  const inputText = words ?? check.inputText?.(input) ?? text;
  return { check: check.id, name: probe.name, text, input: inputText, ...failure };
};

/**
 * Tries the probes of a check.
 *
 * @throws Error if a probe itself throws: a defect of the kit.
 */
export const remarksOn = async (
  inquiry: CheckContext,
  replyMs = LIMITS.replyMs,
): Promise<readonly Remark[]> => {
  // A limit of their own, because a loop here must not shorten the time of a check.
  inquiry.loaded.runner.wait(createTimeLimits(replyMs)());
  const remarks: Remark[] = [];
  for (const probe of inquiry.check.probes ?? []) {
    const remark = await tryProbe(inquiry, probe);
    if (remark) remarks.push(remark);
  }
  return remarks;
};
