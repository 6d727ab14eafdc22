/** Stretched scenes: how they are made, played, shrunk and named by tokens. */
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { STEP_CHARACTERS_MAX, STEPS_MAX } from '#labs/harness/play/server.ts';
import { protocolChecks } from '#labs/harness/protocol-world/checks.ts';
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { playLongRun } from '#labs/harness/protocol-world/long-run.ts';
import {
  withAwkwardValues,
  withCrashes,
  withLongHistory,
  withLongWaits,
  withPauses,
  withRestarts,
  withRestartsThroughout,
} from '#labs/harness/protocol-world/stretch.ts';
import { CLUSTERS as CRDTS } from '#labs/lab-18-crdts/checks/clusters.ts';
import * as slowPull from '#solutions/lab-18-crdts/wheats/slow-pull/counter.ts';
import { CLUSTERS, forgetful, partsWith, solution } from './sample.ts';

const inputsOf = (check) => check.inputs(drawFor(check, { seed: '1', ownSeed: 'own' }));

describe('a story', () => {
  const story = { before: 'A', during: 'B, C', after: 'D' };

  it('gets a wait at each point, and a very long one at the last', () => {
    expect(withLongWaits(story, ['ann'])).toEqual([
      'A, B, wait 50, C, D',
      'A, B, C, wait 50, D',
      'A, B, C, wait 10800, drop ann, wait 2, D',
    ]);
  });

  it('gets a history that is long by count, and one that is long by age', () => {
    expect(withLongHistory(story)).toEqual(['A, repeat 100 (B; C), D', 'A, wait 3600, B, C, D']);
  });

  it('gets a restart at each point, and a crash after each action', () => {
    expect(withRestarts(story, ['s1'])).toEqual([
      'A, B, stop s1, restart s1, C, D',
      'A, B, C, stop s1, restart s1, D',
    ]);
    expect(withCrashes(story, 's1', 2)).toEqual(['A, trip s1 1, B, C, D', 'A, trip s1 2, B, C, D']);
    expect(withRestartsThroughout('A, [B|C]', ['s1'])).toBe(
      'A, stop s1, restart s1, B, stop s1, restart s1',
    );
  });

  it('gets pauses around its deliveries', () => {
    expect(withPauses('ask ann read, round ann s1, [copy s1 ann]')).toBe(
      'ask ann read, repeat 2 (wait 0.1; round ann s1), wait 0.1, copy s1 ann, wait 0.1',
    );
  });

  it('gets awkward values in its requests, and nowhere else', () => {
    expect(withAwkwardValues('ask ann write 5, wait 5, ask ben write 55', '5')).toContain(
      'ask ann write 0, wait 5, ask ben write 55',
    );
    expect(withAwkwardValues('ask ann add milk', 'milk')).toContain('ask ann add constructor');
  });
});

describe('a long run', () => {
  const playLong = (clusters, line, roles) => {
    const schedule = scheduleIn(clusters, line);
    const cluster = clusters.find(({ name }) => name === schedule.cluster);
    const { world, isCutShort } = playLongRun(cluster, (role) => roles[role], schedule);
    return { diagnosis: world.broken?.cause.finding.diagnosis, isCutShort };
  };

  it.each([
    ['calm', 'wrong-read'],
    ['calm 70', undefined],
  ])('that ends with "%s" gives a slow design the diagnosis %s', (calm, diagnosis) => {
    const line = `counter: repeat 100 (ask ann add 1), ${calm}`;
    expect(playLong(CRDTS, line, slowPull)).toEqual({ diagnosis, isCutShort: false });
  });

  it.each([
    [solution.replica, undefined],
    [forgetful, 'not-linearizable'],
  ])('that takes too much work is judged up to that point', (replica, diagnosis) => {
    const client = (host) =>
      solution.client({
        ...host,
        send: (to, message) => Array.from({ length: 20 }, () => host.send(to, message)),
      });
    const line = `ask ann write 5, exchange ann s1 s2, drop ann, stop s2, restart s2, ask ben read, exchange ben s2 s3,
      repeat 100 (ask ben read; exchange ben s2 s3)`;
    expect(playLong(CLUSTERS, line.replace(/\s+/g, ' '), { client, replica })).toEqual({
      diagnosis,
      isCutShort: true,
    });
  });
});

describe('a check with stretched scenes', () => {
  const task = {
    id: '16.2',
    law: '',
    points: 1,
    scenes: ['ask ann read, release'],
    search: { faults: ['lose'], runs: 1 },
  };
  const stretched = withLongHistory({
    before: 'ask ben read, release',
    during: 'ask ben read, release',
    after: 'ask ann write 5, release, ask ben read, copy s1 ben all, copy s2 ben all, release',
  });
  const [, plain, check] = protocolChecks(CLUSTERS, [
    { ...task, id: '16.1' },
    task,
    { ...task, stretched },
  ]);
  /** Its ids begin again after 40 rounds, which are 20 reads. */
  const client = (host) => {
    let id;
    const short = (long) => String(long.split('.')[1] % 40);
    const send = (to, message) => host.send(to, { ...message, id: short((id = message.id)) });
    const node = solution.client({ ...host, send });
    return {
      ...node,
      receive: (from, message) =>
        message.id === short(id) && node.receive(from, { ...message, id }),
    };
  };
  const observe = (input) => check.observe(partsWith({ client }), input);
  const fails = (input) => check.judge(input, observe(input)) !== undefined;

  it('keeps the tokens of its other inputs', () => {
    const own = { cluster: '3 replicas', steps: ['stop s1', 'calm'], seed: 0 };
    for (const input of [...inputsOf(plain), own]) {
      const numbers = plain.written.write(input);
      expect(check.written.read(numbers)).toEqual(plain.written.read(numbers));
    }
  });

  it('leaves one out if an earlier check fails', () => {
    const input = inputsOf(check).find(fails);
    expect(check.causes({ input, observation: observe(input) })).toContainEqual({ check: '16.1' });
  });

  it('shrinks a history to the least that fails, which has a trace and a token', () => {
    let input = inputsOf(check).find(fails);
    for (let next; (next = check.smaller(input).find(fails));) input = next;
    expect(input.steps.join()).toContain('repeat 19 (');
    expect(observe(input).finding.trace.at(-1).text).toBe('ben answers "read" with 0');
    expect(check.written.read(check.written.write(input)).steps).toEqual(input.steps);
  });
});

it.each(['16', '17', '18'])('lab %s judges the workload of its figure', async (number) => {
  const { checks } = await findLab(number).checkpoint();
  const check = checks.find(({ figure }) => figure);
  const lineOf = ({ steps }) => steps.join().replace(/calm \d+$/, 'calm');
  const judged = inputsOf(check).filter(({ steps }) => steps);
  expect(judged.map(lineOf)).toEqual(expect.arrayContaining(check.figureInputs().map(lineOf)));
});

it.each(['16', '17', '18'])('a play can begin with each scene of lab %s', async (number) => {
  const { checks } = await findLab(number).checkpoint();
  const scenes = checks.flatMap(inputsOf).filter(({ isStretched }) => isStretched);
  expect(scenes.length).toBeGreaterThan(0);
  for (const { steps } of scenes) {
    expect(steps.length).toBeLessThan(STEPS_MAX);
    expect(steps.filter(({ length }) => length > STEP_CHARACTERS_MAX)).toEqual([]);
  }
});
