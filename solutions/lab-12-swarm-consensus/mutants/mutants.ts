/** Mutants of lab 12: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';
import { agentMutants } from './agent.ts';

const inQuorum = inFile('quorum.ts');
const inAnswers = inFile('answers.ts');

const VOTES_MIN = 'Math.floor((members + liarsMax) / 2) + 1';
const COMMITTEE = `  let voters = 1;
  while (unsafeChance(agents, liarsMax, voters) > 1e-4) voters++;
  return voters;`;

export const mutants: readonly Mutant[] = [
  // Wrong quorums, certificates and committees: 12.1, 12.4 and 12.7.
  {
    name: 'a-majority-is-a-majority',
    misconception: 'More than half of the members decide, as in a parliament.',
    edits: inQuorum(VOTES_MIN, 'Math.floor(members / 2) + 1'),
    killedBy: '12.1',
    diagnosis: 'two-decisions',
    listedAs: ['A majority decides'],
  },
  {
    name: 'about-two-thirds',
    misconception: 'Two thirds decide, and it does not matter how that is rounded.',
    edits: inQuorum(VOTES_MIN, 'Math.floor((2 * members) / 3)'),
    killedBy: '12.1',
    diagnosis: 'two-decisions',
    listedAs: ['Rounding'],
  },
  {
    name: 'all-must-agree',
    misconception: 'If everybody votes, nothing can go wrong.',
    edits: inQuorum(VOTES_MIN, 'members'),
    killedBy: '12.1',
    diagnosis: 'liars-can-stop-it',
    listedAs: ['More votes are'],
  },
  {
    name: 'a-list-is-a-set',
    misconception: 'A list of votes has each voter once.',
    edits: inQuorum('new Set(right.map(({ voter }) => voter)).size', 'right.length'),
    killedBy: '12.4',
    diagnosis: 'counts-repeated',
    listedAs: ['A list has'],
  },
  {
    name: 'a-signature-is-a-membership',
    misconception: 'A right signature is the vote of a member.',
    edits: inQuorum(' && vote.voter < members', ''),
    killedBy: '12.4',
    diagnosis: 'counts-stranger',
    listedAs: ['A valid signature'],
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
    listedAs: ['A list with'],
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
    listedAs: ['Twenty voters'],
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
  {
    name: 'one-member-more',
    misconception: 'Of n members, the last one has the number n.',
    edits: inQuorum('vote.voter < members', 'vote.voter <= members'),
    killedBy: '12.4',
    diagnosis: 'counts-stranger',
    listedAs: ['Counting voter'],
  },
  {
    name: 'voters-in-a-bit-mask',
    misconception: 'A number has a bit for every voter.',
    edits: inQuorum('({ voter }) => voter)', '({ voter }) => 1 << voter)'),
    killedBy: '12.4',
    diagnosis: 'enough-is-refused',
  },
  {
    name: 'two-kinds-of-quorum',
    misconception: 'More than two thirds are a quorum, whatever votesMin says.',
    edits: inQuorum('>= votesMin(members)', '> (2 * members) / 3'),
    killedBy: '12.4',
    diagnosis: 'enough-is-refused',
  },

  ...agentMutants,

  // Wrong answers: 12.8 to 12.10.
  {
    name: 'liars-do-not-count',
    misconception: 'The votes of liars are worth nothing.',
    edits: inAnswers('honest + liars >=', 'honest >='),
    killedBy: '12.8',
    diagnosis: 'trace-outcome',
  },
  {
    name: 'one-side-is-enough',
    misconception: 'If one agent accepts a state too early, the others disagree.',
    edits: inAnswers("  `show b ${b[0]}`,\n  `meet ${b.join(' ')}`,\n", ''),
    killedBy: '12.9',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'the-other-way-round',
    misconception: 'It does not matter who accepts which state.',
    edits: [
      ...inAnswers('`show a ${a[0]}`', '`show b ${a[0]}`'),
      ...inAnswers('`show b ${b[0]}`', '`show a ${b[0]}`'),
    ],
    killedBy: '12.9',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'blames-the-messenger',
    misconception: 'An agent that brings votes for both states plays a double game.',
    edits: inAnswers(
      'one.voter === other.voter && one.state',
      'one.from === other.from && one.state',
    ).concat(inAnswers('proof[0]!.voter', 'proof[0]!.from')),
    killedBy: '12.10',
    diagnosis: 'debug-blames-the-messenger',
  },
  {
    name: 'one-vote-is-proof',
    misconception: 'The second vote of a liar is the lie.',
    edits: inAnswers('lines: proof.map', 'lines: proof.slice(1).map'),
    killedBy: '12.10',
    diagnosis: 'debug-lines-wrong',
  },
];
