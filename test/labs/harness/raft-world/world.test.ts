/** The world of Raft does what the lookup page says of each step, and the reference keeps every law in it. */
import { describe, expect, it } from 'vitest';
import { linesOf, logText } from '#labs/harness/raft-world/describe.ts';
import { play } from '#labs/harness/raft-world/play.ts';
import { readStep } from '#labs/harness/raft-world/step.ts';
import { turnsOf } from '#labs/harness/raft-world/turns.ts';
import { judgeRun } from '#labs/lab-15-replicated-log/checks/judge.ts';
import { leaderCompleteness } from '#labs/lab-15-replicated-log/checks/laws/commits.ts';
import { drawSchedules } from '#labs/lab-15-replicated-log/checks/nemesis.ts';
import { scene } from '#labs/lab-15-replicated-log/checks/scenes.ts';
import { smaller } from '#labs/lab-15-replicated-log/checks/smaller.ts';
import { TASKS } from '#labs/lab-15-replicated-log/checks/tasks.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';
import { create as service } from '#reference/layers/raft/service.ts';
import { createRandom } from '#reference/sim/random.ts';

const LAWS = TASKS.flatMap(({ laws }) => laws);
const reference = () => ({ raft, service });
const endOf = (run) =>
  Object.values(turnsOf(run).at(-1).cluster)
    .map(({ role, term, log }) => `${role[0]}${term}${logText(log)}`)
    .join(' ');
const textsOf = (steps) => linesOf(play(scene(3, steps), reference)).map(({ text }) => text);

describe('steps', () => {
  it.each([
    ['timeout s1, timeout s1, propose', 'l1[1] f1[1] f1[1]'],
    ['split s1, timeout s1, timeout s1', 'c2[] f0[] f0[]'],
    ['split s1, split s3, timeout s1', 'l1[] f1[] f0[]'],
    ['timeout s1, lose s1 s3, propose s1', 'l1[1] f1[1] f1[]'],
    ['split s3, timeout s1, propose, heal, heartbeat', 'l1[1] f1[1] f1[1]'],
    ['split s3, timeout s1, propose, copy s1 s3', 'l1[1] f1[1] f1[1]'],
    ['stop s3, timeout s1, propose, restart s1, restart s3', 'f1[1] f1[1] f0[]'],
    ['hold, timeout s1, pass s1 s2', 'c1[] f1[] f0[]'],
    ['hold, timeout s1, timeout s1, pass s1 s2 2', 'c2[] f2[] f0[]'],
    ['cut s1 s3, late s1 s2, timeout s1, wait 0.4', 'c1[] f0[] f0[]'],
    ['cut s1 s3, late s1 s2, timeout s1, wait 0.5', 'l1[] f1[] f0[]'],
    ['cut s1 s3, mend s3 s1, timeout s1', 'l1[] f1[] f1[]'],
    ['hold, timeout s1, timeout s1, newest s1 s2, newest s3 s1', 'c2[] f2[] f0[]'],
    ['hold, timeout s1, exchange s1 s2, propose s1', 'l1[1] f1[] f0[]'],
    ['timeout s1, hold, read ann at s1, exchange s1 s3', 'l1[1] f1[] f1[1]'],
    ['slow, timeout s1', 'c1[] f0[] f0[]'],
    ['slow, timeout s1, wait 0.1', 'l1[] f1[] f1[]'],
  ])('%s', (steps, expected) => {
    expect(endOf(play(scene(3, steps), reference))).toBe(expected);
  });

  it.each(['timeout', 'timeout s4', 'pay ann ben', 'read dora', 'wait', 'heal s1', 7])(
    '%s is no step of three servers',
    (text) => {
      expect(readStep(text, ['s1', 's2', 's3'])).toBeUndefined();
    },
  );

  it('shows the fields that decide about a vote, a request and a commit', () => {
    const text = textsOf('timeout s1, propose, propose, heartbeat, timeout s2').join('\n');
    expect(text).toContain('AppendEntries(term 1, [] after 2, prevLogTerm 1, leaderCommit 2)');
    expect(text).toContain('RequestVote(term 2, lastLogIndex 2, lastLogTerm 1)');
  });

  it('refuses the second half of a double spend', () => {
    const texts = textsOf('timeout s1, pay ann ben 10 at s1, timeout s2, pay ann cleo 10 at s2');
    expect(texts.filter((text) => text.startsWith('ann gets'))).toEqual([
      'ann gets the answer from s1: -10',
      'ann gets the answer from s2: refused, -10',
    ]);
  });
});

describe('the reference', () => {
  const nemesis = { runs: 60, load: 'clients', restarts: true, echoes: true, goal: 'answers' };
  const schedules = drawSchedules(createRandom('reference'), nemesis);

  it('keeps every law under a nemesis that often has entries overwritten', () => {
    const runs = schedules.map((schedule) => play(schedule, reference));
    expect(runs.flatMap((run) => judgeRun(run, LAWS) ?? [])).toEqual([]);
    const overwrites = ({ before, after }) =>
      before.log.some((entry, place) => entry !== after.log[place]);
    expect(runs.filter((run) => turnsOf(run).some(overwrites)).length).toBeGreaterThan(15);
  });

  it('gives the same run again', () => {
    expect(play(schedules[0], reference)).toEqual(play(schedules[0], reference));
  });

  it.each([1, 2])('serves clients with %i servers', (size) => {
    expect(
      judgeRun(play(scene(size, 'pay ann ben 3', 'answers'), reference), LAWS),
    ).toBeUndefined();
  });
});

describe('a server that loses its log', () => {
  const forgetful = (options) => {
    const inner = raft(options);
    return { ...inner, start: (stored) => inner.start({ ...stored, log: [] }) };
  };
  const findingOf = (schedule) =>
    judgeRun(
      play(schedule, () => ({ raft: forgetful })),
      [leaderCompleteness],
    );

  it('breaks Leader Completeness, and the schedule shrinks until each step is needed', () => {
    let schedule = scene(
      3,
      'wait 0.1, timeout s1, heartbeat, propose, propose, restart s2, heal, restart s3, timeout s2, wait 1',
      'logs',
    );
    for (let next = schedule; next; next = smaller(schedule).find(findingOf)) schedule = next;
    expect(schedule.steps).toEqual([
      'timeout s1',
      'propose',
      'restart s2',
      'restart s3',
      'timeout s2',
    ]);
    expect(findingOf(schedule).headline).toBe('s2 becomes leader without the committed entry 1');
  });
});
