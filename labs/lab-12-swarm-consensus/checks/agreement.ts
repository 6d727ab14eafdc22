/**
 * Check 12.6 of lab 12 (swarm consensus) tests that honest agents agree although f agents equivocate. Single agents are
 * judged after each vote, and whole swarms by their final decisions.
 */
import { check, type Check, type Finding, type Place } from '#checkpoint';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Memory, StateId } from '../given.ts';
import { functionsOf, type AgentRules } from '../parts.ts';
import { countText, shorter, type Count } from './accepting.ts';
import {
  answersIn,
  findForged,
  findInOrder,
  mixedOrders,
  ORDERS,
  type Answers,
} from './equivocation.ts';
import { AGENT_RULES } from './slips.ts';
import { short, votesByState, votesText, type VotesByState } from './states.ts';
import { playSwarm, SEED_MAX, settingOf, settingText, type Setting } from './swarm.ts';

/** An honest agent at the moment at which it decided, or at the end. */
interface Outcome {
  readonly number: number;
  readonly votes: VotesByState;
  readonly state: StateId | null;
}

export interface Decisions {
  /** The quorum with which the swarm ran. */
  readonly votesMin: number;
  readonly outcomes: readonly Outcome[];
}

const decisionsIn = (rules: AgentRules, setting: Setting): Decisions => {
  const last = new Map<number, readonly [Memory, StateId | null]>();
  playSwarm(setting, rules, (number, memory, state) => last.set(number, [memory, state ?? null]));
  return {
    votesMin: rules.votesMin(setting.agents),
    outcomes: [...last].map(([number, [memory, state]]) => ({
      number,
      votes: votesByState(memory),
      state,
    })),
  };
};

/** Whether the agent has decided without a quorum, or has a quorum and no decision. */
const miscounts = ({ votes, state }: Outcome, votesMin: number): boolean => {
  const decided = votes.filter(([, count]) => count >= votesMin).map(([id]) => id);
  return state === null ? decided.length > 0 : !decided.includes(state);
};

/** The function at fault, if these agents end wrongly. */
const placeOf = (shown: readonly Outcome[], yours: number, votesMin: number): Place => {
  if (yours !== votesMin) return { file: 'quorum.ts', symbol: 'votesMin' };
  if (shown.some((each) => miscounts(each, votesMin)))
    return { file: 'agent.ts', symbol: 'accepts' };
  return {
    file: 'agent.ts',
    symbol: shown.some(({ state }) => state === null) ? 'tells' : 'vouch',
  };
};

const outcomeText = ({ number, state }: Outcome): string =>
  `agent ${number} ${state === null ? 'does not decide' : `decides ${short(state)}`}`;

/** Two agents that end differently, or one that has a quorum and no decision; none if all is well. */
export const disagreeing = (
  { agents }: Setting,
  outcomes: readonly Outcome[],
): readonly Outcome[] => {
  const one = outcomes.find(({ state }) => state !== null);
  const other = outcomes.find((each) =>
    one ? each.state !== one.state : miscounts(each, quorumOf(agents).votesMin),
  );
  if (!other) return [];
  return one ? [one, other] : [other];
};

const findInSwarm = (
  setting: Setting,
  { votesMin: yours, outcomes }: Decisions,
): Finding | undefined => {
  const { votesMin } = quorumOf(setting.agents);
  const shown = disagreeing(setting, outcomes);
  if (shown.length === 0) return undefined;
  return {
    diagnosis: 'no-common-decision',
    headline: 'The honest agents do not all decide on the same state',
    input: settingText(setting),
    saw: shown.map(outcomeText).join(', and '),
    expected: `at most one state gets ${votesMin} votes, and then all honest agents decide on it`,
    because:
      'two quorums share an honest agent, which votes once, and an agent that has decided relays its certificate',
    trace: shown.map(({ number, votes }) => ({ text: `agent ${number} has ${votesText(votes)}` })),
    place: placeOf(shown, yours, votesMin),
  };
};

type Input = Setting | Count;
export type Seen = Decisions | Answers;

const judge = (input: Input, seen: Seen): Finding | undefined =>
  'agents' in input ? findInSwarm(input, seen as Decisions) : findInOrder(input, seen as Answers);

const SWARMS = 12;
const LARGE = 49;

export const splitCheck: Check = check({
  id: '12.6',
  law: 'If f agents equivocate, all honest agents decide on the same state, or none does',
  points: 12,
  place: { file: 'agent.ts', symbol: 'accepts' },
  after: ['12.1', '12.2', '12.3', '12.5'],
  inputs: ({ random }): readonly Input[] => [
    ...ORDERS,
    ...mixedOrders(),
    ...[...Array<number>(SWARMS).fill(10), LARGE].map((agents) =>
      settingOf('equivocate', agents, random.integer(SEED_MAX)),
    ),
  ],
  uses: AGENT_RULES,
  observe(parts, input: Input): Seen {
    const rules = functionsOf(parts);
    return 'agents' in input ? decisionsIn(rules, input) : answersIn(rules, input);
  },
  judge,
  probes: [
    {
      name: 'forged-vote',
      inputs: () => ORDERS.filter(({ members }) => members < 10),
      text: () => 'tells returns a vote that is not in its memory',
      judge: (_, seen) => findForged(seen as Answers),
    },
  ],
  smaller: (input) => ('agents' in input ? [] : shorter(input)),
  inputText: (input) => ('agents' in input ? settingText(input) : countText(input)),
  proves: (count) =>
    `${SWARMS} swarms in which 3 of 10 agents equivocate, one with 16 of ${LARGE}, and ${count - SWARMS - 1} orders of votes that an attacker chose`,
});
