/**
 * Check 12.5 of lab 12 (swarm consensus) runs whole swarms in which f agents crash, and tests that all other agents
 * decide in time.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Memory } from '../given.ts';
import { functionsOf, type AgentRules } from '../parts.ts';
import * as agent from '../reference/agent.ts';
import * as quorum from '../reference/quorum.ts';
import { genuine } from './equivocation.ts';
import {
  costOf,
  costText,
  playSwarm,
  ROUNDS_MAX,
  SEED_MAX,
  settingOf,
  settingText,
  type Cost,
  type Setting,
} from './swarm.ts';

/** The inputs that every seed has. The votes of a quorum among 49 agents do not fit into a 32-bit mask. */
const FIXED_CRASHES: readonly Setting[] = [4, 10, 49].map((agents) =>
  settingOf('silent', agents, 1),
);

interface Undecided {
  readonly agent: number;
  readonly voters: readonly number[];
  readonly omitted: readonly number[];
}

export interface Silence {
  readonly cost: Cost;
  /** The correct agents that have not decided. */
  readonly undecided: readonly number[];
  /** The undecided agent with the most votes, and the voters whose votes it does not relay. */
  readonly best?: Undecided;
}

const callOf = (number: number): string => `tells of agent ${number}`;

const relayText = ({ agent: number, voters, omitted }: Undecided): string =>
  `agent ${number} has ${counted(voters.length, 'vote')}, and relays ${voters.length - omitted.length} of them`;

const omissionsOf = ({ agent: number, omitted }: Undecided): readonly TraceLine[] => {
  const voters = `${omitted.slice(0, 5).join(', ')}${omitted.length > 5 ? ', ...' : ''}`;
  return omitted.length > 0 ? [{ text: `voters that agent ${number} leaves out: ${voters}` }] : [];
};

const costOfReference = remembering((setting: Setting) =>
  costOf(playSwarm(setting), setting.agents),
);

export const silenceCheck: Check = check({
  id: '12.5',
  law: `If the writer is correct and f agents crash, all others decide within ${ROUNDS_MAX} rounds`,
  points: 12,
  place: { file: 'agent.ts', symbol: 'tells' },
  // The largest swarm comes last, when half of its keys exist and the engine is compiled. Making keys and compiling
  // both count towards an input's time limit.
  inputs: ({ random }): readonly Setting[] => [
    ...FIXED_CRASHES,
    settingOf('silent', 100, random.integer(SEED_MAX)),
  ],
  observe(parts, setting: Setting): Silence {
    // Only `tells` is the learner's: a mistake in another function does no harm here.
    const { tells } = functionsOf(parts);
    const rules: AgentRules = {
      ...quorum,
      ...agent,
      tells: (memory, self) => named(callOf(self), () => tells(memory, self)),
    };
    const waiting = new Map<number, Memory>();
    const run = playSwarm(setting, rules, (number, memory, accepted) => {
      if (accepted === undefined) waiting.set(number, memory);
      else waiting.delete(number);
    });
    const seen = { cost: costOf(run, setting.agents), undecided: [...waiting.keys()] };
    const [best] = [...waiting].sort(([, one], [, other]) => other.votes.length - one.votes.length);
    if (!best) return seen;
    const [number, memory] = best;
    const relayed = genuine(memory, rules.tells(memory, number));
    const omitted = memory.votes
      .filter((vote) => !relayed.includes(vote))
      .map(({ voter }) => voter);
    const voters = memory.votes.map(({ voter }) => voter);
    return { ...seen, best: { agent: number, voters, omitted } };
  },
  judge(setting, { undecided, best }): Finding | undefined {
    if (!best) return undefined;
    const correct = setting.agents - setting.liars;
    return {
      diagnosis: 'votes-do-not-travel',
      headline: `After ${ROUNDS_MAX} rounds, ${undecided.length} of ${correct} correct agents have not decided`,
      input: settingText(setting),
      saw: relayText(best),
      expected: `${quorumOf(setting.agents).votesMin} votes at each correct agent`,
      because:
        'every correct vote is needed, and an agent contacts only a few others in a round, so votes must be relayed again and again',
      trace: omissionsOf(best),
      call: callOf(best.agent),
    };
  },
  inputText: settingText,
  describe: (setting, { cost, undecided, best }) => [
    { text: settingText(setting) },
    { text: `an agent needs ${quorumOf(setting.agents).votesMin} votes to decide` },
    ...(best ? [{ text: relayText(best) }, ...omissionsOf(best)] : []),
    {
      text: `after ${counted(cost.rounds, 'round')}, ${undecided.length} of ${setting.agents - setting.liars} correct agents are undecided`,
    },
  ],
  proves(count, observations, inputs) {
    const setting = inputs.at(-1)!;
    const reference = costOfReference(setting);
    return `${count} swarms; with ${settingText(setting)}, yours needs ${costText(observations.at(-1)!.cost)}; the reference needs ${costText(reference)}`;
  },
});
