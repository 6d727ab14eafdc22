/** `npm run swarm` with `algorithm`, `compare` and `advise`, as a stranger types them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { tableLines } from '#reference/commands/swarm/consensus/drawing.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { fitted } from '#reference/terminal/fitted.ts';
import { cleanUp, inProcessOf, refusal, run, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const say = (words: string) =>
  inProcessOf({ node: swarm, reportFailure })(...words.replace('npm run swarm ', '').split(' '));
const jsonOf = async (words: string) => JSON.parse((await say(`${words} json`)).out);

describe('algorithm', () => {
  it.each([
    ['algorithm raft', 0, 'all 7 correct agents decided "plan 0" after 3 rounds'],
    ['2 algorithm pbft leader silent', 6, 'PBFT needs 2 of 2 agents, and only 1 can answer'],
    ['algorithm raft leader lying', 1, 'Raft among 7 agents survives no liar'],
    ['algorithm raft lie forge liars 1', 1, 'VALIDITY IS BROKEN: agent 1 decided "forged plan"'],
    ['algorithm hotstuff lie equivocate liars 3', 1, 'survives 2 liars, and this run has 3'],
    [
      '4 algorithm raft lie tamper liars 1',
      0,
      'that was luck: Raft among 4 agents survives no liar',
    ],
    ['algorithm gossip leader silent', 6, 'gossip does not replace a faulty writer'],
    ['4 algorithm pbft isolate canary forget-prepared', 0, 'the canary was caught'],
    ['4 algorithm pbft canary forget-prepared', 1, 'the canary was not caught in this run'],
    ['4 algorithm raft many 20', 0, 'agreement, validity and progress held in 20 runs'],
    [
      '4 algorithm pbft many 2',
      0,
      'with liars that tamper, agreement, validity and progress held in 2 runs',
    ],
    ['4 algorithm gossip many 20', 0, 'the writer was faulty'],
    ['4 algorithm hotstuff many 2 canary no-lock', 1, 'the canary was not caught in 2 runs'],
  ])('%s', async (words, exit, sentence) => {
    const { code, out } = await say(`${words} seed 1`);
    expect(out).toContain(sentence);
    expect(code).toBe(exit);
  });

  it.each([
    'algorithm raft leader slow liars 1 loss 0.25 delay 2 partitions 2 crashes 3 isolate calm 50 timeout 9',
    'algorithm gossip lie flood liars 2 fanout 2 loss 0.00000012345678',
    '5 algorithm hotstuff mixture canary amnesia',
    '4 algorithm pbft lie tamper mixture',
  ])('replays %s by the command that it prints', async (words) => {
    const first = await jsonOf(`${words} seed 5`);
    expect(await jsonOf(first.again)).toEqual(first);
  });

  it('names the run in which a search caught a canary', async () => {
    const found = await jsonOf('4 algorithm raft many 1000 canary stale-leader seed 1');
    expect(found.runs).toBeLessThan(1_000);
    expect(await jsonOf(found.again)).toMatchObject({ broken: 'agreement', reason: found.reason });
  });

  it('searches on with liars that tamper, and names the run in which they caught a canary', async () => {
    const found = await jsonOf('4 algorithm hotstuff many 2 canary ambiguous-digest seed 33');
    expect(found).toMatchObject({ ok: true, runs: 2, tampering: { runs: 2 } });
    expect(await jsonOf(found.again)).toMatchObject({ broken: 'validity', reason: found.reason });
  });

  it('answers in an envelope', async () => {
    const { code, out } = await run(['swarm', 'algorithm', 'raft', 'leader', 'lying', 'envelope']);
    expect(JSON.parse(out)).toMatchObject({
      status: 'law_broken',
      result: { broken: 'agreement' },
    });
    expect(code).toBe(1);
  });
});

it.each(['compare help', '7 algorithm help'])('%s prints the help', async (words) => {
  expect(await say(words)).toEqual(await say('help'));
});

describe('compare', () => {
  it('has in each cell the run of its command', async () => {
    const { ok, algorithms } = await jsonOf('4 compare loss 0.1 fanout 2 timeout 25 seed 3');
    expect(ok).toBe(true);
    for (const { algorithm, ...trials } of algorithms) {
      for (const { liars: _, ...trial } of Object.values<{ liars: number; again: string }>(
        trials,
      )) {
        expect(trial.again).toContain(`algorithm ${algorithm}`);
        expect(await jsonOf(trial.again)).toMatchObject(trial);
      }
    }
  });

  it.each([2, 3, 4, 7, 31, 100])('keeps every promise among %i agents', async (agents) => {
    // The test of the page on consensus plays 100 agents without faults.
    if (agents < 100) expect((await say(`${agents} compare seed 1`)).code).toBe(0);
    expect(
      (await say(`${agents} compare loss 0.2 delay 2 partitions 2 crashes 2 seed 1`)).code,
    ).toBe(0);
  });

  it('counts to the first and to the last decision, and the work of the busiest agent', async () => {
    const [raft, pbft, hotstuff] = (await jsonOf('7 compare seed 1')).algorithms;
    expect(raft.plain).toMatchObject({ firstDecisionRound: 2, rounds: 3 });
    expect(pbft.plain).toMatchObject({ firstDecisionRound: 3, rounds: 3 });
    // Every message of HotStuff comes from the leader or goes to it.
    expect(hotstuff.plain).toMatchObject({
      firstDecisionRound: 7,
      peakBytes: hotstuff.plain.bytes,
    });
    expect(pbft.plain.peakBytes).toBeLessThan(pbft.plain.bytes / 2);
  });

  it.each([20, 100])(
    'changes the leader after a decision, with a time-out of %i',
    async (rounds) => {
      const { algorithms } = await jsonOf(`7 compare timeout ${rounds} seed 1`);
      for (const { leaderChange } of algorithms.slice(0, 3)) {
        expect(leaderChange.views).toBeGreaterThan(1);
        expect(leaderChange.firstDecisionRound).toBeLessThan(rounds);
      }
    },
  );

  it('draws its table into a file', async () => {
    const file = join(temporary(), 'table.svg');
    await say(`4 compare seed 1 svg ${file}`);
    expect(readFileSync(file, 'utf8')).toMatch(
      /^<svg [^]*reliable broadcast[^]*>HotStuff<[^]*>24<[^]*>agreement</,
    );
  });

  it.each([40, 78])('fits a terminal of %i columns', (columns) => {
    const cells = Array.from({ length: 4 }, () => ({ text: 'agreement', share: 1 }));
    const rows = [{ label: 'one more breaks', cells }];
    const lines = tableLines(['a', 'b', 'c', 'd'], [{ heading: 'liars', rows }], columns);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
  });
});

describe('advise', () => {
  const SITUATIONS = [
    ['5 advise delay 100 faults crash', 'raft', null],
    ['1000 advise delay 100 faults crash', 'raft', null],
    ['20000 advise delay 100 faults crash', 'raft', 88],
    ['20000 advise delay 70 faults crash', 'gossip', null],
    ['advise size 4 delay 5', 'pbft', null],
    ['100 advise delay 1000 roundtrip 200', 'pbft', null],
    ['100 advise delay 14 roundtrip 0', 'pbft', 31],
    ['60 advise delay 9 roundtrip 0', 'gossip', null],
    ['1000 advise delay 37 roundtrip 0', 'gossip', 79],
    ['1001 advise delay 500 faults byzantine', 'hotstuff', null],
    ['1000000 advise delay 1000 faults byzantine', 'pbft', 88],
  ] as const;

  it.each(SITUATIONS)(
    '%s chooses %s with the committee %s, and its commands run as it says',
    async (words, algorithm, committee) => {
      const [advice, { out }] = [await jsonOf(words), await say(words)];
      expect(advice).toMatchObject({ algorithm, committee, command: advice.commands[0] });
      const steps = [...out.matchAll(/Expect (about )?(\d+) rounds(?: and ([\d ]+))?.*\n +(.*)/g)];
      expect(steps.map((step) => step[4])).toEqual(advice.commands);
      for (const [, about, rounds, messages, command] of steps) {
        const ran = await jsonOf(`${command} seed 1`);
        expect(ran.ok).toBe(true);
        if (about) expect(Math.abs(ran.rounds.length - Number(rounds))).toBeLessThanOrEqual(1);
        else
          expect([ran.rounds, ran.messages]).toEqual([
            Number(rounds),
            Number(messages!.replaceAll(' ', '')),
          ]);
      }
    },
  );

  it('calls gossip faster only if it is so with the same faults', async () => {
    expect((await say('1500 advise')).out).toContain('Gossip is faster');
    // Here only gossip in a committee is faster than the choice, and that survives fewer liars.
    const { reason, latencyMs, estimates } = await jsonOf('1000 advise');
    expect(estimates.at(-1).latencyMs).toBeLessThan(latencyMs);
    expect(reason.join()).not.toContain('Gossip is faster');
  });

  it('never ends a line inside a number', () => {
    expect(fitted(['a load of 5 996 000 messages'], 14)).toEqual([
      'a load of',
      '5 996 000',
      'messages',
    ]);
  });

  it('says so if nothing fits, or if its choice is too large to simulate', async () => {
    expect((await say('4 advise delay 5')).out).toContain('No algorithm fits');
    expect((await say('5000 advise faults crash')).out).toMatch(
      /largest run[^]*swarm 2000 algorithm raft/,
    );
  });
});

it.each([
  ['algorithm paxos', /expected raft or pbft or hotstuff or gossip/],
  ['1001 algorithm pbft', /at most 1000 agents.*1001 advise/],
  ['raft', /type "algorithm raft"/],
  ['1 algorithm raft', /from 2 to 2000,/],
  ['1 advise', /from 2 to 2000000,/],
  ['251 compare', /at most 250 agents/],
  ['2000001 advise', /at most 2000000 agents/],
  ['7 advise size 9', /given twice/],
  ['algorithm raft compare', /"algorithm" cannot be used with "compare"/],
  ['algorithm raft many 5 lie tamper', /survives no liar/],
  ['algorithm raft canary no-lock', /expected stale-leader or/],
  ['algorithm pbft lie forge', /there are no liars/],
  ['algorithm pbft lie forge liars 1 leader slow', /the leader is one of those liars/],
  ['4 algorithm pbft leader silent liars 3', /at most 2/],
  ['4 compare liars 3', /at most 2/],
])('refuses %s', async (words, reason) => {
  expect(await say(words)).toEqual(refusal(64, 'usage', reason));
});

it.each([
  ['10', 'loss 0.2'],
  ['10', 'ambassadors 3'],
  ['10 engine messages', 'verify'],
  ['50 world plane', 'groups 10'],
  ['100 world regions', 'rule committee'],
  ['algorithm raft', 'rule committee'],
  ['algorithm raft', 'fanout 2'],
  ['algorithm raft', 'calm 50'],
  ['algorithm raft mixture', 'loss 0.1'],
  ['algorithm pbft mixture', 'lie forge'],
])('plays %s, and warns that %s has no effect', async (words, idle) => {
  const again = (out: string) => /^again: .*/m.exec(out)![0];
  const [plain, warned] = [await say(`${words} seed 1`), await say(`${words} seed 1 ${idle}`)];
  expect(warned.err).toMatch(new RegExp(`^warning: "${idle.split(' ')[0]}" has no effect .*\\n$`));
  expect([warned.code, again(warned.out)]).toEqual([0, again(plain.out)]);
});

it.each(['10', '50 world plane', '4 compare'])(
  '%s does not say "ok" before it fails to write its chart',
  async (words) => {
    const ran = await say(`${words} json svg ${join(temporary(), 'missing', 'chart.svg')}`);
    expect(ran.code).not.toBe(0);
    expect(ran.out).not.toContain('"ok":true');
  },
);
