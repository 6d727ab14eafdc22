/** What lab 17 demands of a run and what it leaves open, and the figures that it states. */
import { describe, expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import { readLine } from '#labs/harness/protocol-world/schedule.ts';
import { checkpoint } from '#labs/lab-17-two-phase-commit/checkpoint.ts';
import { CLUSTERS } from '#labs/lab-17-two-phase-commit/checks/clusters.ts';
import { BLOCKED } from '#labs/lab-17-two-phase-commit/checks/scenes.ts';
import * as referenceCode from '#labs/lab-17-two-phase-commit/reference.ts';
import * as answers from '#solutions/lab-17-two-phase-commit/answers.ts';
import * as solution from '#solutions/lab-17-two-phase-commit/commit.ts';
import * as byHints from '#solutions/lab-17-two-phase-commit/wheats/by-hints/commit.ts';
import * as escrow from '#solutions/lab-17-two-phase-commit/wheats/escrow/commit.ts';
import * as inOrder from '#solutions/lab-17-two-phase-commit/wheats/in-order/commit.ts';
import * as retriesAtOnce from '#solutions/lab-17-two-phase-commit/wheats/retries-at-once/commit.ts';

const runOf = (line, code = {}) =>
  play(CLUSTERS[0], (role) => ({ ...solution, ...code })[role], scheduleIn(CLUSTERS, line));
const aborting = { coordinator: () => ({ request: (_, answer) => answer('abort'), receive() {} }) };
const PAY = 'ask c1 pay ann dora 5';

it.each(Object.entries({ solution, byHints, escrow, inOrder }))(
  '%s blocks in the run with which a play begins, and that breaks no law',
  (_, code) => {
    const isWaiting = ({ history }) =>
      history.some(({ response, crashed }) => !response && !crashed);
    const blocked = runOf(`${BLOCKED}, release`, code);
    expect([blocked.finding, isWaiting(blocked)]).toEqual([undefined, true]);
    const ended = runOf(`${BLOCKED}, release, calm`, code);
    expect([ended.finding, isWaiting(ended)]).toEqual([undefined, false]);
  },
);

describe('a calm whose messages cause each other', () => {
  const DEADLOCK = `${PAY}, ask c2 pay dora ann 3, pass c1 valley, pass c2 hill, calm`;

  it('lets a timer end the retries, but only in a cluster that allows them', () => {
    const { finding, costs } = runOf(DEADLOCK, retriesAtOnce);
    expect([finding, costs.answerMs[0]]).toEqual([undefined, 2_000]);
    const strict = { ...CLUSTERS[0], allowsImmediateRetries: false };
    const run = play(
      strict,
      (role) => ({ ...retriesAtOnce })[role],
      scheduleIn(CLUSTERS, DEADLOCK),
    );
    expect(run.finding.diagnosis).toBe('endless');
  });

  it.each([1, 2])(
    'fails if each message causes %i others for ever, although timers run',
    (count) => {
      const shard = (host) => {
        const node = solution.shard(host);
        const other = host.self === 'hill' ? 'valley' : 'hill';
        host.send(other, 'echo');
        const echo = () => Array.from({ length: count }, () => host.send(other, 'echo'));
        return {
          ...node,
          receive: (from, message) => (from === other ? echo() : node.receive(from, message)),
        };
      };
      expect(runOf(`${PAY}, calm`, { shard }).finding.diagnosis).toBe('endless');
    },
  );
});

describe('an abort', () => {
  it.each([`${PAY}, calm`, `stop hill, calm, ${PAY}, calm`, `${PAY}, calm, wait 1`])(
    'is wrong in: %s',
    (line) => {
      const { diagnosis, trace } = runOf(line, aborting).finding;
      expect(diagnosis).toBe('covered-but-aborted');
      expect(trace.find(({ bad }) => bad).text).toBe('c1 answers "pay ann dora 5" with abort');
    },
  );

  it.each([
    `${PAY}, wait 1, calm`,
    `stop hill, ${PAY}, calm`,
    `${PAY}, ask c2 pay ben eli 1, calm`,
    'ask c1 pay ann dora 11, calm',
  ])('is allowed in: %s', (line) => {
    expect(runOf(line, aborting).finding).toBeUndefined();
  });
});

it('finds that only the hill has applied a payment without an answer', () => {
  const shard = (host) =>
    host.self === 'hill' ? solution.shard(host) : solution.shard({ ...host, stored: undefined });
  const line = `${PAY}, round c1 valley, trip c1 1, round c1 hill, stop valley, calm`;
  expect(runOf(line, { shard }).finding).toMatchObject({
    headline: 'A read misses a committed payment',
    saw: 'valley answers "read ann" with 0',
  });
});

it.each([
  'ask valley read dora',
  'ask hill read bob',
  'ask c1 pay ann ann 1',
  'ask c1 pay ann bob 1',
  'ask c1 pay ann dora 0',
  'ask c1 pay ann dora -1',
])('"%s" is no request', (line) => {
  expect(readLine(CLUSTERS, line)).toContain('is no request');
});

describe('a pass', () => {
  const [withFigure, withGoal] = ['figure', 'goal'].map((part) =>
    checkpoint.checks.find((check) => check[part]),
  );
  const figureOf = (commit) =>
    withFigure.figure(
      withFigure.figureInputs().map((input) => withFigure.observe({ commit }, input)),
    );
  const lockMsOf = ({ price }) => Number(/\d+/.exec(price)[0]);

  it('states the figure that the reference has', () => {
    const { value, reference, price } = figureOf(referenceCode);
    expect(value).toBe(reference);
    expect(price).toMatch(/^locked for (\d+) ms, (\d+) stores; the reference \1 ms, \2$/);
  });

  it('shows that waiting gives more commits and longer locks than aborting', () => {
    const [aborts, waits] = [solution, byHints].map(figureOf);
    expect(waits.value).toBeGreaterThan(aborts.value);
    expect(lockMsOf(waits)).toBeGreaterThan(lockMsOf(aborts));
  });

  it.each([
    ['a lock for each account', solution, true],
    ['one lock for a shard', inOrder, false],
  ])('says of %s whether other accounts go on', (_, commit, isMet) => {
    const [first] = withGoal.inputs(drawFor(withGoal, { seed: '1', ownSeed: 'own' }));
    expect(withGoal.goal([withGoal.observe({ commit }, first)]).isMet).toBe(isMet);
  });
});

it('asks for the recovery of a bank in which no hour is missing', () => {
  const check = checkpoint.checks.find(({ id }) => id === '17.6');
  const sums = Array.from({ length: 20 }, (_, seed) => {
    const [question] = check.inputs(drawFor(check, { seed: '1', ownSeed: String(seed) }));
    return Object.values(answers.trace(question)).reduce((sum, balance) => sum + balance);
  });
  expect(new Set(sums)).toEqual(new Set([0]));
});
