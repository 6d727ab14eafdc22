/** Mutants of lab 12: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inAgent = inFile('agent.ts');
const inQuorum = inFile('quorum.ts');
const inAnswers = inFile('answers.ts');

const VOTES_MIN = 'Math.floor((members + liarsMax) / 2) + 1';
const COMMITTEE = `  let voters = 1;
  while (unsafeChance(agents, liarsMax, voters) > 1e-4) voters++;
  return voters;`;

const VOUCH = 'vouched ?? states[0]';
const ACCEPTS = 'states.find((id) => votes.filter(({ state }) => state === id).length >= votesMin)';
const TELLS = '({ votes }: Memory, _self: AgentNumber): readonly Vote[] => votes;';

export const mutants: readonly Mutant[] = [
  // Wrong quorums, certificates and committees: 12.1, 12.4 and 12.7.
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

  // Wrong agents: 12.2, 12.3, 12.5 and 12.6.
  {
    name: 'news-replaces-a-promise',
    misconception: 'The newest state is the right one, as in a database.',
    edits: inAgent(VOUCH, 'states.at(-1) ?? vouched'),
    killedBy: '12.2',
    diagnosis: 'signs-twice',
  },
  {
    name: 'larger-id-wins',
    misconception: 'All agents compare ids alike, so they may change their vote.',
    edits: inAgent(VOUCH, 'states.toSorted().at(-1) ?? vouched'),
    killedBy: '12.2',
    diagnosis: 'signs-twice',
  },
  {
    name: 'smaller-id-wins',
    misconception: 'The smaller id wins, as among the rivals of a fork.',
    edits: inAgent(VOUCH, 'states.toSorted()[0] ?? vouched'),
    killedBy: '12.2',
    diagnosis: 'signs-twice',
  },
  {
    name: 'follows-the-others',
    misconception: 'An agent that changes to the state with most votes ends the vote sooner.',
    edits: [
      ...inAgent('({ vouched, states }: Memory)', '({ vouched, states, votes }: Memory)'),
      ...inAgent(
        VOUCH,
        `states.toSorted(
    (one, other) =>
      votes.filter(({ state }) => state === other).length -
      votes.filter(({ state }) => state === one).length,
  )[0] ?? vouched`,
      ),
    ],
    killedBy: '12.2',
    diagnosis: 'signs-twice',
  },
  {
    name: 'waits-for-the-others',
    misconception: 'An agent should sign only what others have signed.',
    edits: [
      ...inAgent('({ vouched, states }: Memory)', '({ vouched, votes }: Memory)'),
      ...inAgent(VOUCH, 'vouched ?? votes[0]?.state'),
    ],
    killedBy: '12.2',
    diagnosis: 'never-signs',
  },
  {
    name: 'two-states-no-vote',
    misconception: 'If the writer has signed two states, an agent should sign for none of them.',
    edits: inAgent(VOUCH, 'vouched ?? (states.length === 1 ? states[0] : undefined)'),
    killedBy: '12.2',
    diagnosis: 'never-signs',
  },
  {
    name: 'signed-means-agreed',
    misconception: 'The writer has signed the state, so it is decided.',
    edits: inAgent(ACCEPTS, 'states[0]'),
    killedBy: '12.3',
    diagnosis: 'accepts-too-early',
  },
  {
    name: 'silence-is-consent',
    misconception: 'Two thirds of the votes that have come so far decide.',
    edits: inAgent(
      ACCEPTS,
      `states.find(
    (id) => 3 * votes.filter(({ state }) => state === id).length > 2 * votes.length,
  )`,
    ),
    killedBy: '12.3',
    diagnosis: 'accepts-too-early',
  },
  {
    name: 'one-vote-more',
    misconception: 'A state needs more votes than votesMin.',
    edits: inAgent('>= votesMin', '> votesMin'),
    killedBy: '12.3',
    diagnosis: 'waits-for-more',
  },
  {
    name: 'first-state-only',
    misconception: 'The first state that an agent hears of is the one that is decided.',
    edits: inAgent(ACCEPTS, 'votes.length >= votesMin ? states[0] : undefined'),
    killedBy: '12.3',
    diagnosis: 'accepts-too-early',
  },
  {
    name: 'loyal-to-its-vote',
    misconception: 'An agent accepts only the state for which it has signed.',
    edits: [
      ...inAgent('({ states, votes }: Memory, votesMin', '({ vouched, votes }: Memory, votesMin'),
      ...inAgent(
        ACCEPTS,
        'votes.filter(({ state }) => state === vouched).length >= votesMin ? vouched : undefined',
      ),
    ],
    killedBy: '12.3',
    diagnosis: 'refuses-the-other-state',
  },
  {
    name: 'a-version-is-a-state',
    misconception: 'When enough agents have voted, the state with most votes has won.',
    edits: inAgent(
      ACCEPTS,
      `new Set(votes.map(({ voter }) => voter)).size < votesMin
    ? undefined
    : states.toSorted(
        (one, other) =>
          votes.filter(({ state }) => state === other).length -
          votes.filter(({ state }) => state === one).length,
      )[0]`,
    ),
    killedBy: '12.3',
    diagnosis: 'accepts-too-early',
  },
  {
    name: 'my-vote-was-right',
    misconception: 'When enough agents have voted, the state for which this one signed is decided.',
    edits: [
      ...inAgent('({ states, votes }: Memory, votesMin', '({ vouched, votes }: Memory, votesMin'),
      ...inAgent(ACCEPTS, 'votes.length >= votesMin ? vouched : undefined'),
    ],
    killedBy: '12.3',
    diagnosis: 'accepts-too-early',
  },
  {
    name: 'others-will-ask-around',
    misconception: 'Each agent tells what it knows by itself: its own vote.',
    edits: inAgent(
      TELLS,
      '({ votes }: Memory, self: AgentNumber): readonly Vote[] =>\n  votes.filter(({ voter }) => voter === self);',
    ),
    killedBy: '12.5',
    diagnosis: 'votes-do-not-travel',
  },
  {
    name: 'old-votes-are-known',
    misconception: 'Only new votes are worth telling, because everybody has the old ones.',
    edits: inAgent('readonly Vote[] => votes;', 'readonly Vote[] => votes.slice(-8);'),
    killedBy: '12.5',
    diagnosis: 'votes-do-not-travel',
  },
  {
    name: 'liars-lose-their-vote',
    misconception: 'Votes of an agent that signed twice must not count.',
    edits: inAgent(
      ACCEPTS,
      `states.find(
    (id) =>
      votes.filter(
        ({ state, voter }) =>
          state === id && !votes.some((other) => other.voter === voter && other.state !== id),
      ).length >= votesMin,
  )`,
    ),
    killedBy: '12.6',
    diagnosis: 'enough-and-undecided',
  },
  {
    name: 'first-vote-counts',
    misconception: 'An agent has one vote, so only its first one counts.',
    edits: inAgent(
      ACCEPTS,
      `states.find(
    (id) =>
      votes.filter(
        (vote) =>
          vote.state === id && vote === votes.find(({ voter }) => voter === vote.voter),
      ).length >= votesMin,
  )`,
    ),
    killedBy: '12.6',
    diagnosis: 'enough-and-undecided',
  },
  {
    name: 'tells-only-its-side',
    misconception: 'An agent helps only the state for which it has signed.',
    edits: inAgent(
      TELLS,
      `({ votes, vouched }: Memory, _self: AgentNumber): readonly Vote[] =>
  votes.filter(({ state }) => state === vouched);`,
    ),
    killedBy: '12.6',
    diagnosis: 'proof-is-not-handed-on',
  },
  {
    name: 'hides-second-votes',
    misconception: 'A second vote of one agent is worth nothing to others.',
    edits: inAgent(
      TELLS,
      `({ votes }: Memory, _self: AgentNumber): readonly Vote[] =>
  votes.filter((vote) => vote === votes.find(({ voter }) => voter === vote.voter));`,
    ),
    killedBy: '12.6',
    diagnosis: 'proof-is-not-handed-on',
  },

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
