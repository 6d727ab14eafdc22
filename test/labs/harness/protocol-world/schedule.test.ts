/** The steps of a schedule: how they are read, and what they do. */
import { describe, expect, it } from 'vitest';
import { ownSchedules } from '#labs/harness/protocol-world/own.ts';
import { lineOf, readLine, VERBS } from '#labs/harness/protocol-world/schedule.ts';
import { momentsOf } from '#reference/picture/moments.ts';
import * as thrifty from '#solutions/lab-16-register/wheats/thrifty/register.ts';
import { textOf } from '#test/support/text.ts';
import { CLUSTERS, runOf, solution, textsOf } from './sample.ts';

const answersIn = ({ history }) => history.map(({ response }) => response?.output);

describe('a line', () => {
  it.each([
    'ask ann write -5, pass ann s1 2, wait 0.25, calm s1',
    '5 replicas: stop s5',
    '3 replicas (seed 7): ask ben read, release',
    'repeat 100 (ask ann read; release), wait 3600, copy s1 ann all, calm 70',
    'they start',
  ])('"%s" is read and written alike', (line) => {
    expect(lineOf(CLUSTERS, readLine(CLUSTERS, line))).toBe(line);
  });

  it('may be pasted from a verdict, in any letter case', () => {
    const { read } = ownSchedules(CLUSTERS, '16.8', 'release');
    const text = '     input     4 Replicas: ASK ann read, copy s1\n               ann 2 # mine\n';
    expect(read(text).inputs).toEqual([
      { cluster: '4 replicas', steps: ['ask ann read', 'copy s1 ann 2'], seed: 0 },
    ]);
  });

  it.each([
    ['ask ann write five', 'ann takes those like read, write 5'],
    ['ask s1 read', 'is no step among'],
    ['stop s4', 'begin the line with "4 replicas:"'],
    ['stop s9', 'is no step among'],
    ['stop node', 'is no step among'],
    ['constructor', 'is no step among'],
    ['6 replicas: release', 'is none of "3 replicas"'],
    ['wait 40, wait 40', '60 s are the most'],
    ['repeat 61 (wait 1)', '60 s are the most'],
    ['repeat 3 (wait 3601)', '10800 s are the most'],
    ['repeat 301 (ask ann read; release)', '600 are the most'],
    ['repeat 2 (ask ann read, release)', 'with semicolons between its steps'],
    ['repeat 2 (repeat 2 (release))', 'is no step'],
    ['repeat 1000 (release)', 'a count from 1 to 600'],
    ['calm 5', 'a calm takes 10 to 199 s'],
    ['calm 200', 'a calm takes 10 to 199 s'],
    ['repeat 2 (stop s9)', 'is no step'],
  ])('"%s" is refused', (line, reason) => {
    expect(readLine(CLUSTERS, line)).toContain(reason);
  });
});

it('the page of lab 16 explains every step', () => {
  const page = textOf('labs/lab-16-register/README.md');
  expect(
    [...VERBS, 'repeat'].filter((verb) => !new RegExp(`^\\|.*\`${verb}[ \`]`, 'm').test(page)),
  ).toEqual([]);
});

describe('a round', () => {
  it('reaches only the peers that it names', () => {
    expect(answersIn(runOf('ask ann read, exchange ann s1'))).toEqual([undefined]);
    expect(answersIn(runOf('ask ann read, round ann s1 s3'))).toEqual([undefined]);
    expect(answersIn(runOf('ask ann read, round ann s1 s3, round ann s2 s3'))).toEqual([0]);
  });

  it('delivers a message once, also to a peer that it names twice', () => {
    expect(runOf('ask ann read, round ann s1 s1').lines).toEqual(
      runOf('ask ann read, round ann s1').lines,
    );
  });

  it('lets time pass only for a node that has not asked them', () => {
    const line = 'ask ann read, exchange ann s2 s3';
    expect(runOf(line).costs.answerMs).toEqual([0]);
    expect(runOf(line, thrifty).costs.answerMs).toEqual([2_000]);
  });

  it('delivers what the peers pass on, and no older message between them', () => {
    const replica = (host) => ({
      receive: (from) => from === 'ann' && host.self === 's1' && host.send('s2', 'on'),
    });
    const count = (line) =>
      textsOf(runOf(line, { replica }).lines).filter((text) => text === 's2 receives on from s1')
        .length;
    expect(count('ask ann read, round ann s1 s2')).toBe(1);
    expect(count('ask ann read, round ann s1, round ann s1 s2')).toBe(0);
  });
});

it('a repeat takes its steps so many times, or until one has no effect', () => {
  expect(answersIn(runOf('repeat 3 (ask ann read; release)'))).toEqual([0, 0, 0]);
  expect(textsOf(runOf('repeat 3 (ask ann read; wait 0.1)').lines).at(-1)).toContain(
    'at "ask ann read", ann has not answered its earlier requests',
  );
});

it('"copy" with "all" delivers each old message of a link again, the oldest first', () => {
  const { lines } = runOf('ask ann write 5, release, copy ann s1 all');
  const copies = textsOf(lines).flatMap(
    (text) => /^s1 receives (\w+).* again/.exec(text)?.[1] ?? [],
  );
  expect(copies).toEqual(['query', 'update']);
});

it.each([
  ['wait 60', 120],
  ['wait 3600', 360],
])('in "%s", a timer of 500 ms runs out %i times, and all the time passes', (line, count) => {
  const times = [];
  const client = (host) => {
    if (host.self === 'ann') host.setTimer('tick', 500);
    const elapsed = () => times.push(host.now()) && host.setTimer('tick', 500);
    return { receive() {}, elapsed };
  };
  runOf(line, { client });
  expect(new Set(times).size).toBe(count);
  expect(times.at(-1)).toBe(Number(line.split(' ')[1]) * 1_000);
});

it('says why a step has no effect', () => {
  expect(
    textsOf(runOf('ask ann read, ask ann read, copy s1 ann, calm s1 s2').lines).slice(1),
  ).toEqual([
    '"ask ann read" is skipped: ann has not answered its earlier requests',
    '"copy s1 ann" is skipped: no such message has arrived',
    '"calm s1 s2" is skipped: too many nodes would stay down',
  ]);
});

it('keeps a run small, however short the timers are', () => {
  const client = (host) => solution.client({ ...host, setTimer: (name) => host.setTimer(name, 0) });
  const run = runOf('ask ann read, wait 60, drop ann, calm', { client });
  expect(answersIn(run)).toEqual([0, 0]);
  expect(JSON.stringify(run).length).toBeLessThan(400_000);
});

it('a run that is played by hand has every message, and counts steps as its schedule does', () => {
  const { recording } = runOf('ask ann read, wait 2, trip s1 1, round ann s1', {}, true);
  expect(recording.events.filter(({ on, node }) => on === 'say' && node === 'ann')).toHaveLength(
    15,
  );
  const { moments } = momentsOf(recording);
  expect([...new Set(moments.map(({ steps }) => steps))]).toEqual([1, 2, 4]);
});
