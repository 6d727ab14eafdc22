/** `npm run swarm world`: what each word shows, the charts, the refusals, and Ctrl-C. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { groupsInRegions } from '#reference/commands/swarm/world/groups.ts';
import type { WorldPlan } from '#reference/commands/swarm/world/plan.ts';
import { play, type Figures } from '#reference/commands/swarm/world/play.ts';
import { textChart } from '#reference/commands/swarm/world/text-chart.ts';
import { explain } from '#reference/commands/swarm/world/verdict.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, refusal, run, temporary, type Ran } from '#test/support/command.ts';

afterAll(cleanUp);

interface Result extends Figures {
  readonly verdict: string;
  readonly reason: readonly string[];
  readonly plan: WorldPlan;
  readonly again: string;
  readonly traceHash: string;
  readonly baseline?: Figures;
}

const typed = (words: string): Promise<Ran> =>
  inProcessOf({ node: swarm, reportFailure })(...words.split(' '));

const resultOf = async (words: string): Promise<Result> =>
  JSON.parse((await typed(`${words} json`)).out) as Result;

describe.each([1, 2, 3])('with seed %i', (seed) => {
  const of = (words: string): Promise<Result> => resultOf(`400 world ${words} seed ${seed}`);

  it('nearest peers keep the state in its region, and the advice helps', async () => {
    const nearest = await of('regions peers nearest');
    expect(nearest).toMatchObject({ verdict: 'partial', informed: 50, crossRegionShare: 0 });
    expect(nearest.reason.at(-1)).toContain('type "peers mixed"');
    const mixed = await of('regions peers mixed');
    expect(mixed.verdict).toBe('converged');
    expect(mixed.crossRegionShare).toBeCloseTo(7 / 16, 1);
  });

  it('a longer delay takes longer', async () => {
    const [fast, slow] = [await of('regions delay 10'), await of('regions delay 300')];
    expect(slow.waitMs).toBeGreaterThan(fast.waitMs + 200);
  });

  it.each(['liars', 'unreliable'])('learning saves contacts and time with %s', async (fault) => {
    const words = `plane peers nearest fanout 3 ${fault} 0.3`;
    const [on, off] = [await of(words), await of(`${words} learning off`)];
    expect(on.unansweredShare).toBeLessThan(0.8 * off.unansweredShare);
    expect(on.waitMs).toBeLessThan(off.waitMs);
  });

  it('with churn, all present agents receive the state', async () => {
    expect(await of('regions churn 0.3')).toMatchObject({ verdict: 'converged', informed: 360 });
  });

  it('groups with one ambassador save contacts between regions', async () => {
    const { crossRegionShare, baseline } = await of('regions groups 10 ambassadors 1');
    expect(crossRegionShare).toBeCloseTo(8 / 448, 6);
    expect(baseline!.crossRegionShare).toBeCloseTo(7 / 8, 1);
  });

  it('a silent ambassador cuts its group off', async () => {
    const { verdict, reason } = await of('regions groups 10 ambassadors 1 liars 0.2');
    expect([verdict, reason.at(-1)]).toEqual([
      'partial',
      expect.stringContaining('"ambassadors 3"'),
    ]);
  });
});

it('groups with one ambassador cost time, on average', async () => {
  let extraMs = 0;
  for (const seed of [1, 2, 3, 4, 5]) {
    const { lastMs, baseline } = await resultOf(
      `world regions groups 25 ambassadors 1 seed ${seed}`,
    );
    extraMs += lastMs - baseline!.lastMs;
  }
  expect(extraMs).toBeGreaterThan(0);
});

it('does not blame the ambassadors if every agent is one', async () => {
  const { reason } = await resultOf(
    '2000 world regions regions 2 groups 1000 ambassadors 1000 liars 1998 seed 2',
  );
  expect(reason.at(-1)).toContain('got no answer');
});

it('no group except the highest has members of two regions', () => {
  const groups = groupsInRegions({ agents: 100, regions: 3, size: 15, ambassadors: 2, seed: 1 });
  const regionsOf = (group: readonly number[]): number =>
    new Set(group.map((agent) => Math.floor((3 * agent) / 100))).size;
  expect(groups.map(({ length }) => length)).toEqual([15, 15, 4, 6, 15, 15, 3, 6, 15, 15, 3, 6, 6]);
  expect(groups.map(regionsOf)).toEqual([...Array.from({ length: 12 }, () => 1), 3]);
});

it.each([
  '60 world plane peers nearest delay 20 fanout 2 liars 3 unreliable 0.0000001 learning off',
  '60 world regions regions 3 groups 5 ambassadors 2 churn 0.25',
])('the replay line repeats %s', async (words) => {
  const first = await resultOf(`${words} seed 7`);
  expect(await resultOf(first.again.replace('npm run swarm ', ''))).toEqual(first);
  expect((await resultOf(`${words} seed 8`)).traceHash).not.toBe(first.traceHash);
});

it('ends with 6 and the status stalled if the state stays in one region', async () => {
  const { code, out } = await run(
    'swarm 40 world regions peers nearest seed 1 envelope'.split(' '),
  );
  expect(code).toBe(6);
  expect(JSON.parse(out)).toMatchObject({ ok: false, status: 'stalled', result: { informed: 5 } });
});

it.each([
  ['50001 world plane', /at most 50000 agents/],
  ['50000 world plane fanout 4', /fanout: expected at most 3/],
  ['3 world regions', /2 regions need at least 4 agents/],
  ['world regions groups 126', /expected at most 125/],
  ['world regions groups 10 peers nearest', /leave out "peers"/],
  ['world regions peers uniform learning on', /type "peers mixed"/],
])('refuses %s', async (words, reason) => {
  expect(await typed(words)).toEqual(refusal(64, 'usage', reason));
});

describe('the charts', () => {
  it.each([
    'regions regions 32',
    'regions peers nearest',
    'plane peers nearest',
    'plane liars 0.8',
  ])('of %s fit into 40 and 80 columns', async (words) => {
    const { plan } = await resultOf(`300 world ${words} seed 1`);
    const played = await play(plan, { progressed() {}, isEnding: () => false });
    for (const columns of [40, 80]) {
      expect(textChart(played, columns).filter(({ length }) => length > columns)).toEqual([]);
    }
  });

  it('show the region in which the state stays', async () => {
    const { out } = await typed('40 world regions regions 2 peers nearest seed 1');
    expect(out).toMatch(/^ +1 ░[░▒▓]*█+ 100 %\n +2 ·+ +0 %$/m);
  });

  it('mark in SVG each agent of the plane that lacks the state', async () => {
    const file = join(temporary(), 'plane.svg');
    const { present, informed } = await resultOf(
      `300 world plane peers nearest seed 1 svg ${file}`,
    );
    expect(informed).toBeLessThan(present);
    // One more mark is in the legend.
    expect(readFileSync(file, 'utf8').match(/class="never"/g)).toHaveLength(present - informed + 1);
  });
});

it.each([
  [1, /^interrupted before the state was written$/],
  [43, /^interrupted after 100 ms: \d+ of 90 correct agents/],
])('stops when it is asked to, after %i rounds', async (rounds, reason) => {
  const { plan } = await resultOf('100 world regions liars 10 seed 1');
  let seen = 0;
  const played = await play(plan, {
    progressed: () => void seen++,
    isEnding: () => seen >= rounds,
  });
  expect([seen, played.baseline]).toEqual([rounds, undefined]);
  expect(explain(plan, played)).toEqual([expect.stringMatching(reason)]);
});
