/**
 * The verdict of `npm run swarm world`: whether all agents received the state, and if not, why and which option helps.
 */
import { QUIET_MS } from '#reference/swarm/worlds/spread.ts';
import { grouped, percent } from '../chart.ts';
import type { SwarmVerdict } from '../verdict.ts';
import type { WorldPlan } from './plan.ts';
import type { WorldPlayed } from './play.ts';

export type WorldVerdict = Extract<SwarmVerdict, 'converged' | 'partial' | 'interrupted'>;

export const verdictOf = ({ interrupted, figures }: WorldPlayed): WorldVerdict => {
  if (interrupted) return 'interrupted';
  return figures.informed === figures.present ? 'converged' : 'partial';
};

const causeOf = (
  { world, peers, groups }: WorldPlan,
  { figures, isCutOff }: WorldPlayed,
): string => {
  if (peers === 'nearest') {
    const cause =
      world === 'regions'
        ? 'all near peers of an agent are in its own region, so no contact leaves a region'
        : 'no chain of near peers that answer connects the other agents with the writer';
    return `${cause}; type "peers mixed"`;
  }
  if (groups && isCutOff) {
    const more = Math.min(groups.size, 2 * groups.ambassadors + 1);
    const remedy = more > groups.ambassadors ? `type "ambassadors ${more}"` : 'leave out "groups"';
    return `all ambassadors of a group or a region are silent or have left; ${remedy}`;
  }
  return `${percent(figures.unansweredShare)} of the contacts got no answer; type a larger "fanout", or fewer "liars"`;
};

/** The verdict in words. The first line has the result. */
export const explain = (plan: WorldPlan, played: WorldPlayed): readonly string[] => {
  const { informed, present, lastMs } = played.figures;
  const kind = plan.churn > 0 ? 'present' : 'correct';
  const reached = `${grouped(informed)} of ${grouped(present)} ${kind} agents, ${percent(informed / present)}`;
  const end = played.moments.at(-1);
  if (!end) return ['interrupted before the state was written'];
  switch (verdictOf(played)) {
    case 'converged':
      return [`all ${grouped(present)} ${kind} agents hold the state after ${grouped(lastMs)} ms`];
    case 'interrupted':
      return [`interrupted after ${grouped(end.timeMs)} ms: ${reached}`];
    case 'partial':
      return [
        `NOT EVERYBODY: ${reached}`,
        `no agent received the state in the last ${grouped(QUIET_MS)} ms`,
        causeOf(plan, played),
      ];
  }
};
