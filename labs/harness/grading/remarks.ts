/** Remarks: what the probes of a passed check find. They cost no points, even if the code throws or never returns. */
import type { Check, Probe } from '#checkpoint';
import { judgeReply } from './judge.ts';
import type { Remark } from './result.ts';
import type { Loaded } from './target.ts';
import { createTimeLimits } from './time-limit.ts';
import { LIMITS } from './wire.ts';

/** The remark on the first input of a probe that fails. */
const tryProbe = async (
  { code, runner }: Loaded,
  check: Check,
  probe: Probe,
): Promise<Remark | undefined> => {
  const inputs = probe.inputs();
  const judging = probe.judge ? { ...check, judge: probe.judge.bind(probe) } : check;
  let tried = 0;
  for await (const reply of runner.observe(check.id, inputs)) {
    const input = inputs[tried++];
    const judgement = judgeReply(code, judging, input, reply);
    if (judgement.verdict === 'defect') throw new Error(judgement.reason);
    if (judgement.verdict !== 'fail') continue;
    const { verdict: _, ...failure } = judgement;
    const text = probe.text(input);
    const words = 'finding' in failure ? failure.finding.input : undefined;
    const inputText = words ?? check.inputText?.(input) ?? text;
    return { check: check.id, name: probe.name, text, input: inputText, ...failure };
  }
  return undefined;
};

/**
 * Tries the probes of a check.
 *
 * @throws Error if a probe itself throws: a defect of the kit.
 */
export const remarksOn = async (
  loaded: Loaded,
  check: Check,
  replyMs = LIMITS.replyMs,
): Promise<readonly Remark[]> => {
  // A limit of their own, because a loop here must not shorten the time of a check.
  loaded.runner.wait(createTimeLimits(replyMs)());
  const remarks: Remark[] = [];
  for (const probe of check.probes ?? []) {
    const remark = await tryProbe(loaded, check, probe);
    if (remark) remarks.push(remark);
  }
  return remarks;
};
