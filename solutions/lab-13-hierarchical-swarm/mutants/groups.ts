/** Wrong groups and ambassadors: 13.1, 13.2 and 13.7. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { CHOICE, GROUPS_LOOP, inOverlay } from './edits.ts';

export const groups: readonly Mutant[] = [
  {
    name: 'the-rest-is-left-out',
    misconception: 'The members fill all groups.',
    edits: inOverlay('start < members.length', 'start + size <= members.length'),
    killedBy: '13.1',
    diagnosis: 'in-no-group',
  },
  {
    name: 'groups-share-a-member',
    misconception: 'News goes from one group to the next only if they have a member in common.',
    edits: inOverlay('start + size)', 'start + size + 1)'),
    killedBy: '13.1',
    diagnosis: 'in-two-groups',
  },
  {
    name: 'members-are-0-1-2',
    misconception: 'The number of an agent is its place in the list.',
    edits: inOverlay('members.slice', 'members.map((_, place) => place).slice'),
    killedBy: '13.1',
    diagnosis: 'stranger-in-a-group',
  },
  {
    name: 'as-many-groups-as-the-size',
    misconception: 'The size says how many groups there are.',
    edits: inOverlay(
      GROUPS_LOOP,
      `const step = Math.ceil(members.length / size);
  for (let start = 0; start < members.length; start += step) {
    all.push(members.slice(start, start + step));
  }`,
    ),
    killedBy: '13.1',
    diagnosis: 'group-too-large',
  },
  {
    name: 'the-first-ones-speak',
    misconception: 'Any members will do.',
    edits: inOverlay(CHOICE, 'group.slice(0, count)'),
    killedBy: '13.2',
    diagnosis: 'known-before-the-seed',
  },
  {
    name: 'a-rank-has-one-agent',
    misconception: 'No two agents have the same rank.',
    edits: inOverlay(
      CHOICE,
      `[...new Map(group.map((agent) => [rank(agent), agent]))]
    .sort(([one], [other]) => one - other)
    .slice(0, count)
    .map(([, agent]) => agent)`,
    ),
    killedBy: '13.2',
    diagnosis: 'wrong-number-of-ambassadors',
  },
  {
    name: 'each-throws-a-die',
    misconception: 'If each member is chosen with the right chance, the number is right too.',
    edits: inOverlay(
      CHOICE,
      'group.filter((agent) => rank(agent) / 2 ** 32 < count / group.length)',
    ),
    killedBy: '13.2',
    diagnosis: 'wrong-number-of-ambassadors',
  },
  {
    name: 'drawn-again',
    misconception: 'Each ambassador is drawn from all members.',
    edits: inOverlay(
      CHOICE,
      'group.slice(0, count).map((agent) => group[rank(agent) % group.length]!)',
    ),
    killedBy: '13.2',
    diagnosis: 'ambassador-twice',
  },
  {
    name: 'sorts-in-place',
    misconception: 'sort makes a new list.',
    edits: inOverlay(
      CHOICE,
      '(group as number[]).sort((one, other) => rank(one) - rank(other)).slice(0, count)',
    ),
    killedBy: '13.2',
    diagnosis: 'changes-the-group',
  },
  {
    name: 'each-group-searches-the-list',
    misconception: 'A million is only a large thousand.',
    edits: inOverlay(
      GROUPS_LOOP,
      `for (let start = 0; start < members.length; start += size) {
    all.push(members.filter((_, place) => start <= place && place < start + size));
  }`,
    ),
    killedBy: '13.7',
    diagnosis: 'work-grows-too-fast',
  },
  {
    name: 'the-rest-is-copied',
    misconception: 'To cut a piece off a list costs as much as the piece.',
    edits: inOverlay(
      GROUPS_LOOP,
      `let rest = members;
  while (rest.length > 0) {
    all.push(rest.slice(0, size));
    rest = rest.slice(size);
  }`,
    ),
    killedBy: '13.7',
    diagnosis: 'work-grows-too-fast',
  },
  {
    name: 'pieces-are-spliced-off',
    misconception: 'splice takes a piece away, and the others stay where they are.',
    edits: inOverlay(
      GROUPS_LOOP,
      `const rest = members.slice();
  while (rest.length > 0) {
    all.push(rest.splice(0, size));
  }`,
    ),
    killedBy: '13.7',
    diagnosis: 'work-grows-too-fast',
  },
  {
    name: 'each-member-is-searched',
    misconception: 'indexOf costs nothing.',
    edits: inOverlay(
      GROUPS_LOOP,
      `for (const agent of members) {
    const group = Math.floor(members.indexOf(agent) / size);
    all[group] = [...(all[group] ?? []), agent];
  }`,
    ),
    killedBy: '13.7',
    diagnosis: 'work-grows-too-fast',
  },
];
