/** 13.3: which agents take part in each level. */
import { LEVELS_MAX } from '#contracts/hierarchy.ts';
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Design, Group } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { rankBy, type Levels } from '../swarm.ts';

export interface Asked extends Design {
  readonly agents: number;
  readonly seed: number;
}

export const askedText = ({ agents, size, ambassadors }: Asked): string =>
  `${counted(agents, 'agent')} in groups of ${size}, with ${counted(ambassadors, 'ambassador')} each`;

export const drawAsked = (random: Random, agentsMax: number): Asked => ({
  agents: 1 + random.integer(agentsMax),
  size: 2 + random.integer(30),
  ambassadors: 1 + random.integer(5),
  seed: random.integer(1_000_000),
});

/** `200 groups, 10 groups, 1 group`, the lowest level first. */
export const levelsText = (levels: Levels): string =>
  levels.map((groups) => counted(groups.length, 'group')).join(', ');

type Mistake = Omit<Finding, 'input' | 'trace'>;

const LOWEST: Pick<Mistake, 'expected' | 'because'> = {
  expected: 'each agent once in the lowest level',
  because: 'an ambassador stays in its own group: there it tells the news that it hears above',
};

const mistakeBelow = (agents: number, lowest: readonly Group[]): Mistake | undefined => {
  const members = lowest.flat();
  const places = new Set(members);
  const saw = `the groups of the lowest level have ${counted(members.length, 'member')} together`;
  const missing = Array.from({ length: agents }, (_, agent) => agent).find((a) => !places.has(a));
  if (missing !== undefined) {
    const headline = `Agent ${missing} is not in the lowest level`;
    return { diagnosis: 'missing-in-the-lowest-level', headline, saw, ...LOWEST };
  }
  if (members.length === agents) return undefined;
  const headline = 'The lowest level has agents that it should not have';
  return { diagnosis: 'too-many-in-the-lowest-level', headline, saw, ...LOWEST };
};

/** What is wrong with a level, seen from the one below it. */
const mistakeAbove = (
  { ambassadors }: Asked,
  below: readonly Group[],
  groups: readonly Group[],
  level: number,
): Mistake | undefined => {
  const members = groups.flat();
  const places = new Set(members);
  if (places.size < members.length) {
    return {
      diagnosis: 'twice-in-a-level',
      headline: `Level ${level} has an agent twice`,
      saw: `${counted(members.length, 'member')} in its groups, and only ${counted(places.size, 'agent')}`,
      expected: 'each agent at most once in a level',
      because: 'an agent in two groups of one level makes twice as many contacts there',
    };
  }
  for (const group of below) {
    const sent = group.filter((agent) => places.has(agent));
    const right = Math.min(ambassadors, group.length);
    if (sent.length === right) continue;
    const of = group.length > 6 ? `${group.slice(0, 5).join(', ')}, ...` : group.join(', ');
    return {
      diagnosis: sent.length === 0 ? 'group-without-ambassadors' : 'not-the-ambassadors',
      headline: `The group ${of} has ${counted(sent.length, 'member')} one level up`,
      saw: `${sent.length} of ${counted(group.length, 'member')} in level ${level}`,
      expected: `${right}, its ambassadors`,
      because: 'a level has the ambassadors of all groups below it, and nobody else',
    };
  }
  const known = new Set(below.flat());
  const stranger = members.find((agent) => !known.has(agent));
  if (stranger === undefined) return undefined;
  return {
    diagnosis: 'not-from-below',
    headline: `Agent ${stranger} is in level ${level}, and not in the level below`,
    saw: `agent ${stranger} in level ${level}`,
    expected: 'only ambassadors of groups in the level below',
    because: 'an agent can only bring news to a group in which it is',
  };
};

const mistakeIn = (asked: Asked, levels: Levels): Mistake | undefined => {
  if (levels.length > LEVELS_MAX) {
    return {
      diagnosis: 'too-many-levels',
      headline: `There are ${levels.length} levels, and at most ${LEVELS_MAX} are allowed`,
      saw: levelsText(levels),
      expected: `at most ${LEVELS_MAX} levels`,
      because: 'an agent that is in every level makes one contact in each of them in every round',
    };
  }
  const [lowest = [], ...upper] = levels;
  const wrong = mistakeBelow(asked.agents, lowest);
  if (wrong) return wrong;
  for (const [index, groups] of upper.entries()) {
    const mistake = mistakeAbove(asked, levels[index]!, groups, index + 1);
    if (mistake) return mistake;
  }
  return undefined;
};

export const levelCheck: Check = check({
  id: '13.3',
  law: 'Each level has the super-peers of all groups below it, and nobody else',
  points: 16,
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }): readonly Asked[] => [
    { agents: 4, size: 5, ambassadors: 1, seed: 1 },
    { agents: 8, size: 4, ambassadors: 2, seed: 1 },
    { agents: 81, size: 3, ambassadors: 1, seed: 1 },
    { agents: 1_000, size: 10, ambassadors: 2, seed: 1 },
    { agents: 1, size: 3, ambassadors: 1, seed: 1 },
    { agents: 100, size: 2, ambassadors: 2, seed: 1 },
    ...Array.from({ length: 20 }, () => drawAsked(random, 1_000)),
  ],
  observe: (parts, asked): Levels =>
    functionsOf(parts).levels(asked.agents, asked, rankBy(asked.seed)),
  judge(asked, levels): Finding | undefined {
    const mistake = mistakeIn(asked, levels);
    if (!mistake) return undefined;
    const trace = levels.slice(0, 8).map((groups, level) => ({
      text: `level ${level}: ${counted(groups.length, 'group')}, ${counted(groups.flat().length, 'member')}`,
    }));
    return { ...mistake, input: askedText(asked), trace };
  },
  inputText: askedText,
  proves: (count) => `${count} swarms of up to 1 000 agents, in one to three levels`,
});
