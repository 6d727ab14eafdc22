/** A check from scenes and laws: its controls, its search, its shrinking and its tokens. */
import { describe, expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { readToken, writeToken, WRITTEN_CHARACTERS_MAX } from '#labs/harness/grading/token.ts';
import { protocolChecks } from '#labs/harness/protocol-world/checks.ts';
import { checkpoint } from '#labs/lab-16-register/checkpoint.ts';
import * as register from '#labs/lab-16-register/reference.ts';
import { CLUSTERS, forgetful, partsWith } from './sample.ts';

const secondOf = (task, clusters = CLUSTERS) =>
  protocolChecks(clusters, [
    { id: '16.1', law: '', points: 1, scenes: [] },
    { id: '16.2', law: '', points: 1, scenes: [], ...task },
  ])[1];
const inputsOf = (check) => check.inputs(drawFor(check, { seed: '1', ownSeed: 'own' }));
const parts = partsWith({ replica: forgetful });

const throughToken = (check, input) => {
  const token = { check: check.id, seed: '1', choices: check.written.write(input), code: '000000' };
  return check.written.read(readToken(writeToken(token, WRITTEN_CHARACTERS_MAX)).choices);
};

describe('a failing scene', () => {
  const lost = (fault) =>
    `ask ann write 5, exchange ann s1 s2, ${fault}, ask ben read, exchange ben s2 s3`;

  it.each([
    ['[stop s2, restart s2]', []],
    ['stop s2, restart s2', []],
    ['stop s2, restart s2, [wait 1]', [{ check: '16.1' }]],
    ['[stop s2|trip s3 9, stop s2], restart s2', [{ check: '16.1' }]],
  ])('with %s has the causes %j', (fault, causes) => {
    const check = secondOf({ scenes: [lost(fault)] });
    const [input] = inputsOf(check);
    const observation = check.observe(parts, input);
    expect(check.judge(input, observation)).toBeDefined();
    expect(check.causes({ input, observation })).toEqual(causes);
  });

  it.each([
    ['not-linearizable', '[stop s2, restart s2]', []],
    ['no-answer', '[stop s2, restart s2]', [{ check: '16.1' }]],
    ['no-answer', 'stop s2, restart s2', []],
  ])('of a task about %s, with %s, has the causes %j', (about, fault, causes) => {
    const check = secondOf({ about, scenes: [lost(fault)] });
    const [input] = inputsOf(check);
    expect(check.causes({ input, observation: check.observe(parts, input) })).toEqual(causes);
  });

  it('is not shrunk further once it has no steps, so that its token stays short', () => {
    const check = secondOf({ scenes: ['release'] });
    const [empty] = check.smaller(inputsOf(check)[0]);
    expect([empty.steps, check.smaller(empty)]).toEqual([[], []]);
  });

  it('comes back from its token, also when it is shrunk', () => {
    const check = secondOf({ scenes: ['release', lost('[stop s2]')] });
    const smaller = check.smaller(inputsOf(check)[1]).at(-2);
    expect(throughToken(check, smaller)).toEqual({ ...smaller, isQuiet: false });
  });
});

it('a search finds what no scene has, and shrinks it to a schedule that other code can play', () => {
  const check = secondOf({ search: { faults: ['crash'], runs: 150 } });
  const found = inputsOf(check).find((input) => check.judge(input, check.observe(parts, input)));
  const [shown] = check.smaller(found, check.observe(parts, found));
  expect(throughToken(check, found)).toEqual(shown);
  const [schedule] = check.smaller(shown, check.observe(parts, shown));
  expect(schedule.steps.length).toBeLessThan(16);
  expect(throughToken(check, schedule)).toMatchObject(schedule);
  expect(check.judge(schedule, check.observe(parts, schedule)).input).toContain('restart s');
  expect(check.judge(schedule, check.observe(partsWith(), schedule))).toBeUndefined();
});

it('a law that throws is a defect of the lab, and no failure of the learner', () => {
  const clusters = [{ ...CLUSTERS[0], always: [(run) => run.no.field] }];
  const check = secondOf({ scenes: ['release'] }, clusters);
  const [input] = inputsOf(check);
  expect(() => check.judge(input, check.observe(partsWith(), input))).toThrow(
    'the law itself throws',
  );
});

describe('lab 16', () => {
  it('states the figure that its reference has', () => {
    const check = checkpoint.checks.find(({ figure }) => figure);
    const { value, reference, price } = check.figure(
      check.figureInputs().map((input) => check.observe({ register }, input)),
    );
    expect(value).toBe(reference);
    expect(price).toMatch(/^(\d+) ms .* the reference \1$/);
  });
});
