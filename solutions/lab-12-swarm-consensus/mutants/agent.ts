/** Mutants of `agent.ts`: 12.2, 12.3, 12.5 and 12.6. */
import { inFile, NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inAgent = inFile('agent.ts');

const VOUCH = 'vouched ?? states[0]';
const ACCEPTS = 'states.find((id) => votes.filter(({ state }) => state === id).length >= votesMin)';
const TELLS = '({ votes }: Memory, _self: AgentNumber): readonly Vote[] => votes;';

export const agentMutants: readonly Mutant[] = [
  {
    name: 'news-replaces-a-promise',
    misconception: 'The newest state is the right one, as in a database.',
    edits: inAgent(VOUCH, 'states.at(-1) ?? vouched'),
    killedBy: '12.2',
    diagnosis: 'signs-twice',
    listedAs: ['A better state'],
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
    listedAs: ['The others will'],
  },
  {
    name: 'two-states-no-vote',
    misconception: 'If the writer has signed two states, an agent should sign for none of them.',
    edits: inAgent(VOUCH, 'vouched ?? (states.length === 1 ? states[0] : undefined)'),
    killedBy: '12.2',
    remark: 'asked-late',
    diagnosis: 'never-signs',
  },
  {
    name: 'no-state-is-an-empty-id',
    misconception: 'An empty string means no vote.',
    edits: inAgent(VOUCH, `${VOUCH} ?? ''`),
    killedBy: '12.2',
    isSlip: true,
    diagnosis: 'signs-for-anything',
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
    listedAs: ['Two thirds of'],
  },
  {
    name: 'one-vote-more',
    misconception: 'A state needs more votes than votesMin.',
    edits: inAgent('>= votesMin', '> votesMin'),
    killedBy: '12.3',
    isSlip: true,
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
    listedAs: ['An agent decides only'],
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
    listedAs: ['A vote is for a version'],
  },
  {
    name: 'sorts-the-states',
    misconception: 'sort makes a new list.',
    edits: inAgent('states.find(', '(states as StateId[]).sort().find('),
    killedBy: '12.3',
    isSlip: true,
    diagnosis: NO_RESULT,
  },
  {
    name: 'a-memory-is-counted-once',
    misconception: 'The same votes always give the same decision.',
    edits: [
      ...inAgent(
        'export const accepts',
        'const decided = new WeakMap<object, StateId | undefined>();\nexport const accepts',
      ),
      ...inAgent(ACCEPTS, `decided.get(votes) ?? decided.set(votes, ${ACCEPTS}).get(votes)`),
    ],
    killedBy: '12.3',
    remark: 'same-memory-again',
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
    listedAs: ['Sending my'],
  },
  {
    name: 'old-votes-are-known',
    misconception: 'Only new votes are worth telling, because everybody has the old ones.',
    edits: inAgent('readonly Vote[] => votes;', 'readonly Vote[] => votes.slice(-8);'),
    killedBy: '12.5',
    diagnosis: 'votes-do-not-travel',
  },
  {
    name: 'voter-0-is-nobody',
    misconception: '`if (voter)` asks whether there is a voter.',
    edits: inAgent(
      'readonly Vote[] => votes;',
      'readonly Vote[] => votes.filter(({ voter }) => voter);',
    ),
    killedBy: '12.5',
    isSlip: true,
    diagnosis: 'votes-do-not-travel',
  },
  {
    name: 'every-agent-is-agent-0',
    misconception: 'In its own memory, an agent has the number 0.',
    edits: [
      ...inAgent('({ vouched, states }: Memory)', '({ votes, states }: Memory)'),
      ...inAgent(VOUCH, 'votes.findLast(({ voter }) => voter === 0)?.state ?? states[0]'),
    ],
    killedBy: '12.6',
    diagnosis: 'no-common-decision',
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
    listedAs: ['An agent that equivocates'],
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
    listedAs: ["A voter's second"],
  },
  {
    name: 'exactly-a-quorum',
    misconception: 'The agent is asked after every vote, so it sees the moment of the quorum.',
    edits: inAgent('>= votesMin', '=== votesMin'),
    killedBy: '12.3',
    isSlip: true,
    diagnosis: 'waits-for-more',
  },
  {
    name: 'last-vote-counts',
    misconception: 'A map from voter to state has all votes.',
    edits: inAgent(
      'votes.filter(',
      '[...new Map(votes.map((vote) => [vote.voter, vote])).values()].filter(',
    ),
    killedBy: '12.6',
    diagnosis: 'enough-and-undecided',
    listedAs: ['A `Map` from'],
  },
  {
    name: 'two-hundred-votes-are-enough',
    misconception: 'No certificate has more than two hundred votes.',
    edits: inAgent('readonly Vote[] => votes;', 'readonly Vote[] => votes.slice(0, 200);'),
    killedBy: '12.6',
    diagnosis: 'proof-is-not-handed-on',
  },
  {
    name: 'relaying-is-voting',
    misconception: 'An agent adds its own vote to every state that it relays.',
    edits: inAgent(
      TELLS,
      '({ states, votes }: Memory, self: AgentNumber): readonly Vote[] =>\n  [...votes, ...states.map((state) => ({ voter: self, state }))];',
    ),
    killedBy: '12.6',
    remark: 'forged-vote',
    diagnosis: 'relays-forged-vote',
  },
];
