/** Designs that cost too much: 13.5 and 13.6. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { GROUPS_LOOP, inOverlay } from './edits.ts';

const DESIGN = '{ size: 100, ambassadors: 5 }';

export const designs: readonly Mutant[] = [
  {
    name: 'one-ambassador',
    misconception: 'Nine of ten agents are not silent, so one ambassador is enough.',
    edits: inOverlay(DESIGN, '{ size: 100, ambassadors: 1 }'),
    killedBy: '13.5',
    diagnosis: 'cut-off-by-silence',
  },
  {
    name: 'one-and-a-deputy',
    misconception: 'A deputy makes a group safe.',
    edits: inOverlay(DESIGN, '{ size: 100, ambassadors: 2 }'),
    killedBy: '13.5',
    diagnosis: 'cut-off-by-silence',
  },
  {
    name: 'large-groups',
    misconception: 'Larger groups need fewer ambassadors, so less news leaves a site.',
    edits: inOverlay(DESIGN, '{ size: 1_000, ambassadors: 5 }'),
    killedBy: '13.6',
    diagnosis: 'groups-across-sites',
  },
  {
    name: 'nearly-a-site',
    misconception: 'A group that is smaller than a site lies inside one.',
    edits: inOverlay(DESIGN, '{ size: 80, ambassadors: 5 }'),
    killedBy: '13.6',
    diagnosis: 'groups-across-sites',
  },
  {
    name: 'half-of-them-speak',
    misconception: 'The more ambassadors, the better.',
    edits: inOverlay(DESIGN, '{ size: 100, ambassadors: 50 }'),
    killedBy: '13.6',
    diagnosis: 'too-many-ambassadors',
  },
  {
    name: 'any-hundred-will-do',
    misconception: 'It does not matter who is in a group with whom.',
    edits: inOverlay(
      GROUPS_LOOP,
      `const count = Math.ceil(members.length / size);
  for (let first = 0; first < count; first++) {
    all.push([]);
  }
  const lists = all as number[][];
  for (const [place, agent] of members.entries()) lists[place % count]!.push(agent);`,
    ),
    killedBy: '13.6',
    diagnosis: 'groups-of-strangers',
  },
];
