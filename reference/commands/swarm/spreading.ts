/**
 * The default form of `npm run swarm`: simulates how many agents come to hold the same state, and how Byzantine agents
 * (`liars`) can interfere.
 */
import { noSwarmTelemetry } from '#reference/swarm/telemetry/signals.ts';
import { giveReason, wantsJson } from '../../terminal/envelope.ts';
import { EXIT } from '../../terminal/exit.ts';
import { printLine } from '../../terminal/print.ts';
import { svgChart } from './chart.ts';
import type { Addition, SwarmForm } from './form.ts';
import { finishAnswer } from './outputs.ts';
import { AGENTS_DEFAULT, readPlan, replayWords, optionSpec, type Plan } from './plan.ts';
import { bareLoop, play, type SwarmPlayed } from './play.ts';
import { jsonOf, printRun, titleOf } from './print.ts';
import { createWatching } from './progress.ts';
import { reportResult } from './telemetry/result.ts';
import { startObservation } from './telemetry/telemetry.ts';
import { exitOfVerdict, explain, verdictOf } from './verdict.ts';
import type { ParsedArgs } from '../../terminal/words.ts';

const EXAMPLES = {
  'npm run swarm 1000000': 'a million agents',
  'npm run swarm 10000000 engine skipping': 'plays only the contacts that carry the state',
  'npm run swarm 1000000 groups 100': 'more rounds, but few contacts between groups',
  'npm run swarm 1000000 rule committee liars 0.2':
    'a committee decides, and all agents spread its certificate',
  'npm run swarm 100 lie forge liars 10 page run.html': 'the telemetry of a run, as a page',
  'npm run swarm 10 rule relayed-votes liars 4 anyway': 'one liar too many: nobody decides',
  'npm run swarm 10 lie equivocate liars 4 fanout 3 anyway':
    'a writer that signs twice: the swarm splits',
};

/** The most contacts that the calibration loop makes. They take about a second. */
const BARE_CONTACTS_MAX = 2e7;

/** The time in ms that a bare loop needs for the contacts of a run. For a long run, it is extrapolated. */
const calibrate = (
  { agents, engine }: Plan,
  { rounds, interrupted }: SwarmPlayed,
): number | undefined => {
  const contacts = rounds.reduce((sum, round) => sum + round.contacts, 0);
  if (engine === 'messages' || contacts === 0 || interrupted) return undefined;
  const measured = Math.min(contacts, BARE_CONTACTS_MAX);
  const beganMs = performance.now();
  bareLoop(agents, measured);
  return (performance.now() - beganMs) * (contacts / measured);
};

/** Runs a plan, prints the result and the output of `additionTo`, and returns the exit code. */
export const runPlan = async (
  args: ParsedArgs,
  plan: Plan,
  additionTo?: (played: SwarmPlayed) => Addition,
): Promise<number> => {
  const observation = await startObservation(args);
  const telemetry = observation?.telemetry ?? noSwarmTelemetry;
  const watching = createWatching();
  const played = await play(plan, { ...watching, telemetry }).finally(watching.end);
  const verdict = verdictOf(plan, played);
  const code = exitOfVerdict(verdict);
  const reason = explain(plan, played, verdict).join('; ');
  reportResult(telemetry, plan, played, verdict);
  const saved = await observation?.save({
    title: titleOf(plan),
    command: replayWords(plan),
    verdict,
    reason,
  });
  const bareMs = calibrate(plan, played);
  const added = additionTo?.(played);
  if (!wantsJson(args)) {
    printRun(plan, played, bareMs);
    for (const line of [saved, added].flatMap((each) => each?.lines ?? [])) printLine(line);
  }
  finishAnswer(args, {
    result: { ...jsonOf(plan, played, bareMs), ...saved?.fields, ...added?.fields },
    chart: () => svgChart(titleOf(plan), played),
    replaced: [saved, added].flatMap((each) => each?.replaced ?? []),
  });
  giveReason(reason, code === EXIT.failed ? 'law_broken' : undefined);
  return code;
};

export const spreading: SwarmForm = {
  summary: `npm run swarm [AGENTS] [OPTIONS]: simulates rounds of push-pull gossip, by default among ${AGENTS_DEFAULT} agents.`,
  optionSpec,
  borrowed: [],
  examples: EXAMPLES,
  run: (args) => runPlan(args, readPlan(args)),
};
