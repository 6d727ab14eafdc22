/**
 * Parses the options of a gossip run of `npm run swarm` into a `Plan`, and refuses impossible ones with the reason. A
 * "liar" is a Byzantine agent.
 */
import { randomInt } from 'node:crypto';
import { Fault } from '#contracts/faults.ts';
import { AMBASSADORS_DEFAULT } from '#contracts/hierarchy.ts';
import { ACCEPTANCE_RULES, LIES, type AcceptanceRule } from '#contracts/swarm.ts';
import { SWARM_LIES, type SwarmLie } from '#reference/swarm/agents/adversaries.ts';
import {
  COMMITTEE_CHANCE_MAX,
  LIAR_SHARE_BOUND,
  smallestCommittee,
} from '#reference/swarm/sizing/committee.ts';
import { MESSAGE_AGENTS_MAX } from '#reference/swarm/engines/options.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { envelope } from '../../terminal/envelope.ts';
import {
  oneOf,
  wholeNumber,
  withoutIdle,
  type ParsedArgs,
  type OptionSpec,
} from '../../terminal/words.ts';
import { telemetryWords } from './telemetry/words.ts';

export const ENGINES = ['bulk', 'messages', 'skipping'] as const;
export type Engine = (typeof ENGINES)[number];

/** The options of `npm run swarm` if no other form (kind of run) is chosen. */
export const optionSpec: OptionSpec = {
  fanout: { value: 'K', summary: 'agents that each agent contacts in a round', byDefault: '1' },
  engine: {
    value: 'NAME',
    summary:
      'bulk (stores only who is informed), messages (real signed messages) or skipping (like bulk, but faster, and without groups)',
    byDefault: 'bulk, or messages if the rule or the lie needs it',
  },
  rule: {
    value: 'NAME',
    summary: `when an agent accepts a state: ${ACCEPTANCE_RULES.join(', ')}`,
    byDefault: 'none, or relayed-votes with engine messages',
  },
  lie: {
    value: 'NAME',
    summary: `what liars do: ${LIES.join(', ')}; three-states (not with "algorithm"); tamper (only with "algorithm")`,
    byDefault: 'silent',
  },
  liars: {
    value: 'N',
    summary: 'number of liars: a count, or a share such as 0.2',
    byDefault: '0',
  },
  anyway: { summary: 'runs even with more liars than the rule survives' },
  groups: { value: 'SIZE', summary: 'a hierarchy of groups of this size', byDefault: 'no groups' },
  ambassadors: {
    value: 'N',
    summary: 'members of each group that also join the next level',
    byDefault: String(AMBASSADORS_DEFAULT),
  },
  verify: { summary: 'with engine bulk or skipping: every agent hashes the state that it accepts' },
  seed: { value: 'N', summary: 'the same seed gives the same run', byDefault: 'random' },
  svg: { value: 'FILE', summary: 'writes the chart to a file' },
  ...telemetryWords,
  json: { summary: 'one line of JSON' },
  envelope,
};

export interface Plan {
  readonly agents: number;
  readonly fanOut: number;
  readonly engine: Engine;
  /** If undefined, the state that spreads is certified already, so Byzantine agents can only withhold it. */
  readonly rule: AcceptanceRule | undefined;
  readonly lie: SwarmLie;
  readonly liars: number;
  /** Whether there are more Byzantine agents than the rule tolerates, which takes the option `anyway`. */
  readonly isBeyond: boolean;
  readonly groups: { readonly size: number; readonly ambassadors: number } | undefined;
  /** The size of the committee, if one decides. */
  readonly committee: number | undefined;
  readonly verify: boolean;
  readonly seed: number;
}

const refuse = (reason: string): Fault => new Fault('usage', reason);

export const AGENTS_DEFAULT = 1_000;
/** The largest value of a numeric option. The number of agents reaches the memory limit first. */
const NUMBER_MAX = 2 ** 31 - 1;
/** The memory limit of a run. A computer that is used for a course can spare this much. */
const MEMORY_BYTES_MAX = 1 << 30;

/**
 * The memory for each agent, in bytes: the round in which it learned the state and three bits, its entry in the list of
 * liars, and its hash and position if groups or a committee are drawn.
 */
const bytesPerAgent = (plan: Plan): number => {
  const liar = plan.liars > 0 ? 4 : 0;
  const group = plan.groups ? 40 : 0;
  return 1 + 3 / 8 + liar + group + (plan.committee === undefined ? 0 : 60);
};

/** The number of agents. Throws Fault `usage`. */
export const sizeIn = ({ rest: [text] }: ParsedArgs): number => {
  if (text === undefined) return AGENTS_DEFAULT;
  const digits = text.replaceAll('_', '');
  const agents = /^\d{1,15}$/.test(digits) ? Number(digits) : Number.NaN;
  if (agents >= 2 && agents <= NUMBER_MAX) return agents;
  throw refuse(
    `expected the number of agents, from 2 to ${NUMBER_MAX}, such as 1000000, got ${text}; "help" lists the words`,
  );
};

export const SEED_MAX = NUMBER_MAX;

/** The seed that was typed, or a random one. Throws Fault `usage`. */
export const seedIn = (args: ParsedArgs): number =>
  wholeNumber(args, 'seed', randomInt(1, SEED_MAX + 1), [0, SEED_MAX]);

/** The number of liars, typed as a count or as a share of all. Throws Fault `usage`. */
export const liarsIn = ({ values }: ParsedArgs, agents: number): number => {
  const text = values.get('liars') ?? '0';
  const isShare = /^0?\.\d{1,9}$/.test(text);
  const isCount = /^\d{1,10}$/.test(text);
  const liars = isShare ? Math.floor(Number(text) * agents) : Number(text);
  if (!isShare && !isCount) {
    throw refuse(`liars: expected a count, or a share such as 0.2, got ${text}`);
  }
  if (liars >= agents) {
    throw refuse(`liars: expected fewer than all ${agents} agents, got ${liars}`);
  }
  return liars;
};

export const groupsIn = (args: ParsedArgs, agents: number): Plan['groups'] => {
  if (!args.values.has('groups')) {
    withoutIdle(args, ['ambassadors'], 'without "groups SIZE"');
    return undefined;
  }
  const size = wholeNumber(args, 'groups', 0, [0, NUMBER_MAX]);
  if (size < 2) {
    throw refuse(`groups: expected at least 2 agents in a group, got ${size}`);
  }
  if (size > agents) throw refuse(`groups: a group of ${size} is larger than the swarm`);
  const ambassadors = wholeNumber(args, 'ambassadors', Math.min(AMBASSADORS_DEFAULT, size), [
    1,
    size,
  ]);
  return { size, ambassadors };
};

export const fanOutIn = (args: ParsedArgs, agents: number, groups: Plan['groups']): number => {
  const fanOut = wholeNumber(args, 'fanout', 1, [0, NUMBER_MAX]);
  if (fanOut === 0) throw refuse('fanout: with 0 nobody contacts anybody; expected at least 1');
  const among = groups?.size ?? agents;
  if (fanOut >= among) {
    const whole = groups ? 'group' : 'swarm';
    throw refuse(
      `fanout: ${fanOut} is too large for a ${whole} of ${among}; expected at most ${among - 1}`,
    );
  }
  return fanOut;
};

type Choice = Pick<Plan, 'engine' | 'rule' | 'lie'>;

/** Which engine can play what was asked for. */
const choiceIn = (args: ParsedArgs, agents: number, liars: number): Choice => {
  const lie = oneOf(args, 'lie', SWARM_LIES) ?? 'silent';
  const asked = oneOf(args, 'rule', ACCEPTANCE_RULES);
  const isCertified = asked === undefined || asked === 'committee';
  const engine =
    oneOf(args, 'engine', ENGINES) ?? (isCertified && lie === 'silent' ? 'bulk' : 'messages');
  if (lie !== 'silent' && liars === 0) {
    throw refuse(`lie ${lie}: there are no liars; add "liars N"`);
  }
  if (engine === 'skipping' && args.values.has('groups')) {
    throw refuse('the skipping engine cannot play groups; type "engine bulk"');
  }
  if (engine !== 'messages') {
    if (!isCertified || (lie !== 'silent' && asked === undefined)) {
      throw refuse(
        `the ${engine} engine spreads one certified state, so its liars can only be silent; for ${asked ?? `lie ${lie}`} type "engine messages"`,
      );
    }
    return { engine, rule: asked, lie };
  }
  if (agents > MESSAGE_AGENTS_MAX && asked !== 'committee') {
    throw refuse(
      `engine messages: expected at most ${MESSAGE_AGENTS_MAX} agents, got ${agents}; for more agents, type "rule committee"`,
    );
  }
  return { engine, rule: asked ?? 'relayed-votes', lie };
};

/** Rules with a bound on liars that they are proven to survive. */
const BOUNDED: readonly AcceptanceRule[] = ['direct-votes', 'relayed-votes'];

/** Whether the plan has more Byzantine agents than its rule tolerates. Without `anyway`, that throws Fault `usage`. */
const goesBeyond = (args: ParsedArgs, { rule }: Choice, agents: number, liars: number): boolean => {
  if (rule === undefined || !BOUNDED.includes(rule)) return false;
  const { faultsMax } = quorumOf(agents);
  if (liars <= faultsMax) return false;
  if (args.values.has('anyway')) return true;
  throw refuse(
    `liars: ${rule} among ${agents} agents survives at most ${faultsMax} liars, got ${liars}; to run it with more, add "anyway"`,
  );
};

const committeeOf = (rule: Plan['rule'], agents: number, liars: number): number | undefined => {
  if (rule !== 'committee') return undefined;
  const sized = smallestCommittee({ agents, liars, chanceMax: COMMITTEE_CHANCE_MAX });
  if (!sized.ok) throw refuse(`liars: ${sized.reason}`);
  if (sized.value > MESSAGE_AGENTS_MAX) {
    throw refuse(
      `liars: ${liars} of ${agents} are below the bound of ${LIAR_SHARE_BOUND}, but the committee would be ${sized.value} agents, and at most ${MESSAGE_AGENTS_MAX} can be played`,
    );
  }
  return Math.max(sized.value, Math.min(agents, COMMITTEE_MIN));
};

/** The smallest committee. Without Byzantine agents one member would do, but then there would be no vote to see. */
const COMMITTEE_MIN = 4;

/** Reads a plan. Throws Fault `usage` with the reason. */
export const readPlan = (args: ParsedArgs): Plan => {
  const agents = sizeIn(args);
  const liars = liarsIn(args, agents);
  const groups = groupsIn(args, agents);
  const fanOut = fanOutIn(args, agents, groups);
  const choice = choiceIn(args, agents, liars);
  const idle = choice.engine === 'messages' ? ['verify'] : [];
  const { values } = withoutIdle(args, idle, 'with "engine messages", which verifies everything');
  const plan: Plan = {
    agents,
    fanOut,
    ...choice,
    liars,
    isBeyond: goesBeyond(args, choice, agents, liars),
    groups,
    committee: committeeOf(choice.rule, agents, liars),
    verify: values.has('verify'),
    seed: seedIn(args),
  };
  const bytes = agents * bytesPerAgent(plan);
  if (bytes > MEMORY_BYTES_MAX) {
    throw refuse(
      `${agents} agents need ${Math.ceil(bytes / 2 ** 20)} MiB; expected at most ${MEMORY_BYTES_MAX / 2 ** 20} MiB`,
    );
  }
  return plan;
};

/** The words that replay a plan. */
export const replayWords = (plan: Plan): string => {
  const { agents, fanOut, engine, rule, lie, liars, isBeyond, groups, verify, seed } = plan;
  const words = [`npm run swarm ${agents} fanout ${fanOut} engine ${engine}`];
  if (rule !== undefined) words.push(`rule ${rule}`);
  if (liars > 0) words.push(`lie ${lie} liars ${liars}`);
  if (isBeyond) words.push('anyway');
  if (groups) words.push(`groups ${groups.size} ambassadors ${groups.ambassadors}`);
  if (verify) words.push('verify');
  return [...words, `seed ${seed}`].join(' ');
};
