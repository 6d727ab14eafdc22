/** The learner's own schedules of lab 15: their lines, their tokens, and that no correct Raft fails in one. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lettersOf } from '#labs/harness/play/letters.ts';
import { raftRules } from '#labs/harness/play/raft-rules.ts';
import { act, begin, turnOf } from '#labs/harness/play/turns.ts';
import { lineOf, readLine, written } from '#labs/lab-15-replicated-log/checks/own-line.ts';
import { own } from '#labs/lab-15-replicated-log/checks/own.ts';
import { scene } from '#labs/lab-15-replicated-log/checks/scenes.ts';
import { TASKS } from '#labs/lab-15-replicated-log/checks/tasks.ts';
import { drawClicks } from './clicks.ts';

const SOLUTION = 'solutions/lab-15-replicated-log';
const WHEATS = readdirSync(`${SOLUTION}/wheats`).map((name) => `${SOLUTION}/wheats/${name}`);
const times = (count, steps) => Array(count).fill(steps).join(', ');
const partsIn = async (folder) => ({
  raft: await import(/* @vite-ignore */ `#${folder}/raft.ts`),
  service: await import(/* @vite-ignore */ `#${folder}/service.ts`),
});

/** What a play of this schedule finds, now or in the end. */
const findingsOf = (parts, schedule) =>
  raftRules(schedule)
    .testsOf(schedule.steps)
    .flatMap((each) => own.check.judge(each, own.check.observe(parts, each, {})) ?? []);

describe('a correct Raft gets no finding', () => {
  it.each([SOLUTION, 'reference/layers/raft', ...WHEATS])('in random plays: %s', async (folder) => {
    const parts = await partsIn(folder);
    const program = { raft: parts.raft.create, service: parts.service.create };
    const plays = Array.from({ length: 6 }, (_, run) =>
      drawClicks(`${folder} ${run}`, program, 60),
    );
    expect(plays.flatMap((play) => findingsOf(parts, play))).toEqual([]);
  });

  it.each([
    ['a thousand held messages arrive at once', `hold, ${times(260, 'heartbeat s1')}`],
    ['answers are still to be lost at the end', `${times(6, 'lose s1 ann')}, read ann at s1`],
  ])('when %s', async (_, steps) => {
    const parts = await partsIn(`${SOLUTION}/wheats/pipeline`);
    expect(findingsOf(parts, scene(5, `timeout s1, ${steps}`))).toEqual([]);
  });
});

it.each([
  ['hold, timeout s1, copy s1 s2', [], ['s2', 's3', 's1']],
  ['hold, heal', ['timeout s1'], ['s2', 's3']],
])('lets messages wait in a play that goes on from %s', async (text, more, receivers) => {
  const opened = scene(3, text);
  const steps = turnOf(act(begin(opened.steps), Infinity, ...more));
  const run = own.check.observe(await partsIn(SOLUTION), { ...opened, steps }, {});
  expect(lettersOf(raftRules().recordingOf(run)).map(({ to }) => to)).toEqual(receivers);
});

describe('a line', () => {
  it('and a token hold each scene of the lab', () => {
    for (const { id, scenes } of TASKS) {
      for (const each of scenes) {
        expect(readLine(lineOf(each))).toEqual({ ...each, goal: each.goal && 'leader' });
        const noted = { ...each, check: id, seed: '4711' };
        expect(written.read(written.write(noted))).toEqual(noted);
      }
    }
  });

  it.each([
    'timeout s1,propose s1,',
    '3 servers: timeout s1,\npropose s1',
    '     input     3\n       servers: timeout s1, propose\n       s1',
    '  input     3 servers: timeout s1, propose s1',
    '3  Servers :\tTimeout S1 , propose s1 # note: a command',
  ])('may be written as %j', (line) => {
    expect(own.read(`# mine\n\n${line}`)).toEqual({ inputs: [scene(3, 'timeout s1, propose s1')] });
  });

  it.each([
    'heal\n  timeout s1',
    '  heal\n  timeout s1',
    'heal,\n3 servers: timeout s1',
    'heal,\n\n  timeout s1',
  ])('is not continued by another schedule: %j', (text) => {
    expect(own.read(text)).toEqual({ inputs: [scene(3, 'heal'), scene(3, 'timeout s1')] });
  });

  it.each([
    ['timeout s4', '"timeout s4" is no step among 3 servers'],
    ['6 servers: heal', 'is no cluster'],
    ['s1 [] s3 [] s2 []: heal', 'is no cluster'],
    ['3 servers:', 'there is no step'],
    ['3 servers (check 15.12): heal', 'none of the checks'],
    ['s1 [2 1] s2 [] s3 []: heal', 'never fall'],
    ['s1 [one] s2 [] s3 []: heal', 'never fall'],
    ['s1 [1 3] s2 [2 3] s3 []: heal', 'Raft cannot produce these logs'],
    ['s1 [1x151] s2 [] s3 []: heal', 'at most 150 entries'],
    ['wait 30, wait 0.1', 'it waits for 30.1 s'],
  ])('is refused: %s', (line, reason) => {
    expect(own.read(`heal\n${line}`)).toEqual({ line: 2, reason: expect.stringContaining(reason) });
  });

  it.each([
    [300, 'wait 0.1'],
    [300, 'heal'],
    [60, 'propose'],
  ])('has at most %i times %s', (count, step) => {
    expect(own.read(times(count, step))).toHaveProperty('inputs');
    expect(own.read(times(count + 1, step))).toHaveProperty('reason');
  });
});
