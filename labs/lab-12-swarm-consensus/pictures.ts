/** What `html` draws in lab 12: the votes for each state against the quorum, and the order in which they came. */
import type { Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture, Pictures } from '#labs/pictures.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Box, Chip, Drawing, Graph, TimelineRow, Tone } from '#reference/picture/drawing.ts';
import { callOf, countOf, countText, memoriesOf, type Count } from './checks/accepting.ts';
import { disagreeing, type Decisions, type Seen } from './checks/agreement.ts';
import * as certificates from './checks/certificates.ts';
import type { Silence } from './checks/crashes.ts';
import { ORDERS, type Answers } from './checks/equivocation.ts';
import { short, votesByState, votesText } from './checks/states.ts';
import { settingText, type Setting } from './checks/swarm.ts';
import * as vouching from './checks/vouching.ts';
import type { StateId } from './given.ts';

const [CHIPS_MAX, ROWS_MAX] = [40, 20];

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

const chip = (agent: number, tone?: Tone): Chip => ({ text: String(agent), tone });

/** A box with a chip for each agent, or with their number if they are many. */
const boxOf = (name: string, members: readonly Chip[], quorum?: number): Box => {
  if (Math.max(members.length, quorum ?? 0) <= CHIPS_MAX) return { name, members, quorum };
  const needed = quorum === undefined ? '' : `; a quorum is ${quorum}`;
  return { name, lines: [`${members.length} in all${needed}`] };
};

const quorumPicture: Picture<number, number> = {
  draw(members, votesMin, finding) {
    const { faultsMax } = quorumOf(members);
    const quorum = Math.max(0, votesMin);
    const size = Math.min(quorum, members);
    const firstShared = members - size;
    const chipOf = (agent: number): Chip => {
      if (agent < firstShared || agent >= size) return chip(agent);
      return chip(agent, agent < firstShared + faultsMax ? 'pending' : 'good');
    };
    const isUnsafe = finding?.diagnosis === 'two-decisions';
    const safety: Graph = {
      kind: 'graph',
      title: 'Can two states get a quorum?',
      caption: `votesMin(${members}) returns ${votesMin}. These two quorums overlap as little as possible. Up to f = ${faultsMax} members are Byzantine, and vote for both states.`,
      legend: {
        pending: 'in both, and may be Byzantine',
        good: 'in both, and honest: it votes only once',
      },
      boxes: [
        boxOf('a quorum for state a', range(0, size).map(chipOf), quorum),
        {
          ...boxOf('a quorum for state b', range(firstShared, members).map(chipOf), quorum),
          row: 1,
          wrong: isUnsafe ? 'no honest member is in both' : undefined,
        },
      ],
    };
    const correct = members - faultsMax;
    const liveness: Graph = {
      kind: 'graph',
      title: 'Can the correct members decide alone?',
      caption: `votesMin(${members}) returns ${votesMin}. Up to f = ${faultsMax} faulty members never vote.`,
      legend: { active: 'votes', off: 'never votes' },
      boxes: [
        {
          ...boxOf(
            'correct members',
            range(0, correct).map((agent) => chip(agent, 'active')),
            quorum,
          ),
          wrong: finding && 'they never reach the quorum',
        },
        boxOf(
          'faulty members',
          range(correct, members).map((agent) => chip(agent, 'off')),
        ),
      ],
    };
    if (!finding) return [safety, liveness];
    return [isUnsafe ? safety : liveness];
  },
};

const answerChip = (state: StateId | null | undefined): Chip =>
  typeof state === 'string' ? { text: short(state), tone: 'good' } : { text: 'undefined' };

const votingPicture: Picture<readonly vouching.News[], readonly (StateId | null)[]> = {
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
        caption: 'Time runs downwards. After each step, vouch gets the memory of the agent.',
        legend: { active: 'with the vote of this agent', good: 'a vote' },
        lanes: [...states.map((id) => `state ${short(id)}`), 'vouch returns'],
        rows,
      },
    ];
  },
};

/** One agent receives votes: its memory at the wrong call or at the end, and the way there. */
const countDrawings = (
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
    name: `accepts returns ${answerChip(decided[last]).text}`,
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
      caption: `${countText(count)}. Each number is a voter.`,
      legend: { active: 'its own vote', pending: 'equivocates: votes for both states' },
      boxes: [...tallies, result],
    },
    {
      kind: 'timeline',
      title: 'The order of the votes',
      caption: `accepts is called after each vote.${votes.length >= ROWS_MAX ? ' Only the last votes are drawn.' : ''}`,
      legend: { active: 'a quorum', good: 'a decision' },
      lanes: [...states.map((id) => `votes for ${short(id)}`), 'accepts returns'],
      rows: rows.slice(-ROWS_MAX),
    },
  ];
};

const decidingPicture: Picture<Count, Answers['decided']> = {
  example: () => countOf(4, '0b 1a 2a 3a'),
  draw: (count, decided, finding) => countDrawings(count, { decided, relayed: [] }, finding),
};

const certificatePicture: Picture<certificates.Certificate, certificates.Seen> = {
  example: () => certificates.fixed(4, '1a 3b 2a 0a'),
  draw(certificate, { answers, yours }, finding) {
    const lists = certificates.listsOf(certificate);
    const index = lists.findLastIndex(
      (each) => !finding || certificates.callOf(each) === finding.call,
    );
    const list = lists[index]!;
    const reasons = certificates.reasonsIn(list);
    const chips = list.votes.map(({ voter }, place) =>
      chip(voter, reasons[place] ? 'off' : 'active'),
    );
    const chipsWith = (reason?: string): readonly Chip[] =>
      chips.filter((_, place) => reasons[place] === reason);
    const invalid = Object.entries(certificates.INVALID)
      .filter(([reason]) => chipsWith(reason).length > 0)
      .map(([reason, { words }]) => boxOf(words, chipsWith(reason)));
    const quorum = Math.max(0, Math.ceil(certificates.quorumsFor(list.members, yours)[0]!));
    return [
      {
        kind: 'graph',
        title: `A certificate for ${short(list.state)}?`,
        caption: `Each number is a voter. The members are 0 to ${list.members - 1}.`,
        legend: { active: 'a valid vote', off: 'must not count' },
        boxes: [
          boxOf('the list of votes', chips),
          ...[boxOf('valid votes', chipsWith(), quorum), ...invalid].map((box) => ({
            ...box,
            row: 1,
          })),
          {
            name: `convinces returns ${answers[index]}`,
            row: 2,
            wrong: finding && `expected ${finding.expected}`,
          },
        ],
      },
    ];
  },
};

const crashPicture: Picture<Setting, Silence> = {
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
      wrong: `no quorum; tells relays ${best.voters.length - best.omitted.length} of these votes`,
    };
    return [
      {
        kind: 'graph',
        title: `The swarm after ${counted(cost.rounds, 'round')}`,
        caption: `${settingText(setting)}.${best ? ` Of the undecided agents, agent ${best.agent} has the most votes.` : ''}`,
        legend: {
          good: 'has decided',
          pending: 'is undecided',
          off: 'has crashed',
          active: 'a vote that tells relays',
        },
        boxes: memory ? [swarm, memory] : [swarm],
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

const equivocationPicture: Picture<Setting | Count, Seen> = {
  example: () => ORDERS.find(({ members }) => members === 7)!,
  draw(input, seen, finding) {
    const drawings =
      'agents' in input
        ? [swarmGraph(input, seen as Decisions)]
        : countDrawings(input, seen as Answers, finding);
    const replaced = seen.slips.map(
      (name) => ` Here ${name} is the reference's, because yours fails its own check.`,
    );
    return drawings.map((each) => ({ ...each, caption: each.caption + replaced.join('') }));
  },
};

export const pictures: Pictures = {
  checks: {
    '12.1': quorumPicture,
    '12.2': votingPicture,
    '12.3': decidingPicture,
    '12.4': certificatePicture,
    '12.5': crashPicture,
    '12.6': equivocationPicture,
  },
  showcase: '12.6',
};
