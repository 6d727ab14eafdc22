/**
 * Draws the pictures of a single agent in lab 12 (swarm consensus): how it votes (check 12.2), and when it decides
 * (12.3 and 12.6).
 */
import type { Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture } from '#labs/pictures.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Box, Chip, Drawing, TimelineRow, Tone } from '#reference/picture/drawing.ts';
import { callOf, countOf, memoriesOf, type Count } from '../checks/accepting.ts';
import type { Answers } from '../checks/equivocation.ts';
import { short, votesByState } from '../checks/states.ts';
import * as vouching from '../checks/vouching.ts';
import type { StateId } from '../given.ts';
import { boxOf, chip } from './quorums.ts';

const ROWS_MAX = 20;

const answerChip = (state: StateId | null | undefined): Chip =>
  typeof state === 'string' ? { text: short(state), tone: 'good' } : { text: 'undefined' };

export const votingPicture: Picture<readonly vouching.News[], readonly (StateId | null)[]> = {
  example: (inputs) => inputs.find(({ length }) => length > 2)!,
  draw(news, answers, finding) {
    const states = news.flatMap((each) => each.states ?? []);
    const rows = news.map((each, step): TimelineRow => {
      const received = news.slice(0, step + 1);
      const stateChip = (id: StateId): Chip | null => {
        if (!received.some((earlier) => earlier.states?.includes(id))) return null;
        const votes = received
          .flatMap((earlier) => earlier.votes ?? [])
          .filter(({ state }) => state === id);
        const isVotedFor = answers.slice(0, step + 1).includes(id);
        return {
          text: counted(votes.length + Number(isVotedFor), 'vote'),
          tone: isVotedFor ? 'active' : undefined,
        };
      };
      const isWrong = finding?.call === vouching.callOf(step);
      return {
        time: vouching.callOf(step),
        text: vouching.textOf(each),
        states: [...states.map(stateChip), { ...answerChip(answers[step]), isWrong }],
        wrong: isWrong ? `expected ${finding.expected}` : undefined,
      };
    });
    return [
      {
        kind: 'timeline',
        title: 'One agent votes',
        caption: 'Time runs downwards. After each step, vouch() gets the memory of the agent.',
        legend: { active: 'with the vote of this agent', good: 'a vote' },
        lanes: [...states.map((id) => `state ${short(id)}`), 'vouch() returns'],
        rows,
      },
    ];
  },
};

/** Draws an agent's memory at the wrong call or at the end, and a timeline of the votes up to that point. */
export const countDrawings = (
  count: Count,
  { decided, relayed }: Answers,
  finding: Finding | undefined,
): readonly Drawing[] => {
  const { votesMin } = quorumOf(count.members);
  const symbol = finding?.place?.symbol ?? 'accepts';
  const all = memoriesOf(count);
  const last = finding
    ? all.findIndex((each) => callOf(symbol, each) === finding.call)
    : all.length - 1;
  const { states, votes } = all[last]!;
  const toneOf = (agent: number): Tone | undefined => {
    if (agent === count.self) return 'active';
    return votes.filter(({ voter }) => voter === agent).length > 1 ? 'pending' : undefined;
  };
  const tallies = states.map((id, row): Box => {
    const chips = votes
      .filter(({ state }) => state === id)
      .map(({ voter }) => chip(voter, toneOf(voter)));
    return { ...boxOf(`votes for ${short(id)}`, chips, votesMin), row };
  });
  const wrong = finding && `expected ${finding.expected}`;
  const result: Box = {
    name: `accepts() returns ${answerChip(decided[last]).text}`,
    lines:
      finding && symbol === 'tells'
        ? [
            finding.saw,
            ...(relayed[last]!.votes < votesMin
              ? []
              : ['This is its second call with this memory.']),
          ]
        : [],
    row: states.length,
    wrong,
  };
  const rows = all.slice(0, last + 1).map((memory, step): TimelineRow => {
    const vote = memory.votes.at(-1);
    const counts = votesByState(memory).map(([, number]): Chip => ({
      text: `${number} of ${votesMin}`,
      tone: number >= votesMin ? 'active' : undefined,
    }));
    const isWrong = finding && step === last && symbol === 'accepts';
    return {
      text: vote ? `agent ${vote.voter} votes for ${short(vote.state)}` : 'before the first vote',
      states: [...counts, { ...answerChip(decided[step]), isWrong }],
    };
  });
  return [
    {
      kind: 'graph',
      title: `The memory of agent ${count.self}`,
      caption: `With ${counted(count.members, 'member')}, votesMin is ${votesMin}. The states stand in the order of arrival, and each small frame has the number of a voter.`,
      legend: { active: 'its own vote', pending: 'equivocates: votes for both states' },
      boxes: [...tallies, result],
    },
    {
      kind: 'timeline',
      title: 'The order of the votes',
      caption: `accepts() is called after each vote.${votes.length >= ROWS_MAX ? ' Only the last votes are drawn.' : ''}`,
      legend: { active: 'a quorum', good: 'a decision' },
      lanes: [...states.map((id) => `votes for ${short(id)}`), 'accepts() returns'],
      rows: rows.slice(-ROWS_MAX),
    },
  ];
};

export const decidingPicture: Picture<Count, Answers['decided']> = {
  example: () => countOf(4, '0b 1a 2a 3a'),
  draw: (count, decided, finding) => countDrawings(count, { decided, relayed: [] }, finding),
};
