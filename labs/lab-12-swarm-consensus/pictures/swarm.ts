/**
 * Draws how whole swarms decide in lab 12 (swarm consensus): with crashes (check 12.5), with equivocation (12.6), and
 * under the learner's attack (12.9).
 */
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture } from '#labs/pictures.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Box, Chip, Graph, TimelineRow, Tone } from '#reference/picture/drawing.ts';
import type { Count } from '../checks/accepting.ts';
import { disagreeing, type Decisions, type Seen } from '../checks/agreement.ts';
import type { Silence } from '../checks/crashes.ts';
import { ORDERS, type Answers } from '../checks/equivocation.ts';
import { AGENTS, isStep, MAJORITY, playSteps, STEPS_MAX } from '../checks/explain.ts';
import { short, votesText } from '../checks/states.ts';
import { settingText, type Setting } from '../checks/swarm.ts';
import type { StateId } from '../given.ts';
import { countDrawings } from './agent.ts';
import { boxOf, chip, range } from './quorums.ts';

export const crashPicture: Picture<Setting, Silence> = {
  example: (inputs) => inputs.find(({ agents }) => agents === 10)!,
  draw(setting, { cost, undecided, best }) {
    const { agents, liars } = setting;
    const toneOf = (agent: number): Tone => {
      if (agent > 0 && agent <= liars) return 'off';
      return undecided.includes(agent) ? 'pending' : 'good';
    };
    const swarm = boxOf(
      'the agents',
      range(0, agents).map((agent) => chip(agent, toneOf(agent))),
    );
    const memory = best && {
      ...boxOf(
        `votes at agent ${best.agent}`,
        best.voters.map((voter) =>
          chip(voter, best.omitted.includes(voter) ? undefined : 'active'),
        ),
        quorumOf(agents).votesMin,
      ),
      row: 1,
      wrong: `it has only ${best.voters.length}, and relays ${best.voters.length - best.omitted.length} of them`,
    };
    return [
      {
        kind: 'graph',
        title: `The swarm after ${counted(cost.rounds, 'round')}`,
        caption: `${settingText(setting)}.${best ? ` Of the undecided agents, agent ${best.agent} has the most votes. Its box lists their voters in the order of arrival.` : ''}`,
        legend: {
          good: 'has decided',
          pending: 'is undecided',
          off: 'has crashed',
          active: 'returned by tells()',
        },
        boxes: [
          { ...swarm, lines: [`${agents - liars - undecided.length} of ${agents} have decided`] },
          ...(memory ? [memory] : []),
        ],
      },
    ];
  },
};

const swarmGraph = (setting: Setting, { votesMin, outcomes }: Decisions): Graph => {
  const nameOf = (state: StateId | null): string =>
    state === null ? 'undecided' : `decided ${short(state)}`;
  const camps = [...new Set(outcomes.map(({ state }) => state))].slice(0, 3).map((id) =>
    boxOf(
      nameOf(id),
      outcomes.filter(({ state }) => state === id).map(({ number }) => chip(number)),
    ),
  );
  const witnesses = disagreeing(setting, outcomes).map(({ number, votes, state }): Box => ({
    name: `agent ${number}`,
    lines: votes.map((each) => votesText([each])),
    row: 1,
    wrong: nameOf(state),
  }));
  return {
    kind: 'graph',
    title: 'The decisions of the honest agents',
    caption: `${settingText(setting)}. votesMin returns ${votesMin}.`,
    legend: {},
    boxes: [...camps, ...witnesses],
  };
};

export const equivocationPicture: Picture<Setting | Count, Seen> = {
  example: () => ORDERS.find(({ members }) => members === 7)!,
  draw: (input, seen, finding) =>
    'agents' in input
      ? [swarmGraph(input, seen as Decisions)]
      : countDrawings(input, seen as Answers, finding),
};

const agentsAfter = (steps: readonly string[]): readonly Chip[] =>
  [...playSteps(steps, MAJORITY).agents.values()].map(({ votes, accepted }) => ({
    text: `a: ${votes.a.size}, b: ${votes.b.size}`,
    tone: accepted && (accepted === 'a' ? 'active' : 'good'),
  }));

export const attackPicture: Picture = {
  draw(_, answer, finding) {
    const isPlayed = Array.isArray(answer) && answer.length <= STEPS_MAX && answer.every(isStep);
    const steps = isPlayed ? answer : [];
    const rows = steps.map((text, index): TimelineRow => ({
      text,
      states: agentsAfter(steps.slice(0, index + 1)),
    }));
    const end = {
      text: isPlayed ? 'the end' : 'no step is played',
      states: agentsAfter(steps),
      wrong: finding && `expected: ${finding.expected}`,
    };
    return [
      {
        kind: 'timeline',
        title: 'Your steps',
        caption: `Each lane counts the votes that an agent has for the states a and b. It decides with ${MAJORITY}.`,
        legend: { active: 'has decided a', good: 'has decided b' },
        lanes: AGENTS,
        rows: [...rows, end],
      },
    ];
  },
};
