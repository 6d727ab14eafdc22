/** The questions of lab 15 have one right answer for every learner, and the cluster for a learner's own tests. */
import { describe, expect, it } from 'vitest';
import type { Check } from '#checkpoint';
import type { CreateRaft } from '#contracts/raft.ts';
import { playSchedule } from '#given/lab-15-replicated-log';
import { drawFor } from '#labs/harness/grading/target.ts';
import { debugCheck, type Case } from '#labs/lab-15-replicated-log/checks/questions/debug.ts';
import { explainCheck, STEPS } from '#labs/lab-15-replicated-log/checks/questions/explain.ts';
import { FAULTS, THREE_SERVERS } from '#labs/lab-15-replicated-log/checks/questions/faults.ts';
import { questionChecks } from '#labs/lab-15-replicated-log/checks/questions/questions.ts';
import * as answers from '#solutions/lab-15-replicated-log/answers.ts';
import { create } from '#solutions/lab-15-replicated-log/raft.ts';
import { create as service } from '#solutions/lab-15-replicated-log/service.ts';

const askedOf = (check: Check, learners: number): readonly unknown[] =>
  Array.from({ length: learners }, (_, learner) =>
    check.inputs(drawFor(check, { seed: '1', ownSeed: `${learner}` })),
  ).flat();

it.each(questionChecks)("$id accepts the solution's answers for 100 learners", async (check) => {
  for (const input of askedOf(check, 100)) {
    expect(check.judge(input, await check.observe({ answers }, input))).toBeUndefined();
  }
});

describe('15.13', () => {
  it.each([
    ['forgets-vote', 'split s1 s3, timeout s1, restart s1, heal, timeout s2', undefined],
    ['forgets-vote', 'timeout s1, restart s3, split s1, timeout s2', 'witness-too-weak'],
    ['votes-for-any-log', 'timeout s1, lose s1 s2, propose, timeout s2', undefined],
    // The entry that s2 lacks is not committed.
    ['votes-for-any-log', 'timeout s1, split s1, propose, heal, timeout s2', 'witness-too-weak'],
    ['votes-for-any-log', 'timeout s4', 'witness-no-step'],
  ])('judges %s: %s', (fault, steps, diagnosis) => {
    const finding = explainCheck.judge({ fault, first: 's1', second: 's2' }, steps.split(', '));
    expect(finding?.diagnosis).toBe(diagnosis);
  });

  it('can play each step, and keep it in a replay token', async () => {
    const kept = explainCheck.kept!;
    expect(kept.read(kept.write(STEPS)!)).toEqual(STEPS);
    expect(kept.write(['wait 1'])).toBeUndefined();
    await expect(playSchedule(create, STEPS)).resolves.toBeDefined();
  });
});

it('15.14 shows lines that no other server or fault would give', () => {
  const shown = (planted: unknown): string => JSON.stringify(debugCheck.question!(planted).events);
  const culprits = THREE_SERVERS.flatMap((server) =>
    Object.keys(FAULTS).map((fault) => ({ server, fault })),
  );
  const drawn = (askedOf(debugCheck, 1_000) as Case[]).filter(({ cluster }) => cluster === 'first');
  const cases = new Map(drawn.map((planted) => [JSON.stringify(planted), planted]));
  // There are six orders of the roles, two servers to restart, and seven places for a fault.
  expect(cases.size).toBe(6 * 2 * 7);
  for (const planted of cases.values()) {
    const lines = shown(planted);
    expect(culprits.filter((each) => shown({ ...planted, ...each }) === lines)).toHaveLength(1);
  }
});

describe('playSchedule', () => {
  it("keeps the lines that a learner's tests may quote", async () => {
    const { trace } = await playSchedule(create, ['timeout s1'], { logs: [[1], [1], []] });
    for (const message of ['RequestVote(term 2)', ' after 1)', 'refusal(term 2)'])
      expect(trace.join('\n')).toContain(message);
  });

  it('plays the steps of clients on a service', async () => {
    const { trace } = await playSchedule(create, ['timeout s1', 'pay ann ben 3'], { service });
    expect(trace).toContain('ann gets the answer from s1: -3');
  });

  it('throws if a server returns no effects', async () => {
    const broken: CreateRaft = (options) => ({
      ...create(options),
      start: () => undefined as never,
    });
    await expect(playSchedule(broken, [])).rejects.toThrow('s1: start() is undefined');
  });
});
