/**
 * Draws the pictures of lab 12 (swarm consensus) that compare a set of voters with the quorum: for the quorum size
 * (check 12.1), and for a certificate (12.4).
 */
import type { Picture } from '#labs/pictures.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Box, Chip, Graph, Tone } from '#reference/picture/drawing.ts';
import * as certificates from '../checks/certificates.ts';
import { short } from '../checks/states.ts';

const CHIPS_MAX = 40;

export const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

export const chip = (agent: number, tone?: Tone): Chip => ({ text: String(agent), tone });

/** A box with a chip for each agent, or with their number if they are many. */
export const boxOf = (name: string, members: readonly Chip[], quorum?: number): Box => {
  if (Math.max(members.length, quorum ?? 0) <= CHIPS_MAX) return { name, members, quorum };
  const needed = quorum === undefined ? '' : `; a quorum is ${quorum}`;
  return { name, lines: [`${members.length} in all${needed}`] };
};

export const quorumPicture: Picture<number, number> = {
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
          wrong: finding && `expected ${finding.expected}`,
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

export const certificatePicture: Picture<certificates.Certificate, certificates.Seen> = {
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
            name: `convinces() returns ${answers[index]}`,
            row: 2,
            wrong: finding && `expected ${finding.expected}`,
          },
        ],
      },
    ];
  },
};
