/** The findings of lab 12 show what the code has made, and claim no more than the run shows. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-12-swarm-consensus/checkpoint.ts';
import { answersIn, findForged, ORDERS } from '#labs/lab-12-swarm-consensus/checks/equivocation.ts';
import * as agent from '#solutions/lab-12-swarm-consensus/agent.ts';

/** The finding for an input, by default the first, after the observation has travelled as JSON. */
const findingOf = (id: string, parts, given?: unknown) => {
  const check = checkpoint.checks.find((each) => each.id === id)!;
  const input = given ?? check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }))[0];
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))))!;
};

it('keeps a wrong vote out of the memory of the next call', () => {
  const vouch = ({ states, votes }) => {
    if (votes.some(({ state }) => !states.includes(state))) throw new Error('a broken promise');
    return 'unknown';
  };
  const news = [{ states: ['81c05e6d'] }, {}];
  expect(findingOf('12.2', { agent: { vouch } }, news).diagnosis).toBe('signs-for-anything');
});

it('shows a forged vote as the code has made it', () => {
  const tells = () => [{ voter: Number.NaN, state: undefined }];
  const answers = JSON.stringify(answersIn({ ...agent, tells }, ORDERS[0]!));
  expect(findForged(JSON.parse(answers))!.saw).toBe('{"voter":NaN,"state":undefined}');
});

it('shows a committee of -0', () => {
  expect(() => findingOf('12.7', { quorum: { committee: () => -0 } })).toThrow(/returned -0$/);
});

it('does not call null a quorum of 0', () => {
  const quorum = { votesMin: () => null, convinces: () => false };
  const certificate = { state: 'a', members: 1, votes: [{ voter: 0, state: 'a' }] };
  expect(findingOf('12.4', { quorum }, certificate).because).toMatch(/a quorum is 1$/);
});

it('does not round a chance that is too high to the limit', () => {
  const found = findingOf(
    '12.7',
    { quorum: { committee: () => 23 } },
    { agents: 1_000, liars: 72 },
  );
  expect(found.headline).toBe('The committee is unsafe in 1 draw of 9 971');
});
