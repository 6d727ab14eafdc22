/** 12.2: an agent hears of two states, and of votes for both. It must sign for one of them. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { drawStates } from './states.ts';

/** The number of the agent that is asked. */
const SELF = 0;

/** What the agent hears in a step: a state, two states at once, or a vote. */
type News = { readonly state: StateId; readonly second?: StateId; readonly voter?: number };

const statesOf = ({ state, second }: News): readonly StateId[] =>
  second === undefined ? [state] : [state, second];

const textOf = (news: News): string => {
  if (news.voter !== undefined) return `agent ${news.voter} votes for ${news.state}`;
  const states = statesOf(news);
  return states.length > 1
    ? `states ${states.join(' and ')} come together`
    : `state ${news.state} comes`;
};

/** The answer of `vouch` after each step. */
const play = (vouch: (memory: Memory) => StateId | undefined, news: readonly News[]) => {
  let memory: Memory = { states: [], votes: [] };
  const add = (vote: Vote): readonly Vote[] => Object.freeze([...memory.votes, vote]);
  return news.map((each) => {
    const { state, voter } = each;
    memory = Object.freeze(
      voter === undefined
        ? { ...memory, states: Object.freeze([...memory.states, ...statesOf(each)]) }
        : { ...memory, votes: add({ voter, state }) },
    );
    const signed = vouch(memory);
    const isNew = signed !== undefined && signed !== memory.vouched;
    if (isNew) memory = { ...memory, vouched: signed, votes: add({ voter: SELF, state: signed }) };
    return signed ?? null;
  });
};

const votesFor = (state: StateId, from: number, count: number): readonly News[] =>
  Array.from({ length: count }, (_, index) => ({ state, voter: from + index }));

const drawNews = (random: Random): readonly News[] => {
  const [one, other] = drawStates(random);
  const votes = random.shuffle([...votesFor(one, 1, 2), ...votesFor(other, 3, 6)]);
  return [{ state: one }, ...votesFor(one, 9, random.integer(2)), { state: other }, ...votes];
};

export const vouchCheck: Check = check({
  id: '12.2',
  law: 'An agent votes for one state of a version, whatever it receives later',
  points: 12,
  place: { file: 'agent.ts', symbol: 'vouch' },
  inputs({ random }): readonly (readonly News[])[] {
    const [small, large] = drawStates(random).toSorted() as [string, string];
    return [
      [{ state: small }],
      [{ state: small }, { state: large }],
      [{ state: large }, { state: small }],
      [{ state: small }, { state: large }, ...votesFor(large, 1, 3)],
      [{ state: large, second: small }, ...votesFor(small, 1, 3)],
      ...Array.from({ length: 12 }, () => drawNews(random)),
    ];
  },
  observe: (parts, news: readonly News[]) => play(functionsOf(parts).vouch, news),
  judge(news, answers): Finding | undefined {
    const signed = answers.flatMap((state, step) => (state === null ? [] : [{ state, step }]));
    const [first] = signed;
    const signsIn = (step: number): boolean =>
      answers[step] !== null && !answers.slice(0, step).includes(answers[step]!);
    const linesTo = (last: number, mark: string): readonly TraceLine[] =>
      news
        .slice(0, last + 1)
        .map((each, step) => ({
          text: `step ${step + 1}: ${textOf(each)}${signsIn(step) ? `; signs for ${answers[step]}` : ''}`,
          ...(step === last && { bad: true, mark }),
        }))
        .slice(-8);
    const input = counted(news.length, 'step');
    if (!first) {
      return {
        diagnosis: 'never-signs',
        headline: 'The agent signs for no state',
        input,
        saw: 'no vote',
        expected: 'a vote for a state that it has heard of',
        because: news.some(({ second }) => second !== undefined)
          ? 'if two states were a reason not to sign, a writer that lies could stop every vote'
          : 'if all agents wait for the others, nobody ever signs',
        trace: linesTo(news.length - 1, 'no vote yet'),
      };
    }
    const unheard = signed.find(
      ({ state, step }) => !news.slice(0, step + 1).some((each) => statesOf(each).includes(state)),
    );
    if (unheard) {
      return {
        diagnosis: 'signs-for-anything',
        headline: 'The agent signs for a state that it has not heard of',
        input,
        saw: `a vote for ${unheard.state}`,
        expected: 'a vote for a state in the memory',
        because: 'the memory holds the states whose hash and signature are right',
        trace: linesTo(unheard.step, 'unknown'),
      };
    }
    const second = signed.find(({ state }) => state !== first.state);
    if (!second) return undefined;
    return {
      diagnosis: 'signs-twice',
      headline: 'The agent signs for two states of one version',
      input,
      saw: `${first.state} signed in step ${first.step + 1}, ${second.state} in step ${second.step + 1}`,
      expected: `only the vote for ${first.state}`,
      because: 'others have counted its first vote, and a signature cannot be taken back',
      trace: linesTo(second.step, 'second vote'),
    };
  },
  inputText: (news) => news.map(textOf).join('; '),
  proves: (count) =>
    `${count} histories in which a second state comes, with more votes than the first`,
});
