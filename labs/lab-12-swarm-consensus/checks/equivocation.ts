/**
 * The part of check 12.6 in lab 12 (swarm consensus) that tests single agents. An agent receives votes in an order that
 * the Byzantine members chose. It must decide as soon as a state has a quorum, and from then on relay that quorum. A
 * random swarm produces such an order only by chance.
 */
import type { Finding } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import type { AgentRules } from '../parts.ts';
import {
  acceptedIn,
  callOf,
  countOf,
  countText,
  drawOrder,
  findWrongDecision,
  memoriesOf,
  traceTo,
  type Count,
} from './accepting.ts';
import { dense, series, short } from './states.ts';

/** The agent is the first voter, if it has a vote. */
export const ORDERS: readonly Count[] = [
  // Member 0 votes for the losing state before, during and after the quorum.
  ...['1a 0b 0a 2a', '1a 0a 0b 2a', '1a 0a 2a 0b', '1b 0b 0a 2a 3a', '1b 0a 2a 3a 0b'].map(
    (votes) => countOf(4, votes),
  ),
  // Both votes of member 0 together do not make a quorum.
  countOf(4, '1a 0a 0b 2b'),
  // A committee votes, and this agent only relays.
  countOf(4, '0b 0a 1a 2a', false),
  countOf(7, '2a 0a 1b 3b 4a 5a 0b 1a 6b'),
  countOf(1_000, `${series('a', 666, 334)} ${series('b', 0, 666)} ${series('a', 0, 333)}`),
  // If the counts are compared as strings, "11" is less than "5".
  countOf(16, `${series('b', 11, 5)} ${series('a', 0, 11)}`),
];

/** Any order, with any member as the agent. */
export const mixedOrders = (): readonly Count[] => dense(120, (random) => drawOrder(random, true));

/** What `accepts` and `tells` return for each memory. `tells` gets the last one again, for a round without news. */
export interface Answers {
  readonly decided: readonly (StateId | null)[];
  readonly relayed: readonly Relayed[];
}

interface Relayed {
  /** The number of different relayed votes for the decided state. */
  readonly votes: number;
  /** A vote that is not in the memory, as a literal. */
  readonly forged?: string;
}

const keyOf = ({ voter, state }: Vote): string => `${voter} ${state}`;

/** The different votes of the memory that are among those relayed. */
export const genuine = ({ votes }: Memory, relayed: readonly Vote[]): readonly Vote[] => {
  const keys = new Set(relayed.map(keyOf));
  return votes.filter((vote) => keys.has(keyOf(vote)));
};

export const answersIn = ({ accepts, tells }: AgentRules, count: Count): Answers => {
  const { self } = count;
  const decided = acceptedIn(accepts, count);
  const memories = memoriesOf(count);
  const relayed = [...memories, memories.at(-1)!].map((memory): Relayed => {
    const decision = decided[memories.indexOf(memory)];
    const votes = named(callOf('tells', memory), () => tells(memory, self));
    const known = new Set(memory.votes.map(keyOf));
    // An agent that has not voted yet may add its own first vote.
    const isOwnFirst = ({ voter }: Vote): boolean => voter === self && memory.vouched === undefined;
    const forged = votes.find((vote) => !known.has(keyOf(vote)) && !isOwnFirst(vote));
    return {
      votes: genuine(memory, votes).filter(({ state }) => state === decision).length,
      ...(forged && { forged: literalOf(forged) }),
    };
  });
  return { decided, relayed };
};

const TELLS = { file: 'agent.ts', symbol: 'tells' } as const;

export const findInOrder = (count: Count, { decided, relayed }: Answers): Finding | undefined => {
  const wrong = findWrongDecision(count, decided);
  if (wrong?.diagnosis === 'accepts-too-early') return wrong;
  if (wrong) {
    return {
      ...wrong,
      diagnosis: 'enough-and-undecided',
      because:
        'every vote for a state counts, also if its voter equivocates: another agent may have decided with the same votes',
    };
  }
  const { votesMin } = quorumOf(count.members);
  const stepOf = (round: number): number => Math.min(round, decided.length - 1);
  const round = relayed.findIndex(
    ({ votes }, index) => decided[stepOf(index)] !== null && votes < votesMin,
  );
  if (round < 0) return undefined;
  const step = stepOf(round);
  const text = round > step ? 'tells is called a second time with this memory' : 'the agent relays';
  return {
    diagnosis: 'proof-is-not-handed-on',
    headline: 'An agent decides, and does not relay its certificate',
    input: countText(count),
    saw: `tells returns ${counted(relayed[round]!.votes, 'vote')} of the memory for ${short(decided[step]!)}`,
    expected: `at least ${votesMin} votes for the decided state`,
    because:
      'Byzantine members can send their votes to one agent only, and the others must decide too',
    trace: [
      ...traceTo(count, decided, step).map(({ text }) => ({ text })),
      { text, bad: true, mark: 'too few votes' },
    ],
    call: callOf('tells', memoriesOf(count)[step]!),
    place: TELLS,
  };
};

/** Reports a relayed vote that is not in the memory. Such a vote does no harm in a swarm, where the kit drops it. */
export const findForged = ({ relayed }: Answers): Finding | undefined => {
  const forged = relayed.find((each) => each.forged)?.forged;
  return forged === undefined
    ? undefined
    : {
        diagnosis: 'relays-forged-vote',
        headline: 'The agent relays a vote that is not in its memory',
        saw: forged,
        expected: 'only votes of the memory',
        because: 'an honest agent votes once, and nobody can sign for another member',
        place: TELLS,
      };
};
