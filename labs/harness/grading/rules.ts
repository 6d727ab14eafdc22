/** Finds out which rules of a large check hold although the check fails. The result changes no points. */
import type { Rule } from '#checkpoint';
import { judgeReply } from './judge.ts';
import type { RuleResult, StandIn } from './result.ts';
import { inputsOf } from './run.ts';
import { type CheckContext, confirmedCause } from './slips.ts';
import type { Reply } from './wire.ts';

/**
 * Runs all inputs of a failed check, and returns which rules hold. Returns undefined if the run cannot distinguish the
 * rules, because the code does not return, passes this time, or lets no rule be tested.
 */
export const rulesOf = async (
  inquiry: CheckContext,
  standIns: readonly StandIn[] = [],
): Promise<readonly RuleResult[] | undefined> => {
  const { loaded, check, seeds } = inquiry;
  const { code, runner } = loaded;
  const inputs = inputsOf(check, seeds, code.subject);
  const rules = (check.rules ?? []).filter((rule) => inputs.some((each) => rule.isTriedBy(each)));
  const replies: Reply[] = [];
  for await (const reply of runner.observe(check.id, inputs, [], standIns)) {
    if (reply.kind === 'died') return undefined;
    replies.push(reply);
  }
  const broken = new Set<Rule>();
  const untested = new Set<Rule>();
  const unmeasured = new Set<Rule>();
  for (const [index, reply] of replies.entries()) {
    const input = inputs[index];
    for (const rule of rules) {
      const isTried = rule.isTriedBy(input);
      if (broken.has(rule) || !(isTried || rule.isBrokenBy)) continue;
      const judging = rule.judge ? { ...check, judge: rule.judge.bind(rule) } : check;
      const judgement = judgeReply(code, judging, input, reply);
      if (judgement.verdict === 'pass') continue;
      const isShown =
        'finding' in judgement && (rule.isBrokenBy?.(judgement.finding, input) ?? true);
      if (!isShown && !isTried) continue;
      const cause = await confirmedCause({ input, reply, judgement }, inquiry, standIns);
      if (judgement.verdict === 'environment' || cause?.isUnmeasured) unmeasured.add(rule);
      else if (!cause) (isShown ? broken : untested).add(rule);
    }
  }
  const results = rules.flatMap((rule): RuleResult[] => {
    const { name } = rule;
    if (broken.has(rule)) return [{ name, holds: false }];
    // A rule that the host could not measure is not known to hold, so it is left out.
    if (unmeasured.has(rule)) return [];
    return [untested.has(rule) ? { name } : { name, holds: true }];
  });
  const isAllAlike = [true, undefined].some((same) => results.every(({ holds }) => holds === same));
  return replies.length < inputs.length || isAllAlike ? undefined : results;
};
