/** What leads from a failing run to its cause: the needed lines, their stack traces, and the task that fits. */
import { describe, expect, it } from 'vitest';
import { fittingTask } from '#labs/harness/protocol-world/fitting-task.ts';
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { playExplained } from '#labs/harness/protocol-world/run.ts';
import { unpacked } from '#labs/harness/protocol-world/stacks.ts';
import { TASKS as REGISTER } from '#labs/lab-16-register/checks/tasks.ts';
import { CLUSTERS as BANKS } from '#labs/lab-17-two-phase-commit/checks/clusters.ts';
import { TASKS as COMMIT } from '#labs/lab-17-two-phase-commit/checks/tasks.ts';
import { CLUSTERS as CRDTS } from '#labs/lab-18-crdts/checks/clusters.ts';
import { TASKS as MERGE } from '#labs/lab-18-crdts/checks/tasks.ts';
import * as bank from '#solutions/lab-17-two-phase-commit/commit.ts';
import { CLUSTERS, forgetful, solution, textsOf } from './sample.ts';

const explained = (line, roles = {}, clusters = CLUSTERS) =>
  playExplained(
    clusters[0],
    (role) => ({ ...solution, ...bank, ...roles })[role],
    scheduleIn(clusters, line),
  );
const neededIn = ({ finding }) => textsOf(finding.trace.filter(({ isNeeded }) => isNeeded));
const times = (count, steps) => Array.from({ length: count }, () => steps).join(', ');

const READ = 'ask ben read, exchange ben s2 s3';
const LOST = `ask ann write 5, exchange ann s1 s2, stop s2, restart s2, ${READ}`;

describe('the short trace', () => {
  it('has the timer on which a client gives up, and not those on which it retries', () => {
    const client = (host) => {
      const node = solution.client(host);
      let count = 0;
      let giveUp;
      return {
        ...node,
        request: (operation, answer) => node.request(operation, (giveUp = answer)),
        elapsed: (name) => (++count === 50 ? giveUp('ok') : node.elapsed(name)),
      };
    };
    expect(neededIn(explained(`ask ann write 5, wait 50, ${READ}`, { client }))).toEqual([
      'the timer "retry" of ann runs out',
      'ann answers "write 5" with ok',
      'ben answers "read" with 0',
    ]);
  });

  it('has the first request and the late copy of a long history, and one of the requests between', () => {
    const shard = (host) => {
      const node = bank.shard(host);
      const prepared = new Set();
      // A second prepare gets a new id, and commits at once.
      const receive = (from, message) => {
        if (message.type !== 'prepare' || prepared.size < prepared.add(message.id).size)
          return node.receive(from, message);
        node.receive(from, { ...message, id: 'c1.again' });
        node.receive(from, { type: 'commit', id: 'c1.again' });
      };
      return { ...node, receive };
    };
    const between = times(8, 'ask c2 pay ben eli 1, release');
    const line = `ask c1 pay ann dora 5, release, ${between}, copy c1 hill 2, calm`;
    const run = explained(line, { shard }, BANKS);
    expect(neededIn(run)).toEqual([
      'c1 answers "pay ann dora 5" with commit',
      'c2 answers "pay ben eli 1" with commit',
      expect.stringMatching(/^hill receives prepare {id: c1\.1,.* again$/),
      'hill answers "read dora" with 10',
    ]);
    const texts = textsOf(run.finding.trace);
    expect(texts).toContain('...');
    expect(texts.filter((text) => text !== '...')).toHaveLength(8);
  });

  it('has, of many restarts, the one after a store', () => {
    const idle = times(5, 'stop s1, restart s1');
    const write = 'ask ann write 5, exchange ann s2 s3, stop s2, restart s2';
    const line = `${idle}, ${write}, ${idle}, ask ben read, exchange ben s1 s2`;
    expect(neededIn(explained(line, { replica: forgetful }))).toEqual([
      'ann answers "write 5" with ok',
      's2 crashes and restarts',
      'ben answers "read" with 0',
    ]);
  });

  it('counts all losses, although a replay leaves some out', () => {
    const line = `ask ann read, wait 60, drop ann, ${LOST.replaceAll('ann', 'cleo')}`;
    const client = (host) =>
      solution.client({ ...host, setTimer: (name) => host.setTimer(name, 200) });
    expect(neededIn(explained(line, { client, replica: forgetful }))).toContain(
      '903 messages are lost',
    );
  });
});

describe('stack traces', () => {
  const replica = (host) => {
    const late = [];
    const node = solution.replica({ ...host, store: (state) => late.push(state) });
    return {
      receive(from, message) {
        node.receive(from, message);
        if (late.length > 0) sendsNothingNew(host, from);
        for (const state of late.splice(0)) storesLate(host, state);
      },
    };
  };
  const sendsNothingNew = (host, to) => host.send(to, { type: 'none' });
  const storesLate = (host, state) => host.store(state);

  it('lead to each action, to the one that a crash prevents, and to the store that it cuts off', () => {
    const line = `ask ann write 5, round ann s1 s2, trip s2 1, exchange ann s1 s2, restart s2, ${READ}`;
    const { finding, lines, stacks } = explained(line, { replica });
    const stacksOf = (start) =>
      unpacked(lines, stacks).find(({ text }) => text.startsWith(start)).stacks;
    expect(stacksOf('s1 stores')).toEqual([expect.stringContaining('storesLate')]);
    expect(stacksOf('s2 crashes')).toEqual([expect.stringContaining('sendsNothingNew')]);
    expect(stacksOf('ben answers')).toEqual([expect.stringContaining('register.ts')]);
    expect(finding.causeStack).toContain('storesLate');
    expect(finding.place.symbol).toBe('replica');
  });

  it('name no cause without such a crash', () => {
    const { finding } = explained(LOST, { replica: forgetful });
    expect(finding.causeStack).toBeUndefined();
    expect(finding.place.isLineUnknown).toBe(true);
  });

  it('are not captured in a run that passes', () => {
    expect(explained(LOST).stacks).toBeUndefined();
  });
});

describe('the task that fits', () => {
  it.each([
    ['', [], false],
    ['stop s1, ask ann read, pass ann s1', ['crash'], false],
    ['ask ann read, lose ann s1, twice ann s2', ['lose', 'duplicate'], false],
    ['ask cleo read, pass cleo s1, exchange cleo s2 s3, ask cleo read, pass s1 cleo', [], true],
  ])('reads the faults of "%s" from the events', (steps, faults, hasOldReply) => {
    const client = (host) => {
      const node = solution.client(host);
      const request = (operation, answer) =>
        host.self === 'ben' ? answer('wrong') : node.request(operation, answer);
      return { ...node, request };
    };
    const { disturbances } = explained(`${steps}, ask ben read`, { client });
    expect(disturbances).toEqual({ faults, hasOldReply });
  });

  const LABS = { 16: [CLUSTERS, REGISTER], 17: [BANKS, COMMIT], 18: [CRDTS, MERGE] };
  it.each([
    ['16.5', ['crash', 'lose'], '16.5'],
    ['16.5', ['duplicate'], '16.4'],
    ['16.5', [], '16.3'],
    ['16.2', [], '16.2'],
    ['16.1', ['crash'], '16.5'],
    ['17.4', ['lose'], '17.2'],
    ['17.5', [], '17.3'],
    ['18.4', ['crash'], '18.4'],
    ['18.4', [], '18.3'],
  ])('of %s with the faults %j is %s', (id, faults, fitting) => {
    const [clusters, tasks] = LABS[id.slice(0, 2)];
    const run = { faults, hasOldReply: false };
    expect(fittingTask(clusters, tasks, id, clusters[0].name, run)).toBe(fitting);
  });

  it('takes an old reply for a copy', () => {
    const run = { faults: [], hasOldReply: true };
    expect(fittingTask(CLUSTERS, REGISTER, '16.5', '3 replicas', run)).toBe('16.4');
  });

  it('is about the file that has failed', () => {
    const run = { faults: [], hasOldReply: false };
    expect(fittingTask(CRDTS, MERGE, '18.4', 'counter', run)).toBe('18.1');
  });
});
