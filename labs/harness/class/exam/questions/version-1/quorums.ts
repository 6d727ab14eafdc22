/**
 * The questions of exam version 1 for lab 12 (Byzantine broadcast): quorums with Byzantine votes, and a schedule in
 * which honest members decide differently if a simple majority is enough.
 */
import type { Outcome, Swarm } from '#given/lab-12-swarm-consensus';
import {
  AGENTS,
  explainCheck,
  MAJORITY,
  playSteps,
} from '#labs/lab-12-swarm-consensus/checks/explain.ts';
import { traceCheck } from '#labs/lab-12-swarm-consensus/checks/trace.ts';
import {
  chip,
  numbered,
  schedulePart,
  table,
  timeline,
  withCapitals,
  type LabTemplates,
  type Template,
} from '../template.ts';

const trace: Template<readonly Swarm[], Readonly<Record<string, Outcome>>> = {
  check: traceCheck,
  // Every group has more than five members, because the quorum of five members is an answer to the next question.
  suits: (swarms) => swarms.every(({ members }) => members > AGENTS.length + 1),
  pose(swarms, outcomes) {
    const groups = numbered('group', swarms.length);
    return {
      title: 'Quorums with Byzantine members',
      minutes: 4,
      paragraphs: [
        'Each of four independent groups votes on two conflicting proposals, A and B.',
        'An honest member votes only for the proposal that it received first. The last two columns show how many honest members received A first, and B first. Each *Byzantine* member votes for both proposals. All votes arrive, and all are counted.',
        'A proposal is *decided* if it has at least as many votes as the group’s *quorum*.',
      ],
      figure: table(
        ['group', 'members', 'quorum', 'Byzantine', 'A first', 'B first'],
        swarms.map(({ members, votesMin, liars, a, b }, place) =>
          [place + 1, members, votesMin, liars, a, b].map(String),
        ),
      ),
      parts: [
        {
          ask: 'Count the votes. How many of the two proposals are decided: none, one or both?',
          points: 4,
          columns: groups,
          rows: ['votes for A', 'votes for B', 'none, one or both?'],
          answer: [
            swarms.map(({ a, liars }) => `${a + liars}`),
            swarms.map(({ b, liars }) => `${b + liars}`),
            swarms.map(({ name }) => outcomes[name]!),
          ],
          marking:
            '1 point for each correct column. The letter of the decided proposal counts as “one”.',
        },
      ],
      run: timeline(
        'Honest votes plus Byzantine votes, compared with the quorum.',
        ['A', 'B'],
        swarms.map(({ votesMin, liars, a, b }, place) => ({
          text: groups[place]!,
          states: [a, b].map((honest) => {
            const isDecided = honest + liars >= votesMin;
            return chip(`${honest} + ${liars} ${isDecided ? '≥' : '<'} ${votesMin}`, isDecided);
          }),
        })),
      ),
    };
  },
};

/** The ways to interleave the two steps for A, 0 and 1, with the two for B. */
const INTERLEAVINGS = [
  [0, 1, 2, 3],
  [0, 2, 1, 3],
  [0, 2, 3, 1],
  [2, 0, 1, 3],
  [2, 0, 3, 1],
  [2, 3, 0, 1],
];

const fault: Template<Readonly<Record<'a' | 'b', readonly string[]>>, readonly string[]> = {
  check: explainCheck,
  pose({ a, b }, answer) {
    const steps = answer.map(withCapitals);
    return {
      title: 'A majority is not enough',
      minutes: 7,
      paragraphs: [
        'A group has five members. ann, ben, cleo and dan are honest. mallory is Byzantine, and votes for both of two conflicting proposals, A and B. Honest members communicate only by the steps of the table. Each votes immediately for the first proposal that it gets, and never again.',
        `The protocol has *a fault*: a member decides on a proposal as soon as it knows ${MAJORITY} votes for it, counting its own. A decision is final.`,
        `mallory may show A only to ${a[0]}, and B only to ${b[0]}.`,
      ],
      figure: table(
        ['step', 'what it does'],
        [
          ['*show P X*', 'mallory gives X the proposal P, with her own vote for it.'],
          [
            '*meet X Y*',
            'Two honest members share all proposals and votes that they know, including a new vote from this meeting.',
          ],
        ],
      ),
      parts: [
        schedulePart({
          goal: `after which *${a.join(' and ')} have decided A, and ${b.join(' and ')} have decided B.*`,
          steps,
          schedules: INTERLEAVINGS.map((places) => places.map((place) => steps[place]!)),
          half: 'one of the two pairs decides as asked',
        }),
        {
          ask: 'How many votes must a decision require at least, so that two honest members of this group can never decide differently? Why is this number enough?',
          points: 2,
          answer: [
            [
              '4. Two sets of 4 among 5 members share at least 3, so they share an honest member, who votes only once.',
            ],
          ],
          marking:
            '½ point for the number, and 1½ points for the reason. Counting is right too: each proposal needs 3 honest votes, and there are only 4.',
        },
      ],
      run: timeline(
        'The votes that each member knows after each step.',
        AGENTS,
        steps.map((text, place) => ({
          time: `${place + 1}`,
          text,
          states: [...playSteps(answer.slice(0, place + 1), MAJORITY).agents.values()].map(
            ({ votes, signed, accepted }) =>
              signed
                ? chip(
                    withCapitals(
                      `${votes[signed].size} for ${signed}${accepted ? ': decided' : ''}`,
                    ),
                    Boolean(accepted),
                  )
                : chip('none'),
          ),
        })),
      ),
    };
  },
};

export const quorums: LabTemplates = { trace, faults: [fault] };
