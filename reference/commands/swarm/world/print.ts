/** Formats a run of `npm run swarm world` as lines for people, and as JSON for programs. */
import chalk from 'chalk';
import { commandsHere } from '../../../terminal/commands-here.ts';
import { fitted, terminalColumns } from '../../../terminal/fitted.ts';
import { counted, table } from '../../../terminal/text.ts';
import { grouped, percent } from '../chart.ts';
import { replayWords, type WorldPlan } from './plan.ts';
import type { Figures, WorldPlayed } from './play.ts';
import { textChart } from './text-chart.ts';
import { explain, verdictOf } from './verdict.ts';

/** The settings of a run, in words. */
export const titleOf = (plan: WorldPlan, { members }: WorldPlayed): string => {
  const { agents, regions, delayMs, peers, fanOut, groups, liars, unreliable } = plan;
  const { churn, hasFaults } = members;
  return [
    regions === undefined
      ? `${grouped(agents)} agents on a plane, ${delayMs} ms across`
      : `${grouped(agents)} agents in ${regions} regions, ${delayMs} ms apart`,
    groups
      ? `groups of ${groups.size}, ${counted(groups.ambassadors, 'ambassador', 'ambassadors')}`
      : `${peers} peers`,
    `fan-out ${fanOut}`,
    liars > 0 && `${grouped(liars)} silent`,
    unreliable > 0 && `${percent(unreliable)} unreliable`,
    plan.churn > 0 &&
      `${grouped(churn.leave)} leave, ${grouped(churn.return)} leave and return, ${grouped(churn.join)} join`,
    hasFaults && peers !== 'uniform' && `learning ${plan.learning ? 'on' : 'off'}`,
  ]
    .filter(Boolean)
    .join(', ');
};

/** The name of each figure, and its text. Undefined leaves the row out. */
const ROWS: { readonly [name: string]: (figures: Figures) => string | undefined } = {
  'time until all': ({ informed, present, lastMs }) =>
    informed === present ? `${grouped(lastMs)} ms` : '-',
  'mean wait': ({ informed, present, waitMs }) =>
    informed === present ? `${grouped(waitMs)} ms` : '-',
  contacts: ({ contacts }) => grouped(contacts),
  'between regions': ({ crossRegionShare }) =>
    crossRegionShare === undefined ? undefined : percent(crossRegionShare),
  unanswered: ({ unansweredShare }) => percent(unansweredShare),
};

const figureLines = (
  { groups, peers }: WorldPlan,
  { figures, baseline }: WorldPlayed,
): string[] => {
  const runs = baseline ? [figures, baseline] : [figures];
  const headings = ['', ...(groups ? ['groups', 'no groups'] : [peers, 'uniform'])];
  const rows = Object.entries(ROWS)
    .filter(([, textOf]) => textOf(figures) !== undefined)
    .map(([name, textOf]) => [name, ...runs.map((run) => textOf(run)!)]);
  const width = Math.max(...rows.flatMap(([, ...cells]) => cells.map((cell) => cell.length)));
  const aligned = ([name = '', ...cells]: readonly string[]): string[] => [
    name,
    ...cells
      .slice(0, runs.length)
      .map((cell, run) => cell.padStart(Math.max(width, headings[run + 1]!.length))),
  ];
  return table(aligned(headings), rows.map(aligned), terminalColumns() - 2).map(
    (line) => `  ${line}`,
  );
};

export const printRun = (plan: WorldPlan, played: WorldPlayed): void => {
  const [result = '', ...details] = explain(plan, played);
  const colour = verdictOf(played) === 'converged' ? chalk.green : chalk.red;
  const lines = [
    ...fitted([titleOf(plan, played)]),
    '',
    ...(played.moments.length === 0
      ? []
      : [...textChart(played, terminalColumns()), '', ...figureLines(plan, played), '']),
    ...fitted([result]).map((line) => colour(line)),
    ...fitted(details),
    `trace ${played.traceHash}`,
    `again: ${commandsHere(replayWords(plan))}`,
  ];
  console.log(lines.join('\n'));
};

export const jsonOf = (plan: WorldPlan, played: WorldPlayed): object => ({
  ok: verdictOf(played) === 'converged',
  verdict: verdictOf(played),
  reason: explain(plan, played),
  plan,
  again: replayWords(plan),
  traceHash: played.traceHash,
  ...played.figures,
  baseline: played.baseline,
  churn: played.members.churn,
  moments: played.moments,
});
