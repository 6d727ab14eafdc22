/**
 * Check 12.2 of lab 12 (swarm consensus) tests `vouch`, which chooses an agent's vote. The agent receives two states,
 * and votes of others for both. It must vote for exactly one of the states.
 */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { dense, drawStates, frozen, series, short, STATES, votesIn, withoutOne } from './states.ts';

/** The number of the agent that is asked. */
const SELF = 0;

/** What the agent receives in a step. */
export type News = Partial<Pick<Memory, 'states' | 'votes'>>;

export const textOf = ({ states = [], votes = [] }: News): string => {
  const parts = [
    ...states.map((state) => `state ${short(state)}`),
    ...votes.map(({ voter, state }) => `the vote of agent ${voter} for ${short(state)}`),
  ];
  const shown = parts.length > 6 ? [...parts.slice(0, 3), `${parts.length - 3} more votes`] : parts;
  return `receives ${shown.join(shown.length > 2 ? ', ' : ' and ') || 'nothing'}`;
};

export const callOf = (step: number): string => `step ${step + 1}`;

/** The answer of `vouch` after each step. */
const play = (vouch: (memory: Memory) => StateId | undefined, news: readonly News[]) => {
  let memory: Memory = { states: [], votes: [] };
  const add = (votes: readonly Vote[]): readonly Vote[] => frozen([...memory.votes, ...votes]);
  return news.map(({ states = [], votes = [] }, step) => {
    const known = Object.freeze([...memory.states, ...states]);
    memory = Object.freeze({ ...memory, states: known, votes: add(votes) });
    const state = named(callOf(step), () => vouch(memory));
    // A wrong vote stays out of the memory, so that later calls get a memory as the lab page describes it.
    if (state !== undefined && memory.vouched === undefined && known.includes(state)) {
      memory = { ...memory, vouched: state, votes: add([{ voter: SELF, state }]) };
    }
    return state ?? null;
  });
};

const receives = (...states: readonly StateId[]): News => ({ states });
const oneByOne = (votes: readonly Vote[]): readonly News[] =>
  votes.map((vote) => ({ votes: [vote] }));

const votesFor = (state: StateId, from: number, count: number): readonly News[] =>
  oneByOne(Array.from({ length: count }, (_, index) => ({ state, voter: from + index })));

const drawNews = (random: Random): readonly News[] => {
  const [one, other] = drawStates(random);
  const votes = random.shuffle([...votesFor(one, 1, 2), ...votesFor(other, 3, 6)]);
  return [receives(one), ...votesFor(one, 9, random.integer(2)), receives(other), ...votes];
};

const { a, b, c, d } = STATES;

const FIXED: readonly (readonly News[])[] = [
  [{}, receives(a), {}, {}],
  [receives(c), receives(d)],
  // Agents equivocate, and the other state gets a large quorum.
  [receives(a), receives(b), ...oneByOne(votesIn('1a 1b 2b 2a'))],
  [receives(a), receives(b), { votes: votesIn(series('b', 1, 700)) }],
];

/** One state, then the rest in any order, several in one message. A vote never comes before its state. */
const drawMixed = (random: Random): readonly News[] => {
  const [one, other] = random.shuffle([a, b]) as [string, string];
  const votes = random.shuffle([...votesFor(one, 1, 4), ...votesFor(other, 3, 4)]);
  const at = random.integer(votes.length);
  const early = votes.slice(0, at).filter((each) => each.votes![0]!.state === one);
  const events = [...early, receives(other), ...votes.slice(at)];
  const messages: News[][] = [];
  for (const event of events) {
    if (messages.length === 0 || random.next() < 0.35) messages.push([]);
    messages.at(-1)!.push(event);
  }
  return [[receives(one)], ...messages].map((message) => ({
    states: message.flatMap((event) => event.states ?? []),
    votes: message.flatMap((event) => event.votes ?? []),
  }));
};

/** The inputs that every seed has. */
const fixedNews = (): readonly (readonly News[])[] => [...FIXED, ...dense(80, drawMixed)];

/**
 * The inputs of a probe, which costs no points. Their first call has more than one state, or has votes. A swarm never
 * does this: it calls `vouch` as soon as the agent has its first state, before it reads the rest of the message.
 */
const ASKED_LATE: readonly (readonly News[])[] = [
  [receives(a, b), ...votesFor(b, 1, 3)],
  [receives(b, a), {}, ...votesFor(a, 1, 3)],
  [{ states: [a], votes: votesIn('1a 2a') }],
  [{ states: [a, b], votes: votesIn('1b 2b') }, ...oneByOne(votesIn('3a 4a 5a 6a'))],
  [{ states: [b, a], votes: votesIn('1a 1b') }, ...oneByOne(votesIn('2a 3b 4b'))],
];

export const vouchCheck: Check = check({
  id: '12.2',
  law: 'An agent votes for one state of a version, whatever it receives later',
  points: 12,
  place: { file: 'agent.ts', symbol: 'vouch' },
  inputs({ random }): readonly (readonly News[])[] {
    const [small, large] = drawStates(random).toSorted() as [string, string];
    return [
      [receives(small)],
      [receives(small), receives(large)],
      [receives(large), receives(small)],
      [receives(small), receives(large), ...votesFor(large, 1, 3)],
      ...Array.from({ length: 12 }, () => drawNews(random)),
      ...fixedNews(),
    ];
  },
  observe: (parts, news: readonly News[]) => play(functionsOf(parts).vouch, news),
  judge(news, answers): Finding | undefined {
    const voted = answers.flatMap((state, step) => (state === null ? [] : [{ state, step }]));
    const [first] = voted;
    const votesInStep = (step: number): boolean =>
      answers[step] !== null && !answers.slice(0, step).includes(answers[step]!);
    const linesTo = (last: number, mark: string): readonly TraceLine[] =>
      news
        .slice(0, last + 1)
        .map((each, step) => ({
          text: `${callOf(step)}: ${textOf(each)}${votesInStep(step) ? `; votes for ${short(answers[step]!)}` : ''}`,
          ...(step === last && { bad: true, mark }),
        }))
        .slice(-8);
    const input = counted(news.length, 'step');
    const due = news.findIndex(({ states = [] }) => states.length > 0);
    if (due >= 0 && (first?.step ?? Infinity) > due) {
      return {
        diagnosis: 'never-signs',
        headline: 'The agent votes for no state',
        input,
        saw: 'no vote',
        expected: 'a vote for a state that it has received',
        because:
          news[due]!.states!.length > 1
            ? 'an agent must vote also if the writer has equivocated, because a state may still get a quorum'
            : 'an agent that has a state must vote: if all agents waited, that would be a deadlock',
        trace: linesTo(due, 'no vote yet'),
        call: callOf(due),
      };
    }
    const unknown = voted.find(
      ({ state, step }) => !news.slice(0, step + 1).some(({ states }) => states?.includes(state)),
    );
    if (unknown) {
      return {
        diagnosis: 'signs-for-anything',
        headline: 'The agent votes for a state that it has not received',
        input,
        saw: `a vote for ${JSON.stringify(unknown.state)}`,
        expected: 'one of memory.states, or undefined while there is none',
        because: 'only the states in the memory have a verified signature of the writer',
        trace: linesTo(unknown.step, 'unknown'),
        call: callOf(unknown.step),
      };
    }
    const second = voted.find(({ state }) => state !== first?.state);
    if (!first || !second) return undefined;
    return {
      diagnosis: 'signs-twice',
      headline: 'The agent votes for two states of one version',
      input,
      saw: `a vote for ${short(first.state)} in ${callOf(first.step)}, and for ${short(second.state)} in ${callOf(second.step)}`,
      expected: `only the vote for ${short(first.state)}`,
      because: 'others may have counted its first vote, and a signature cannot be taken back',
      trace: linesTo(second.step, 'second vote'),
      call: callOf(second.step),
    };
  },
  probes: [
    {
      name: 'asked-late',
      inputs: () => ASKED_LATE,
      text: ([first]) =>
        `vouch fails if its first call has ${first!.votes ? 'votes of others' : 'two states'}`,
    },
  ],
  smaller: (news) => [
    ...news.slice(1).map((_, index) => news.slice(0, index + 1)),
    ...news.flatMap((each, step) =>
      withoutOne(each.votes ?? []).map((votes) => news.with(step, { ...each, votes })),
    ),
  ],
  inputText: (news) => news.map((each, step) => `${callOf(step)}: ${textOf(each)}`).join('; '),
  proves: (count) =>
    `${count} histories, in which two states and the votes for them come in any order`,
});
