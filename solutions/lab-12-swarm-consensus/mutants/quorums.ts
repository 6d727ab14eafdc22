/** Wrong quorums, certificates and committees: 12.1, 12.4 and 12.7. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inQuorum } from './edits.ts';

const VOTES_MIN = 'Math.floor((members + liarsMax) / 2) + 1';
const COMMITTEE = `  let voters = 1;
  while (unsafeChance(agents, liarsMax, voters) > 1e-4) voters++;
  return voters;`;

export const quorums: readonly Mutant[] = [
  {
    name: 'a-majority-is-a-majority',
    misconception: 'More than half of the members decide, as in a parliament.',
    edits: inQuorum(VOTES_MIN, 'Math.floor(members / 2) + 1'),
    killedBy: '12.1',
    diagnosis: 'two-decisions',
  },
  {
    name: 'about-two-thirds',
    misconception: 'Two thirds decide, and it does not matter how that is rounded.',
    edits: inQuorum(VOTES_MIN, 'Math.floor((2 * members) / 3)'),
    killedBy: '12.1',
    diagnosis: 'two-decisions',
  },
  {
    name: 'one-honest-vote-is-enough',
    misconception: 'One vote more than there are liars, and an honest member has voted for it.',
    edits: inQuorum(VOTES_MIN, 'liarsMax + 1'),
    killedBy: '12.1',
    diagnosis: 'two-decisions',
  },
  {
    name: 'all-must-agree',
    misconception: 'If everybody votes, nothing can go wrong.',
    edits: inQuorum(VOTES_MIN, 'members'),
    killedBy: '12.1',
    diagnosis: 'liars-can-stop-it',
  },
  {
    name: 'a-list-is-a-set',
    misconception: 'A list of votes has each voter once.',
    edits: inQuorum('new Set(right.map(({ voter }) => voter)).size', 'right.length'),
    killedBy: '12.4',
    diagnosis: 'counts-repeated',
  },
  {
    name: 'a-signature-is-a-membership',
    misconception: 'A right signature is the vote of a member.',
    edits: inQuorum(' && vote.voter < members', ''),
    killedBy: '12.4',
    diagnosis: 'counts-stranger',
  },
  {
    name: 'a-vote-is-a-vote',
    misconception: 'Somebody who shows votes for a state shows votes for this state.',
    edits: inQuorum('vote.state === state && ', ''),
    killedBy: '12.4',
    diagnosis: 'counts-other-state',
  },
  {
    name: 'more-than-enough',
    misconception: 'The votes must be more than the number that decides.',
    edits: inQuorum('.size >= votesMin(members)', '.size > votesMin(members)'),
    killedBy: '12.4',
    diagnosis: 'enough-is-refused',
  },
  {
    name: 'one-bad-vote-spoils-it',
    misconception: 'A list with a vote that does not belong there proves nothing.',
    edits: inQuorum(
      'return new Set(right.map(({ voter }) => voter)).size',
      `if (right.length < votes.length) return false;
  return new Set(right.map(({ voter }) => voter)).size`,
    ),
    killedBy: '12.4',
    diagnosis: 'one-vote-spoils-it',
  },
  {
    name: 'liars-prove-nothing',
    misconception: 'The vote of a member that signed for two states is no proof.',
    edits: inQuorum(
      'votes.filter((vote) => vote.state === state && vote.voter < members)',
      `votes.filter(
    (vote) =>
      vote.state === state &&
      vote.voter < members &&
      !votes.some((other) => other.voter === vote.voter && other.state !== state),
  )`,
    ),
    killedBy: '12.4',
    diagnosis: 'one-vote-spoils-it',
  },
  {
    name: 'twenty-are-a-fair-sample',
    misconception: 'A sample of 20 shows what all think, however many they are.',
    edits: inQuorum(COMMITTEE, '  return 20;'),
    killedBy: '12.7',
    diagnosis: 'too-often-unsafe',
  },
  {
    name: 'liars-are-spread-evenly',
    misconception: 'If 10 of 100 lie, then 10 of 100 voters lie, and 4 voters stand one liar.',
    edits: inQuorum(
      COMMITTEE,
      `  let voters = 4;
  while ((voters * liarsMax) / agents > (voters - 1) / 3) voters += 3;
  return voters;`,
    ),
    killedBy: '12.7',
    diagnosis: 'too-often-unsafe',
  },
  {
    name: 'everybody-votes',
    misconception: 'Only if all agents vote, nobody can be unlucky.',
    edits: inQuorum(COMMITTEE, '  return agents;'),
    killedBy: '12.7',
    diagnosis: 'too-many-voters',
  },
];
