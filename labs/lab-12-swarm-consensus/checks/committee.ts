/**
 * Check 12.7 of lab 12 (swarm consensus) tests the committee size that the learner chooses. The committee must be
 * small, and unlikely to have too many Byzantine members.
 */
import { check, type Check, type Finding, type Goal } from '#checkpoint';
import { combinations } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { smallestCommittee } from '#reference/swarm/sizing/committee.ts';
import { certificateBytes } from '#reference/swarm/certificate.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import { unsafeChance } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { committee } from '../reference/quorum.ts';

const CHANCE_MAX = 1e-4;
const VOTERS_MAX = 500;
const SHARE_MAX = 0.2;
/** The goal allows this many members more than the smallest safe committee has. */
const SPARE_MAX = 3;

interface Swarm {
  readonly agents: number;
  readonly liars: number;
}

/** The swarm whose cost is shown after a pass. */
const PRICED: Swarm = { agents: 1_000, liars: 100 };

/** These swarms share the number of agents and differ in the number of Byzantine ones, or the other way round. */
const FIXED: readonly Swarm[] = [
  ...combinations({ agents: [1_000_000, 2_000, 501], liars: [1, 2, 25, 50, 75, 99] }),
  ...[10_000, 70_000, 130_000, 170_000, 200_000].map((liars) => ({ agents: 1_000_000, liars })),
  // In each pair, the two numbers have the same sum or the same concatenation, and the second swarm needs more members.
  ...[
    [700, 0],
    [600, 100],
    [7_005, 0],
    [700, 50],
  ].map(([agents, liars]) => ({ agents: agents!, liars: liars! })),
  // These swarms are near the share of Byzantine agents at which one member is enough.
  ...combinations({ agents: [10_001, 9_999], liars: [0, 1, 2] }),
  // The share grows in small steps, so that a table or a rounded share is too low at some step.
  ...[800, 500_000].flatMap((agents) =>
    Array.from({ length: 41 }, (_, step) => ({
      agents,
      liars: Math.floor(agents * SHARE_MAX * (step / 40) ** 1.5),
    })),
  ),
];

const drawSwarm = (random: Random): Swarm => {
  const agents = Math.round(500 * 200 ** random.next());
  return { agents, liars: Math.floor(agents * SHARE_MAX * random.next()) };
};

const spaced = (value: number): string => value.toLocaleString('en').replaceAll(',', ' ');
const textOf = ({ agents, liars }: Swarm): string =>
  `${spaced(agents)} agents, of which up to ${spaced(liars)} are Byzantine`;

/**
 * Formats a probability like `1 in 32 000`, with two significant digits. A value above the limit is never rounded to
 * the limit.
 */
const chanceText = (chance: number): string => {
  if (chance === 0) return '0';
  const draws = 1 / chance;
  const rounded = Number(draws.toPrecision(2));
  const isHidden = chance > CHANCE_MAX && 1 / rounded <= CHANCE_MAX;
  return draws < 1e9
    ? `1 in ${spaced(isHidden ? Math.floor(draws) : rounded)}`
    : `less than 1 in ${spaced(1e9)}`;
};

/** The size of a committee, of the certificate that everybody stores, and the risk. */
export const priceText = ({ agents, liars }: Swarm, voters: number): string =>
  [
    `${spaced(voters)} members`,
    `a certificate of ${spaced(certificateBytes(voters, quorumOf(voters).votesMin))} bytes`,
    `and a chance of ${chanceText(unsafeChance(agents, liars, voters))} to be unsafe`,
  ].join(', ');

export const committeeCheck: Check = check({
  id: '12.7',
  law: 'A committee has at most 500 members, and is unsafe in at most one draw of 10 000',
  points: 12,
  place: { file: 'quorum.ts', symbol: 'committee' },
  inputs: ({ random }): readonly Swarm[] => [
    PRICED,
    { agents: 500, liars: 0 },
    { agents: 500, liars: 100 },
    { agents: 100_000, liars: 20_000 },
    ...Array.from({ length: 20 }, () => drawSwarm(random)),
    ...FIXED,
  ],
  observe: (parts, { agents, liars }: Swarm) => functionsOf(parts).committee(agents, liars),
  judge(swarm, voters): Finding | undefined {
    const { agents, liars } = swarm;
    const found = { input: textOf(swarm), saw: `a committee of ${spaced(voters)}` };
    if (voters < 1) {
      return {
        ...found,
        diagnosis: 'no-such-committee',
        headline: `A committee of ${spaced(voters)} cannot be drawn from ${spaced(agents)} agents`,
        expected: `from 1 to ${VOTERS_MAX} members`,
        because: 'a committee is a sample of the agents',
      };
    }
    if (voters > VOTERS_MAX) {
      return {
        ...found,
        diagnosis: 'too-many-voters',
        headline: `The committee has ${spaced(voters)} members, and the limit is ${VOTERS_MAX}`,
        expected: `at most ${VOTERS_MAX} members`,
        because: 'every agent must store and check the signatures of a quorum of the committee',
      };
    }
    const chance = unsafeChance(agents, liars, voters);
    if (chance <= CHANCE_MAX) return undefined;
    const { faultsMax } = quorumOf(voters);
    const fewer = 3 * faultsMax + 1;
    const isFewerSafe = unsafeChance(agents, liars, fewer) <= CHANCE_MAX;
    return {
      ...found,
      diagnosis: 'too-often-unsafe',
      headline: `The committee is unsafe in ${chanceText(chance).replace(' in ', ' draw of ')}`,
      expected: 'at most 1 draw of 10 000',
      because: `a committee of ${voters} tolerates f = ${faultsMax}, and unsafeChance(${agents}, ${liars}, ${voters}) is ${chance.toPrecision(3)}${isFewerSafe ? `; the smaller committee of ${fewer} tolerates as many, and is safe enough` : ''}`,
    };
  },
  inputText: textOf,
  describe(swarm, voters) {
    if (voters < 1 || voters > VOTERS_MAX) return [];
    return [
      textOf(swarm),
      `a committee of ${voters} tolerates ${counted(quorumOf(voters).faultsMax, 'Byzantine member')}`,
      `the chance that it has more is ${chanceText(unsafeChance(swarm.agents, swarm.liars, voters))}`,
    ].map((text) => ({ text }));
  },
  proves(count, observations) {
    const { agents, liars } = PRICED;
    return [
      `${count} swarms of up to 1 000 000 agents; for ${textOf(PRICED)}:`,
      `your committee has ${priceText(PRICED, observations[0]!)};`,
      `the reference's has ${priceText(PRICED, committee(agents, liars))}`,
    ].join(' ');
  },
  goal(sizes, swarms): Goal {
    const goal = `each committee has at most ${SPARE_MAX} members more than the smallest safe one`;
    for (const [index, swarm] of swarms.entries()) {
      const smallest = smallestCommittee({ ...swarm, chanceMax: CHANCE_MAX });
      if (!smallest.ok || sizes[index]! <= smallest.value + SPARE_MAX) continue;
      const text = `${goal}; for ${textOf(swarm)}, yours has ${sizes[index]} and the smallest ${smallest.value}`;
      return { isMet: false, text };
    }
    return { isMet: true, text: goal };
  },
  figure(sizes) {
    const { agents, liars } = PRICED;
    const [value, reference] = [sizes[0]!, committee(agents, liars)];
    const riskOf = (voters: number): string => chanceText(unsafeChance(agents, liars, voters));
    return {
      value,
      reference,
      unit: `committee members for ${spaced(agents)} agents`,
      verb: 'has',
      better: 'less',
      price: `risk of an unsafe committee: ${riskOf(value)};\nthe reference has ${riskOf(reference)}`,
    };
  },
});
