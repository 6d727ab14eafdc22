/** The council in the simulator: runs that were planned by hand, a few mixtures, and the words of the command. */
import { describe, expect, it } from 'vitest';
import { sim } from '#reference/commands/sim/sim.ts';
import { runTrial, succeeded, type Trial } from '#reference/commands/sim/trial.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { canaries } from '#reference/sim/canary/canary.ts';
import type { CouncilPlan, FaultAction } from '#reference/sim/nemesis/plan.ts';
import { simulate, type SimulationReport } from '#reference/sim/simulation.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { inProcessOf } from '#test/support/command.ts';
import { itSampled } from '#test/support/variants.ts';

const typed = (words: string) => inProcessOf({ node: sim, reportFailure })(...words.split(' '));

/** A deed without `atMs` begins at once. */
const play = (
  stewards: Partial<CouncilPlan>,
  deeds: readonly (FaultAction & { readonly atMs?: number })[],
  canary?: string,
): Promise<SimulationReport> => {
  const council = { honest: 4, liars: 0, absent: [], sessionMs: undefined, ...stewards };
  const actions = deeds.map(({ atMs = 0, ...deed }) => ({ atMs, nemesis: 'council', deed }));
  const layers = canary ? canaries[canary]!.plant!(referenceLayers) : referenceLayers;
  const plan = {
    seed: 'by hand',
    nodes: council.honest + 1,
    liars: council.liars,
    council,
    actions,
    spanMs: 5_000,
  };
  return simulate({ plan, layersOf: () => layers });
};

const grant = (proposer: number, approvers: readonly number[]): FaultAction => ({
  do: 'propose',
  matter: { kind: 'grant', serial: proposer + 1 },
  by: [proposer],
  approvers,
  afterMs: 0,
});
const betray = (tactic: string): FaultAction => ({
  do: 'betray',
  liar: 0,
  tactic,
  forMs: undefined,
});
const part = (one: readonly number[], other: readonly number[]): FaultAction => ({
  do: 'part',
  forMs: 4_000,
  cuts: [
    { from: one, to: other },
    { from: other, to: one },
  ],
});
const lawsIn = ({ violations }: SimulationReport): readonly string[] =>
  violations.map(({ law }) => law);

describe('a proposal on each side of a partition', () => {
  it('is certified after the other, but twice with one number if half is a quorum', async () => {
    const deeds = [part([0, 1], [2, 3, 4]), grant(0, [1, 2, 3]), grant(2, [0, 1, 3])];
    expect(await play({}, deeds)).toMatchObject({ verdict: 'held', council: { certificates: 3 } });
    expect(lawsIn(await play({}, deeds, 'half-quorum'))).toEqual(['safe']);
  });

  // The canary `no-ordering` runs until the deadline, so only `sim many` in canary/canaries.long.test.ts plays it.
  it('does not end a council of two', async () => {
    const deeds = [part([0], [1, 2]), grant(0, [1]), grant(1, [0])];
    expect(await play({ honest: 2 }, deeds)).toMatchObject({
      verdict: 'held',
      council: { certificates: 3 },
    });
  });
});

describe('the council decides', () => {
  it('in a later round, with a liar who splits the prevotes and with ambushes', async () => {
    const { verdict, council } = await play({ honest: 3, liars: 1 }, [
      betray('split'),
      betray('tamper'),
      { do: 'ambush', step: 'prevote', forMs: 2_000 },
      { do: 'ambush', step: 'precommit', forMs: 2_000 },
      grant(0, [1, 2]),
      grant(1, [0, 2]),
    ]);
    expect(verdict).toBe('held');
    expect(council!.contested).toBeGreaterThan(0);
  });

  it('after a steward who has signed without any peer adds a second one', async () => {
    const matter = { kind: 'stewards', places: [0, 1] } as const;
    const deeds: readonly FaultAction[] = [
      part([0], [1]),
      { do: 'crash', node: 0, point: 'now', survivors: 0, downMs: 100 },
      { do: 'propose', matter, by: [0], approvers: [], afterMs: 0 },
    ];
    const report = await play({ honest: 1 }, deeds);
    expect(report).toMatchObject({ verdict: 'held', council: { certificates: 2 } });
  });

  it('with stewards who are never online together', async () => {
    const report = await play({ honest: 3, sessionMs: 3_000 }, [grant(0, [1, 2])]);
    expect(report).toMatchObject({ verdict: 'held', council: { certificates: 2 } });
  });
});

describe('a scenario', () => {
  const SEEDS_MAX = 20;
  const mixture = { knobs: undefined, nemeses: [], kept: undefined };

  const trialCatching = async (canary: string): Promise<Trial> => {
    for (let seed = 1; seed <= SEEDS_MAX; seed++) {
      const trial = { ...mixture, seed: String(seed), canary };
      if (succeeded(await runTrial(trial), trial)) return trial;
    }
    throw new Error(`${SEEDS_MAX} seeds did not catch ${canary}`);
  };

  itSampled([
    ['old-ballots', { reopened: 1 }],
    ['one-witness', { restored: 1 }],
    ['old-key', { replaced: 1 }],
  ])('catches the canary %s, and the same run holds without it', async (name, council) => {
    const { stewards, scenario } = canaries[name]!;
    const trial = { ...(await trialCatching(name)), stewards, scenario, canary: undefined };
    expect(await runTrial(trial)).toMatchObject({ verdict: 'held', council });
  });

  it('holds if the lost votes of a restored steward have the date of a clock that is ahead', async () => {
    const { out } = await typed('seed 10 stewards 4 scenario restore keep 3-4,6 json');
    expect(JSON.parse(out)).toMatchObject({ verdict: 'held', council: { restored: 1 } });
  });

  it.each([
    [1, 'a member, whose last payments must still arrive'],
    [2, 'the only steward'],
  ])('holds with seed %i, which replaces the key of %s, while her node runs', async (seed) => {
    const { out } = await typed(`seed ${seed} stewards 1 scenario replace json`);
    expect(JSON.parse(out)).toMatchObject({ verdict: 'held', council: { replaced: 1 } });
  });

  it('is part of the replay command', async () => {
    const { out } = await typed('stewards 4 scenario withdraw seed 1 json');
    const { verdict, replay, council } = JSON.parse(out);
    expect([verdict, replay]).toEqual([
      'held',
      'npm run sim mixture seed 1 stewards 4 scenario withdraw',
    ]);
    expect(council.withdrawn).toBeGreaterThan(0);
  });

  it.each(['stewards 1 scenario withdraw', 'stewards 3 scenario restart'])(
    'is refused in "%s"',
    async (words) => expect((await typed(words)).code).toBe(64),
  );
});

describe('a withdrawn proposal', () => {
  it('is not certified by later approvals, unless nodes ignore the withdrawal', async () => {
    const matter = { kind: 'grant', serial: 1 } as const;
    const deeds: readonly FaultAction[] = [
      { do: 'propose', matter, by: [0], approvers: [1, 2, 3], afterMs: 3_000 },
      { do: 'withdraw', node: 0, matter },
    ];
    expect(await play({}, deeds)).toMatchObject({
      verdict: 'held',
      council: { withdrawn: 1, certificates: 1 },
    });
    expect(lawsIn(await play({}, deeds, 'no-withdrawal'))).toEqual(['safe']);
  });
});

describe('a steward who has approved the replacement of a key', () => {
  const matter = { kind: 'replace', old: 4 } as const;
  const list = { kind: 'stewards', places: [0, 1, 2, 3, 4] } as const;
  const deeds = [
    { do: 'propose', matter, by: [0], approvers: [1], afterMs: 0 },
    { atMs: 3_000, do: 'propose', matter: list, by: [1], approvers: [2, 3], afterMs: 0 },
  ] as const;

  it('does not elect that key, and the audit finds one who does', async () => {
    expect(await play({}, deeds)).toMatchObject({ verdict: 'held', council: { certificates: 1 } });
    expect(lawsIn(await play({}, deeds, 'old-key'))).toEqual(['safe']);
  });

  it('elects it after the replacement is withdrawn', async () => {
    const withdrawal = { atMs: 2_000, do: 'withdraw', node: 0, matter } as const;
    expect(await play({}, [...deeds, withdrawal])).toMatchObject({
      verdict: 'held',
      council: { withdrawn: 1, certificates: 2 },
    });
  });
});

describe('the word "stewards"', () => {
  it.each([1, 3, 4])(
    'draws a council of %i that holds every law, and replays it',
    async (stewards) => {
      const { code, out } = await typed(`stewards ${stewards} seed 1 json`);
      expect(code).toBe(0);
      expect(JSON.parse(out)).toMatchObject({
        replay: `npm run sim mixture seed 1 stewards ${stewards}`,
        council: { isLivenessOwed: true },
      });
    },
  );

  it('refuses "stewards 8"', async () => expect((await typed('stewards 8')).code).toBe(64));
});
