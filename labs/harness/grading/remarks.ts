/**
 * Runs the probes (extra inputs) of a passed check, and returns a remark for each probe that fails. A remark costs no
 * points, even if the code throws or hangs.
 */
import type { Probe } from '#checkpoint';
import type { Remark } from './result.ts';
import { runCheck } from './run.ts';
import { decide, type CheckContext } from './slips.ts';

/** Returns a remark on a probe's first failing input. A mistake that a failed check reports is not repeated. */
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
 * Runs the probes of a check, and returns their remarks.
 *
 * @throws Error if a probe itself throws, which is a defect of the kit.
 */
export const remarksOn = async (inquiry: CheckContext): Promise<readonly Remark[]> => {
  const remarks: Remark[] = [];
  for (const probe of inquiry.check.probes ?? []) {
    const remark = await tryProbe(inquiry, probe);
    if (remark) remarks.push(remark);
  }
  return remarks;
};
