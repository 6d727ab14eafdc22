/**
 * The command `npm run swarm world`: simulates how one state spreads by gossip if some agents are near each other and
 * others are far apart.
 */
import { giveReason, wantsJson } from '../../../terminal/envelope.ts';
import type { ParsedArgs } from '../../../terminal/words.ts';
import type { SwarmForm } from '../form.ts';
import { finishAnswer } from '../outputs.ts';
import { createWatching } from '../progress.ts';
import { exitOfVerdict } from '../verdict.ts';
import { AGENTS_MAX, readWorldPlan, optionSpec } from './plan.ts';
import { play } from './play.ts';
import { jsonOf, printRun, titleOf } from './print.ts';
import { svgChart } from './svg-chart.ts';
import { explain, verdictOf } from './verdict.ts';

const run = async (args: ParsedArgs): Promise<number> => {
  const plan = readWorldPlan(args);
  const watching = createWatching();
  const played = await play(plan, watching).finally(() => watching.end());
  if (!wantsJson(args)) printRun(plan, played);
  finishAnswer(args, {
    result: jsonOf(plan, played),
    chart: played.moments.length > 0 ? () => svgChart(titleOf(plan, played), played) : undefined,
  });
  giveReason(explain(plan, played).join('; '));
  return exitOfVerdict(verdictOf(played));
};

export const world: SwarmForm = {
  word: 'world',
  summary: `npm run swarm [AGENTS] world regions|plane [OPTIONS]: simulates gossip with delays, among up to ${AGENTS_MAX} agents.`,
  optionSpec,
  borrowed: ['fanout', 'liars', 'groups', 'ambassadors', 'seed', 'svg', 'json', 'envelope'],
  examples: {
    'npm run swarm world regions peers nearest': 'the state stays in one region',
    'npm run swarm world regions groups 25': 'few contacts between regions',
    'npm run swarm world plane peers nearest fanout 3': 'the state spreads like a wave',
    'npm run swarm world regions churn 0.3': 'agents leave, return and join',
  },
  run,
};
