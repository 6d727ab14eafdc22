/** Wrong levels: 13.3 and 13.4. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inOverlay, MORE, NEXT_LEVEL } from './edits.ts';

export const levels: readonly Mutant[] = [
  {
    name: 'ambassadors-leave-home',
    misconception: 'An agent that speaks one level up does not listen below.',
    edits: inOverlay(
      '  }\n  return all;\n};\n\n/** A group is a site.',
      `  }
  const away = new Set(all[1]?.flat());
  return [all[0]!.map((group) => group.filter((agent) => !away.has(agent))), ...all.slice(1)];
};

/** A group is a site.`,
    ),
    killedBy: '13.3',
    diagnosis: 'missing-in-the-lowest-level',
  },
  {
    name: 'as-many-levels-as-it-takes',
    misconception: 'Another level costs nothing.',
    edits: inOverlay(NEXT_LEVEL, 'groups(members, size)'),
    killedBy: '13.3',
    diagnosis: 'too-many-levels',
  },
  {
    name: 'everybody-goes-up',
    misconception: 'A higher level has everybody, in larger groups.',
    edits: inOverlay('flatMap((group) => ambassadors(group, count, rank))', 'flat()'),
    killedBy: '13.3',
    diagnosis: 'not-the-ambassadors',
  },
  {
    name: 'always-from-the-lowest-level',
    misconception: 'An ambassador speaks in all levels above.',
    edits: inOverlay('all.at(-1)!.flatMap', 'all[0]!.flatMap'),
    killedBy: '13.3',
    diagnosis: 'not-the-ambassadors',
  },
  {
    name: 'several-groups-at-the-top',
    misconception: 'The groups of the highest level are connected by themselves.',
    edits: [
      ...inOverlay(MORE, `${MORE} && all.length < 3`),
      ...inOverlay(NEXT_LEVEL, 'groups(members, size)'),
    ],
    killedBy: '13.4',
    diagnosis: 'never-hears-it',
  },
  {
    name: 'ambassadors-among-themselves',
    misconception: 'The ambassadors of a group are a group one level up.',
    edits: [
      ...inOverlay(MORE, `${MORE} && all.length < 2`),
      ...inOverlay(NEXT_LEVEL, 'groups(members, count)'),
    ],
    killedBy: '13.4',
    diagnosis: 'never-hears-it',
  },
];
