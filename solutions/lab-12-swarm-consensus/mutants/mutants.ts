/** Mutants of lab 12: what people write who have misunderstood something, as edits of the solution. */
import { inFile, NO_RESULT, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';
import { agentMutants } from './agent.ts';

const inQuorum = inFile('quorum.ts');
const inAnswers = inFile('answers.ts');

const VOTES_MIN = 'Math.floor((members + faultyMax) / 2) + 1';
const COMMITTEE = `  let voters = 1;
  while (unsafeChance(agents, faultyMax, voters) > 1e-4) voters++;
  return voters;`;

export const covers = ['labs/lab-12-swarm-consensus'];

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
    isSlip: true,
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
    name: 'half-a-vote',
    misconception: 'A quorum need not be rounded.',
    edits: inQuorum(VOTES_MIN, '(members + faultyMax) / 2 + 1'),
    killedBy: '12.1',
    isSlip: true,
    diagnosis: NO_RESULT,
  },
  {
    name: 'two-thirds-in-five-digits',
    misconception: '0.66667 is two thirds.',
    edits: inQuorum(VOTES_MIN, 'Math.floor(members * 0.66667) + 1'),
    killedBy: '12.1',
    remark: 'many-members',
    diagnosis: 'liars-can-stop-it',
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
    isSlip: true,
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
    name: 'one-honest-voter-convinces',
    misconception: 'Among f + 1 voters one is honest, and that is proof enough.',
    edits: inQuorum('>= votesMin(members)', '> (members - 1) / 3'),
    killedBy: '12.4',
    diagnosis: 'counts-short',
  },
  {
    name: 'sorts-the-votes',
    misconception: 'The list is mine to sort.',
    edits: inQuorum(
      'votes.filter(',
      '(votes as Vote[]).sort((one, other) => one.voter - other.voter).filter(',
    ),
    killedBy: '12.4',
    remark: 'frozen-votes',
    diagnosis: NO_RESULT,
  },
  {
    name: 'a-list-is-checked-once',
    misconception: 'The same list always has the same valid votes.',
    edits: [
      ...inQuorum(
        'export const convinces',
        'const valid = new WeakMap<object, Vote[]>();\nexport const convinces',
      ),
      ...inQuorum('votes.filter(', 'valid.get(votes) ?? votes.filter('),
      ...inQuorum('return new Set', 'valid.set(votes, right);\n  return new Set'),
    ],
    killedBy: '12.4',
    remark: 'same-votes-again',
    diagnosis: 'enough-is-refused',
  },
  {
    name: 'voters-have-32-bits',
    misconception: '`>>> 0` only removes the sign.',
    edits: inQuorum('vote.voter < members', 'vote.voter >>> 0 < members'),
    killedBy: '12.4',
    remark: 'huge-voter',
    diagnosis: 'counts-stranger',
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
  while ((voters * faultyMax) / agents > (voters - 1) / 3) voters += 3;
  return voters;`,
    ),
    killedBy: '12.7',
    diagnosis: 'too-often-unsafe',
  },
  {
    name: 'no-liars-no-committee',
    misconception: 'Without Byzantine agents, nobody has to vote.',
    edits: inQuorum(COMMITTEE, `  if (faultyMax === 0) return 0;\n${COMMITTEE}`),
    killedBy: '12.7',
    isSlip: true,
    diagnosis: 'no-such-committee',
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
    isSlip: true,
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
    remark: 'own-quorum',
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
    name: 'a-copy-is-a-second-vote',
    misconception: 'An agent whose vote arrives twice has voted twice.',
    edits: inAnswers('one.state !== other.state', 'one.state === other.state && one !== other'),
    killedBy: '12.10',
    diagnosis: 'debug-agent-wrong',
  },
  {
    name: 'one-vote-is-proof',
    misconception: 'The second vote of a liar is the lie.',
    edits: inAnswers('lines: proof.map', 'lines: proof.slice(1).map'),
    killedBy: '12.10',
    diagnosis: 'debug-lines-wrong',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['about-two-thirds', 'a-list-is-a-set'] },
  { names: ['one-vote-more', 'hides-second-votes'] },
  { names: ['half-a-vote', 'voter-0-is-nobody'] },
];
