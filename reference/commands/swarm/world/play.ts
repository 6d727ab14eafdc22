/**
 * Runs the plan of `npm run swarm world`, and then its baseline: the same world and faults, with uniform peers and
 * without groups.
 */
import { setImmediate as turn } from 'node:timers/promises';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import {
  createSpread,
  INTERVAL_MS,
  type SpreadOptions,
  type Moment,
} from '#reference/swarm/worlds/spread.ts';
import { createMembers, type Members } from '#reference/swarm/worlds/members.ts';
import { createPlane, createRegions, type SwarmWorld } from '#reference/swarm/worlds/worlds.ts';
import type { SwarmObservers } from '../play.ts';
import { groupsInRegions, hasCutOffGroup } from './groups.ts';
import type { WorldPlan } from './plan.ts';

export interface Figures {
  /** The agents that are present in the end. */
  readonly present: number;
  /** The present agents that hold the state. */
  readonly informed: number;
  /** The time at which the last agent received the state. */
  readonly lastMs: number;
  /** The mean time that an informed agent was present without the state. */
  readonly waitMs: number;
  readonly contacts: number;
  readonly unansweredShare: number;
  /** The share of the contacts that go between regions, or undefined on the plane. */
  readonly crossRegionShare: number | undefined;
}

interface Run {
  readonly figures: Figures;
  /** One moment for each round, from time 0 on. The list is empty if the run was stopped in the warm-up. */
  readonly moments: readonly Moment[];
  readonly receivedMs: Float64Array;
}

export interface WorldPlayed extends Run {
  readonly world: SwarmWorld;
  readonly members: Members;
  /** The figures of the baseline. Undefined if the plan is its own baseline, or if the command was stopped. */
  readonly baseline: Figures | undefined;
  /** Whether a group or a region has no present ambassador when the churn is over. */
  readonly isCutOff: boolean;
  readonly traceHash: string;
  readonly interrupted: boolean;
}

const travel = async (options: SpreadOptions, watching: SwarmObservers): Promise<Run> => {
  const { world, members } = options;
  const spread = createSpread(options);
  const moments: Moment[] = [];
  for (const moment of spread.play()) {
    if (moment) moments.push(moment);
    const { timeMs = 0, informed = 0, present = 1 } = moment ?? {};
    watching.progressed({ round: timeMs / INTERVAL_MS, of: undefined, share: informed / present });
    await turn(); // Signals are handled only between rounds.
    if (watching.isEnding()) break;
  }
  const { receivedMs, traffic } = spread;
  const { timeMs = 0, present = 0, informed = 0 } = moments.at(-1) ?? {};
  let [lastMs, waitsMs] = [0, 0];
  for (const [agent, atMs] of receivedMs.entries()) {
    if (atMs === Infinity || !members.isPresent(agent, timeMs)) continue;
    lastMs = Math.max(lastMs, atMs);
    waitsMs += members.presentMs(agent, atMs);
  }
  const shareOf = (count: number): number => count / Math.max(1, traffic.contacts);
  const figures = {
    present,
    informed,
    lastMs,
    waitMs: Math.round(waitsMs / Math.max(1, informed)),
    contacts: traffic.contacts,
    unansweredShare: shareOf(traffic.unanswered),
    crossRegionShare: world.places ? undefined : shareOf(traffic.betweenAreas),
  };
  return { figures, moments, receivedMs };
};

/** Plays until the end, or until `watching` asks to stop. */
export const play = async (plan: WorldPlan, watching: SwarmObservers): Promise<WorldPlayed> => {
  const { agents, regions, fanOut, peers, learning, seed } = plan;
  const world = regions === undefined ? createPlane(plan) : createRegions(plan, regions);
  const members = createMembers(plan);
  const groups =
    plan.groups && groupsInRegions({ agents, regions: regions!, ...plan.groups, seed });
  const common = { world, members, fanOut, learning, seed };
  const run = await travel({ ...common, peers, groups }, watching);
  const isBaseline = peers === 'uniform' && !groups;
  const baseline =
    isBaseline || watching.isEnding()
      ? undefined
      : await travel({ ...common, peers: 'uniform' }, watching);
  const interrupted = watching.isEnding();
  return {
    ...run,
    world,
    members,
    baseline: interrupted ? undefined : baseline?.figures,
    isCutOff: hasCutOffGroup(groups ?? [], (agent) =>
      members.isPresent(agent, members.lastChangeMs),
    ),
    traceHash: toHex(blake3(new Uint8Array(run.receivedMs.buffer))),
    interrupted,
  };
};
