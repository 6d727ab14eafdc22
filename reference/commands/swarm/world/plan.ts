/** Parses the options of `npm run swarm world` into the plan of a run. */
import { Fault } from '#contracts/faults.ts';
import { PEER_CHOICES, type PeerChoice } from '#reference/swarm/worlds/peers.ts';
import { WORLDS, type WorldName } from '#reference/swarm/worlds/worlds.ts';
import {
  oneOf,
  share,
  shareText,
  wholeNumber,
  withoutIdle,
  type ParsedArgs,
  type OptionSpec,
} from '../../../terminal/words.ts';
import { fanOutIn, groupsIn, liarsIn, seedIn, sizeIn, type Plan } from '../plan.ts';

export const AGENTS_MAX = 50_000;
/** The limit of agents times fan-out. It bounds the messages that are on their way, and so the memory. */
export const CONTACTS_MAX = 150_000;
export const FAN_OUT_MAX = 20;
const REGIONS_DEFAULT = 8;
const REGIONS_MAX = 32;
const REGION_AGENTS_MIN = 2;
const DELAY_MS_DEFAULT = 50;
const DELAY_MS_RANGE = [5, 500] as const;

export const optionSpec: OptionSpec = {
  world: {
    value: WORLDS.join('|'),
    summary: 'regions (fast links inside, slow links between) or plane (agents on a square)',
  },
  regions: {
    value: 'N',
    summary: `number of regions, 2 to ${REGIONS_MAX}`,
    byDefault: String(REGIONS_DEFAULT),
  },
  delay: {
    value: 'MS',
    summary: `time of a message between regions, or across the plane, ${DELAY_MS_RANGE.join(' to ')}`,
    byDefault: String(DELAY_MS_DEFAULT),
  },
  peers: {
    value: 'NAME',
    summary: 'uniform (any agent), nearest (only near agents) or mixed (alternates between them)',
    byDefault: 'mixed, or uniform with groups',
  },
  unreliable: {
    value: 'SHARE',
    summary: 'share of the agents that lose half of their messages',
    byDefault: '0',
  },
  churn: {
    value: 'SHARE',
    summary: 'share of the agents that leave, return or join during the run',
    byDefault: '0',
  },
  learning: {
    value: 'on|off',
    summary: 'whether agents learn the success rates of near peers, and avoid bad peers',
    byDefault: 'on',
  },
};

export interface WorldPlan extends Pick<Plan, 'agents' | 'fanOut' | 'liars' | 'groups' | 'seed'> {
  readonly world: WorldName;
  /** The number of regions, or undefined on the plane. */
  readonly regions: number | undefined;
  readonly delayMs: number;
  readonly peers: PeerChoice;
  readonly unreliable: number;
  readonly churn: number;
  /** Whether agents learn which near peers answer. It is always false with uniform peers. */
  readonly learning: boolean;
}

const refuse = (reason: string): Fault => new Fault('usage', reason);

const regionsIn = (args: ParsedArgs, world: WorldName, agents: number): number | undefined => {
  if (world === 'plane') return undefined;
  const fitting = Math.max(2, Math.floor(agents / REGION_AGENTS_MIN));
  const byDefault = Math.min(REGIONS_DEFAULT, fitting);
  const regions = wholeNumber(args, 'regions', byDefault, [2, REGIONS_MAX]);
  if (agents >= regions * REGION_AGENTS_MIN) return regions;
  throw refuse(
    `${regions} regions need at least ${regions * REGION_AGENTS_MIN} agents, got ${agents}`,
  );
};

const peersIn = (args: ParsedArgs): Pick<WorldPlan, 'peers' | 'learning'> => {
  const hasGroups = args.values.has('groups');
  const peers = oneOf(args, 'peers', PEER_CHOICES) ?? (hasGroups ? 'uniform' : 'mixed');
  const learning = oneOf(args, 'learning', ['on', 'off']);
  if (peers === 'uniform') {
    if (learning !== 'on') return { peers, learning: false };
    throw refuse(
      `learning: agents learn only about near peers; type "peers mixed"${hasGroups ? ' without "groups"' : ''}`,
    );
  }
  if (!hasGroups) return { peers, learning: learning !== 'off' };
  throw refuse(`with "groups", an agent contacts any member of its group; leave out "peers"`);
};

/** Reads a plan. Throws Fault `usage` with the reason. */
export const readWorldPlan = (typed: ParsedArgs): WorldPlan => {
  const world = oneOf(typed, 'world', WORLDS)!;
  const idle = world === 'plane' ? ['regions', 'groups', 'ambassadors'] : [];
  const args = withoutIdle(typed, idle, 'on the plane; type "world regions"');
  const agents = sizeIn(args);
  if (agents > AGENTS_MAX) {
    throw refuse(
      `world: expected at most ${AGENTS_MAX} agents, got ${agents}; for more agents, leave out "world"`,
    );
  }
  const regions = regionsIn(args, world, agents);
  const groups = groupsIn(args, agents);
  const regionSize = Math.ceil(agents / (regions ?? 1));
  if (groups && groups.size > regionSize) {
    throw refuse(
      `groups: a group of ${groups.size} is larger than a region; expected at most ${regionSize}`,
    );
  }
  const fanOut = fanOutIn(args, agents, groups);
  const fanOutMax = Math.min(FAN_OUT_MAX, Math.floor(CONTACTS_MAX / agents));
  if (fanOut > fanOutMax) {
    throw refuse(
      `fanout: expected at most ${fanOutMax} in a world of ${agents} agents, got ${fanOut}`,
    );
  }
  return {
    agents,
    world,
    regions,
    delayMs: wholeNumber(args, 'delay', DELAY_MS_DEFAULT, DELAY_MS_RANGE),
    fanOut,
    ...peersIn(args),
    groups,
    liars: liarsIn(args, agents),
    unreliable: share(args, 'unreliable', 0, 1),
    churn: share(args, 'churn', 0, 1),
    seed: seedIn(args),
  };
};

/** The command that replays a plan. */
export const replayWords = (plan: WorldPlan): string => {
  const { agents, world, regions, delayMs, peers, fanOut, groups, liars, unreliable, churn } = plan;
  const words = [`npm run swarm ${agents} world ${world}`];
  if (regions !== undefined) words.push(`regions ${regions}`);
  words.push(`delay ${delayMs} peers ${peers} fanout ${fanOut}`);
  if (groups) words.push(`groups ${groups.size} ambassadors ${groups.ambassadors}`);
  if (liars > 0) words.push(`liars ${liars}`);
  if (unreliable > 0) words.push(`unreliable ${shareText(unreliable)}`);
  if (churn > 0) words.push(`churn ${shareText(churn)}`);
  if (peers !== 'uniform' && !plan.learning) words.push('learning off');
  return [...words, `seed ${plan.seed}`].join(' ');
};
