/** Which rules of a large check hold, although the check fails. The answer changes no points. */
import type { Check, Rule } from '#checkpoint';
import { inputsOf } from './check.ts';
import { judgeReply } from './judge.ts';
import type { RuleResult } from './result.ts';
import type { Loaded, Seeds } from './target.ts';
import { createTimeLimits } from './time-limit.ts';
import { LIMITS } from './wire.ts';

/**
 * Tries all inputs of a failed check. Returns undefined if that does not tell the rules apart: the code does not come
 * back, or it breaks none of them this time.
 */
export const rulesOf = async (
  { code, runner }: Loaded,
  check: Check,
  seeds: Seeds,
  replyMs = LIMITS.replyMs,
): Promise<readonly RuleResult[] | undefined> => {
  const inputs = inputsOf(check, seeds, code.subject.base);
  const rules = (check.rules ?? []).filter((rule) => inputs.some((each) => rule.isTriedBy(each)));
  const broken = new Set<Rule>();
  runner.wait(createTimeLimits(replyMs)());
  let tried = 0;
  for await (const reply of runner.observe(check.id, inputs)) {
    if (reply.kind === 'died') return undefined;
    const input = inputs[tried++];
    for (const rule of rules.filter((each) => !broken.has(each) && each.isTriedBy(input))) {
      const judging = rule.judge ? { ...check, judge: rule.judge.bind(rule) } : check;
      if (judgeReply(code, judging, input, reply).verdict !== 'pass') broken.add(rule);
    }
  }
  if (tried < inputs.length || broken.size === 0) return undefined;
  return rules.map((rule) => ({ name: rule.name, holds: !broken.has(rule) }));
};
