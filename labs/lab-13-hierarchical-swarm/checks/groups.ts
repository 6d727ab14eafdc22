/** 13.1: each member is in one group. */
import { check, type Check, type Finding } from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Group } from '../given.ts';
import { functionsOf } from '../parts.ts';

interface Asked {
  readonly members: Group;
  readonly size: number;
}

const askedText = ({ members, size }: Asked): string =>
  `members ${members.join(', ') || 'none'}; groups of at most ${size}`;

const drawAsked = (random: Random): Asked => {
  const all = Array.from({ length: 40 }, (_, agent) => agent);
  const members = random
    .shuffle(all)
    .slice(0, random.integer(16))
    .sort((left, right) => left - right);
  return { members, size: 1 + random.integer(6) };
};

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'expected' | 'because'>;

const mistakeIn = ({ members, size }: Asked, found: readonly Group[]): Mistake | undefined => {
  const all = found.flat();
  const stranger = all.find((agent) => !members.includes(agent));
  if (stranger !== undefined) {
    return {
      diagnosis: 'stranger-in-a-group',
      headline: `Agent ${stranger} is in a group, and it is no member`,
      expected: 'only the members',
      because: 'agents are numbers, and the members need not be 0, 1, 2',
    };
  }
  const missing = members.find((agent) => !all.includes(agent));
  if (missing !== undefined) {
    return {
      diagnosis: 'in-no-group',
      headline: `Agent ${missing} is in no group`,
      expected: `a group with agent ${missing}`,
      because: 'an agent without a group contacts nobody, and never hears any news',
    };
  }
  const twice = all.find((agent, place) => all.indexOf(agent) !== place);
  if (twice !== undefined) {
    return {
      diagnosis: 'in-two-groups',
      headline: `Agent ${twice} is in the groups twice`,
      expected: `one place for agent ${twice}`,
      because: 'it would make twice as many contacts as the others',
    };
  }
  const large = found.find((group) => group.length > size);
  if (large) {
    return {
      diagnosis: 'group-too-large',
      headline: `A group has ${large.length} members, and the size is ${size}`,
      expected: `groups of at most ${size}`,
      because: 'each agent knows all members of its group, and the size limits this list',
    };
  }
  const needed = Math.ceil(members.length / size);
  if (found.length === needed) return undefined;
  return {
    diagnosis: 'too-many-groups',
    headline: `There are ${counted(found.length, 'group')}, and ${needed} ${needed === 1 ? 'is' : 'are'} enough`,
    expected: counted(needed, 'group'),
    because: 'each group needs ambassadors, and these make more contacts than others',
  };
};

export const groupCheck: Check = check({
  id: '13.1',
  law: 'Each member is in exactly one group, and no group is too large',
  points: 10,
  place: { file: 'overlay.ts', symbol: 'groups' },
  inputs: ({ random }): readonly Asked[] => [
    { members: [0, 1, 2, 3], size: 2 },
    { members: [0, 1, 2, 3, 4], size: 2 },
    { members: [7, 12, 19], size: 2 },
    { members: [0, 1], size: 5 },
    { members: [], size: 3 },
    ...Array.from({ length: 30 }, () => drawAsked(random)),
  ],
  observe: (parts, { members, size }) => functionsOf(parts).groups(members, size),
  judge(asked, found): Finding | undefined {
    const mistake = mistakeIn(asked, found);
    if (!mistake) return undefined;
    return {
      ...mistake,
      input: askedText(asked),
      saw: found.map((group) => `(${group.join(' ')})`).join(' ') || 'no group',
    };
  },
  inputText: askedText,
  proves: (count) => `${count} lists of members, some of them with a rest, and an empty one`,
});
