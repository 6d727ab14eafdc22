/**
 * Check 12.10 of lab 12 (swarm consensus) shows the learner the relayed votes that ann has received, and asks which
 * agent has voted for two states.
 */
import type { Check } from '#checkpoint';
import { comparing, printed } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Heard } from '../given.ts';

const AGENTS = ['ben', 'cleo', 'dan', 'eve', 'finn', 'gina', 'hugo', 'ida', 'jon'] as const;

const drawHeard = (random: Random): readonly Heard[] => {
  const [liar, busy, twice, ...others] = random.shuffle(AGENTS) as [
    string,
    string,
    string,
    ...string[],
  ];
  const stateOf = new Map(AGENTS.map((name) => [name as string, random.pick(['a', 'b'])]));
  const [one, other] = random.shuffle(['a', 'b']) as [string, string];
  const by = (from: string, voter: string, state = stateOf.get(voter)!) => ({ from, voter, state });
  const votes = [
    // One honest agent relays votes for both states. Another vote arrives twice, from two agents.
    by(busy, liar, one),
    by(busy, others[0]!, other),
    by(others[1]!, liar, other),
    by(others[2]!, twice),
    by(twice, twice),
    by(busy, busy),
    ...others.slice(1, 5).map((voter) => by(random.pick([voter, others[5]!]), voter)),
  ];
  return random.shuffle(votes).map((vote, place) => ({ line: place + 1, ...vote }));
};

/** Lines with the votes of one agent for different states. */
const proofIn = (heard: readonly Heard[]): readonly [Heard, Heard] => {
  for (const one of heard) {
    const other = heard.find(({ voter, state }) => voter === one.voter && state !== one.state);
    if (other) return [one, other];
  }
  throw new Error('nobody equivocates');
};

const textOf = ({ line, from, voter, state }: Heard): string =>
  `${String(line).padStart(2)}  from ${from}: ${voter} votes for ${state}`;

export const debugCheck: Check = comparing<readonly Heard[]>({
  id: '12.10',
  verb: 'debug',
  law: 'You can tell from the votes which agent equivocates',
  points: 5,
  symbol: 'debug',
  form: { agent: 'string', lines: ['number'] },
  draw: ({ own }) => [drawHeard(own)],
  argumentsOf: (heard) => [heard],
  inputText: (heard) => `${heard.length} votes that ann has received`,
  partsOf(heard, { agent, lines }) {
    const proof = proofIn(heard);
    const [{ voter }] = proof;
    const right = proof.map(({ line }) => line).sort((one, other) => one - other);
    const said: readonly unknown[] = Array.isArray(lines) ? lines : [];
    const handsOnBoth = new Set(
      heard.filter(({ from }) => from === agent).map(({ state }) => state),
    );
    return [
      {
        isRight: agent === voter || handsOnBoth.size < 2,
        diagnosis: 'debug-blames-the-messenger',
        headline: `${String(agent)} relays votes for both states, and that is allowed`,
        saw: printed(agent),
        expected: 'the agent that has voted for two states',
        because: 'a signature proves who voted, and not who relays the vote',
      },
      {
        isRight: agent === voter,
        diagnosis: 'debug-agent-wrong',
        headline: 'This agent does not equivocate',
        saw: printed(agent),
        expected: 'the agent that has voted for two states',
        because: 'an agent equivocates if it has signed a vote for a and a vote for b',
      },
      {
        isRight: right.length === said.length && right.every((line) => said.includes(line)),
        diagnosis: 'debug-lines-wrong',
        headline: 'The agent is right, but these lines do not prove it',
        saw: printed(lines),
        expected: `the two lines with the votes of ${voter}`,
        because: 'two votes of one agent for different states convince everybody who knows its key',
      },
    ];
  },
  question: (heard) => ({
    lines: [
      'There are ten agents. ann has received these votes for two states of one version, a and b. All signatures are valid.',
      ...heard.map((each) => `  ${textOf(each)}`),
      'Which agent equivocates, and which two lines prove it?',
    ],
  }),
  proves: 'one Byzantine agent among ten agents, found by two signatures',
});
