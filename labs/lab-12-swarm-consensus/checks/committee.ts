/** 12.7: how many agents vote for all. The number is the decision of the learner. */
import { check, type Check, type Finding } from '#checkpoint';
import { certificateBytes } from '#reference/swarm/certificate.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Random } from '#reference/sim/random.ts';
import { unsafeChance } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { committee } from '../reference/quorum.ts';

const CHANCE_MAX = 1e-4;
const VOTERS_MAX = 500;
const SHARE_MAX = 0.2;

interface Swarm {
  readonly agents: number;
  readonly liars: number;
}

/** The swarm of which a pass gives the price. */
const PRICED: Swarm = { agents: 1_000, liars: 100 };

const drawSwarm = (random: Random): Swarm => {
  const agents = Math.round(500 * 200 ** random.next());
  return { agents, liars: Math.floor(agents * SHARE_MAX * random.next()) };
};

const spaced = (value: number): string => value.toLocaleString('en').replaceAll(',', ' ');
const textOf = ({ agents, liars }: Swarm): string =>
  `${spaced(agents)} agents, of which up to ${spaced(liars)} lie`;

/** `1 in 32 000`, to two digits. */
const chanceText = (chance: number): string => {
  if (chance === 0) return '0';
  const draws = 1 / chance;
  return draws < 1e9
    ? `1 in ${spaced(Number(draws.toPrecision(2)))}`
    : `less than 1 in ${spaced(1e9)}`;
};

/** Voters, the certificate that everybody stores, and the chance. */
export const priceText = ({ agents, liars }: Swarm, voters: number): string =>
  [
    `${spaced(voters)} voters`,
    `a certificate of ${spaced(certificateBytes(voters, quorumOf(voters).votesMin))} bytes`,
    `and a chance of ${chanceText(unsafeChance(agents, liars, voters))} that too many of them lie`,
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
  ],
  observe: (parts, { agents, liars }: Swarm) => functionsOf(parts).committee(agents, liars),
  judge(swarm, voters): Finding | undefined {
    const { agents, liars } = swarm;
    const found = { input: textOf(swarm), saw: `${spaced(voters)} voters` };
    if (voters < 1 || voters > agents) {
      return {
        ...found,
        diagnosis: 'no-such-committee',
        headline: `Nobody can draw ${spaced(voters)} voters from ${spaced(agents)} agents`,
        expected: `from 1 to ${spaced(agents)} voters`,
        because: 'the voters are some of the agents',
      };
    }
    if (voters > VOTERS_MAX) {
      return {
        ...found,
        diagnosis: 'too-many-voters',
        headline: `${spaced(voters)} agents vote, and the limit is ${VOTERS_MAX}`,
        expected: `at most ${VOTERS_MAX} voters`,
        because: 'every agent must store and check the signatures of a quorum of the voters',
      };
    }
    const chance = unsafeChance(agents, liars, voters);
    if (chance <= CHANCE_MAX) return undefined;
    return {
      ...found,
      diagnosis: 'too-often-unsafe',
      headline: `Too many of the voters lie in ${chanceText(chance).replace(' in ', ' draw of ')}`,
      expected: 'at most 1 draw of 10 000',
      because: `${quorumOf(voters).faultsMax} of ${spaced(voters)} voters may lie, and by chance a draw has more liars than the swarm on average`,
    };
  },
  inputText: textOf,
  proves(count, observations) {
    const { agents, liars } = PRICED;
    return [
      `${count} swarms of up to 100 000 agents; for ${textOf(PRICED)}:`,
      `yours has ${priceText(PRICED, observations[0]!)};`,
      `the reference has ${priceText(PRICED, committee(agents, liars))}`,
    ].join(' ');
  },
});
