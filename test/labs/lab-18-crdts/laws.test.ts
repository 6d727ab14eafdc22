/** What lab 18 demands of a read and what it leaves open, and the figures that it and its chapter state. */
import { describe, expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import { readLine } from '#labs/harness/protocol-world/schedule.ts';
import { checkpoint } from '#labs/lab-18-crdts/checkpoint.ts';
import { CLUSTERS } from '#labs/lab-18-crdts/checks/clusters.ts';
import { COUNTER } from '#labs/lab-18-crdts/reference/counter.ts';
import * as referenceSet from '#labs/lab-18-crdts/reference/set.ts';
import * as solution from '#solutions/lab-18-crdts/set.ts';
import * as byHints from '#solutions/lab-18-crdts/wheats/by-hints/set.ts';
import * as deltas from '#solutions/lab-18-crdts/wheats/deltas/set.ts';
import * as operations from '#solutions/lab-18-crdts/wheats/operations/set.ts';
import * as versionVector from '#solutions/lab-18-crdts/wheats/version-vector/set.ts';
import { textOf } from '#test/support/text.ts';

const checkOf = (id) => checkpoint.checks.find((check) => check.id === id);

const findingOf = (line, replica) => {
  const schedule = scheduleIn(CLUSTERS, line);
  const cluster = CLUSTERS.find(({ name }) => name === schedule.cluster);
  return play(cluster, () => replica, schedule).finding;
};

/** These replicas send an empty message at each update, and give the reads of a run these answers, in order. */
const verdictOf = (line, answers) => {
  const left = [...answers];
  const finding = findingOf(line, (host) => ({
    request({ kind }, answer) {
      if (kind === 'read') return answer(left.shift());
      answer('ok');
      for (const to of host.nodes()) if (to !== host.self) host.send(to, {});
    },
    receive() {},
  }));
  expect(left).toEqual([]);
  return finding?.headline ?? 'allowed';
};

describe('a read of the counter', () => {
  const TWO = 'counter: ask ann add 5, ask ann add -3';
  const READS = `${TWO}, pass ann ben 2, ask ben read, ask ben read`;
  const MANY = 'counter: repeat 100 (ask ann add 2; pass ann ben), ask ben read, ask ben read';
  const WRONG = 'A read is not the sum of the updates';

  it.each([
    [`${TWO}, ask ann read`, [5], WRONG],
    [`${TWO}, ask ben read`, [2], WRONG],
    [READS, [0, -3], 'allowed'],
    [READS, [5, 2], 'allowed'],
    [READS, [5, -3], WRONG],
    [`${TWO}, pass ann ben, ask ben read, stop ben, restart ben, ask ben read`, [5, 0], 'allowed'],
    [`${TWO}, calm`, [2, 5], WRONG],
    [MANY, [0, 200], 'allowed'],
    [MANY, [0, 201], WRONG],
    [MANY, [200, 198], WRONG],
    [
      'counter: ask ann add 5, ask cleo add 5, pass ann ben, pass cleo ben, ask ben read, ask ben read',
      [5, 5],
      'allowed',
    ],
  ])('in "%s", with %j: %s', (line, answers, verdict) => {
    expect(verdictOf(line, answers)).toBe(verdict);
  });
});

describe('a read of the set', () => {
  const [MILK, NONE] = [['milk'], []];
  const HEARD = 'ask ann add milk, pass ann ben';
  const REMOVED_TWICE = `${HEARD}, ask ben remove milk, pass ben ann, ask ann remove milk`;
  const RESTART = 'stop ann, restart ann';
  const [MISSES, HAS] = ['A read misses an add', 'A removed item is in the set'];

  it.each([
    ['ask ann add milk, ask ann add eggs, ask ann read', [['milk', 'eggs', 'milk']], 'allowed'],
    ['ask ann add milk, ask ben read', [MILK], 'A read has an item from nowhere'],
    [`${HEARD}, ask ben remove milk, calm`, [MILK, MILK, MILK], 'allowed'],
    [`${HEARD}, ask ben remove milk, calm`, [NONE, NONE, NONE], 'allowed'],
    [`${HEARD}, ask ben remove milk, calm`, [NONE, MILK, NONE], 'The replicas do not converge'],
    [`${HEARD}, ask ben read, ask ben remove milk, calm`, [MILK, MILK], HAS],
    ['ask ann add milk, ask ben remove milk, calm', [NONE], MISSES],
    [`${HEARD}, ask ann remove milk, ${RESTART}, ask ann read`, [MILK], HAS],
    [`${REMOVED_TWICE}, ask ann read`, [MILK], HAS],
    [`${REMOVED_TWICE}, ${RESTART}, ask ann read`, [MILK], 'allowed'],
    [`${REMOVED_TWICE}, ${RESTART}, calm`, [MILK], HAS],
    ['ask ann add milk, drop ann, calm', [MILK, NONE], MISSES],
    [`${HEARD}, ask ben remove milk, ask ann read`, [NONE], MISSES],
    [
      `${HEARD}, ask ben read, ask ann remove milk, pass ann ben, ask ben read, ask ben read`,
      [MILK, NONE, MILK],
      HAS,
    ],
  ])('in "%s", with %j: %s', (line, answers, verdict) => {
    expect(verdictOf(line, answers)).toBe(verdict);
  });

  it('may show an old add after a later remove, as deltas do that overtake each other', () => {
    const line = `ask cleo add milk, pass cleo ben, ask ben read, ask ann add milk, ask ann remove milk,
      pass cleo ann, ask ann remove milk, pass ann ben 3, ask ben read, pass ann ben, ask ben read, calm`;
    const schedule = scheduleIn(CLUSTERS, line.replace(/\s+/g, ' '));
    const { finding, history } = play(CLUSTERS[0], () => deltas.replica, schedule);
    const reads = history.filter(({ input, last }) => input.kind === 'read' && !last);
    expect(reads.map(({ response }) => response.output)).toEqual([MILK, NONE, MILK]);
    expect(finding).toBeUndefined();
  });
});

it('a line with an amount is told to name the counter', () => {
  expect(readLine(CLUSTERS, 'ask ann add 5, calm')).toContain('begin the line with "counter:"');
});

it.each([
  ['set', ['18.2', '18.3']],
  ['counter', ['18.1']],
])('only a slip of the %s excuses a random run of it', (cluster, ids) => {
  const causes = checkOf('18.4').causes({ input: { cluster, run: 0 } });
  expect(causes.map(({ check }) => check)).toEqual(ids);
});

describe('a pass', () => {
  const check = checkOf('18.3');
  const figureOf = (set) =>
    check.figure(check.figureInputs().map((input) => check.observe({ set }, input)));

  it('states the figure that the reference has', () => {
    const { value, reference, price } = figureOf(referenceSet);
    expect(value).toBe(reference);
    expect(price).toMatch(/^(\d+) bytes stored, (\d+) late reads; the reference \1, \2$/);
  });

  it('shows the price of a slow timer', () => {
    expect(figureOf(byHints).price).toMatch(/ [1-9]\d* late reads/);
  });

  it.each([
    ['states, tombstones', solution],
    ['states, version vector', versionVector],
    ['the same, only once a second', referenceSet],
    ['deltas, tombstones', deltas],
    ['operations', operations],
  ])('has the figures of the chapter for %s', (design, set) => {
    const { value, price } = figureOf(set);
    const chapter = textOf('modules/19-replicated-data-types.md').replace(/ +/g, ' ');
    expect(chapter).toContain(`| ${design} | ${value} | ${parseInt(price)} |`);
  });
});

it('asks for a merge that neither replica has already, and that is no union', () => {
  const check = checkOf('18.5');
  for (let seed = 0; seed < 20; seed++) {
    const [question] = check.inputs(drawFor(check, { seed: '1', ownSeed: String(seed) }));
    const [ann, ben] = question.sets.map(({ live }) => Object.values(live));
    const count = COUNTER.read(COUNTER.merge(...question.counters));
    for (const items of [ann, ben, [...ann, ...ben]])
      expect(check.judge(question, { count, items }).headline).toBe('Your items are wrong');
  }
});
