/** A teacher's lab whose histories are hard to check: an undecided one is no pass, and its laws are judged once. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { protocolChecks } from '#labs/harness/protocol-world/checks.ts';
import { linearizable } from '#labs/harness/protocol-world/laws.ts';
import { groupCommit, LIST } from '#test/support/protocols/group-commit.ts';

const role = {
  names: ['log'],
  operations: [{ kind: 'append', value: 1 }],
  lastRequests: () => [{ kind: 'read' }],
};

const findingsOf = (written, task, always = [linearizable(LIST)]) => {
  const cluster = { name: 'one log', file: 'log.ts', roles: { log: role }, faults: [], always };
  const [check] = protocolChecks([cluster], [{ id: '14.1', points: 1, scenes: [], ...task }]);
  const parts = { log: { log: groupCommit(written) } };
  const inputs = check.inputs(drawFor(check, { seed: '1', ownSeed: 'own' }));
  return inputs.map((input) => check.judge(input, check.observe(parts, input))?.diagnosis);
};

const batchOf = (size) => ({
  scenes: [`${Array.from({ length: size }, (_, at) => `ask log append ${at}`).join(', ')}, calm`],
});
const losingLast = (batch) => batch.slice(0, -1);

it('decides a scene with a larger budget', () => {
  expect(findingsOf(losingLast, batchOf(7))).toEqual(['not-linearizable']);
  expect(findingsOf((batch) => batch.toReversed(), batchOf(7))).toEqual([undefined]);
});

it('reports a scene that stays undecided as a defect of the lab, and says what to change', () => {
  expect(() => findingsOf(losingLast, batchOf(12))).toThrow(
    /12 open requests is undecided.*fewer at once/,
  );
});

it('repeats an undecided random run with one request at a time, and judges that', () => {
  const search = { faults: [], runs: 22 };
  let judged = 0;
  const always = [linearizable(LIST), () => void judged++];
  const findings = findingsOf((batch) => batch.toReversed(), { search }, always);
  expect(findings).toEqual(Array.from({ length: 22 }, () => undefined));
  expect(judged).toBeGreaterThan(22);
});

it('does not let repetitions hide a mistake that needs many open requests', () => {
  const search = { faults: [], runs: 40 };
  expect(findingsOf((batch) => batch.slice(0, 6), { search })).toContain('not-linearizable');
  expect(() => findingsOf((batch) => batch.slice(0, 10), { search })).toThrow('11 open requests');
});

it('judges the laws of a random run once', () => {
  let judged = 0;
  findingsOf((batch) => batch, { search: { faults: [], runs: 22 } }, [() => void judged++]);
  expect(judged).toBe(22);
});
