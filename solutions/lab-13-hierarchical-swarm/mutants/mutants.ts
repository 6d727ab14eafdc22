/** Mutants of lab 13: what people write who have misunderstood something, as edits of the solution. */
import { inFile, NO_RESULT, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const inOverlay = inFile('overlay.ts');
const inAnswers = inFile('answers.ts');

/** The loop of `groups`, and its one line. */
export const GROUPS_LOOP = `for (let start = 0; start < members.length; start += size) {
    all.push(members.slice(start, start + size));
  }`;
/** The choice of `ambassadors`. */
const CHOICE = 'group.toSorted((one, other) => rank(one) - rank(other)).slice(0, count)';
/** The condition under which `levels` adds a level, and the level that it adds. */
const MORE = 'all.at(-1)!.length > 1';
const NEXT_LEVEL = 'all.length === 2 ? [members] : groups(members, size)';

const DESIGN = '{ size: 100, ambassadors: 5 }';

export const covers = ['labs/lab-13-hierarchical-swarm'];

export const mutants: readonly Mutant[] = [
  // Wrong groups and super-peers: 13.1, 13.2 and 13.7.
  {
    name: 'the-rest-is-left-out',
    misconception: 'The members fill all groups.',
    edits: inOverlay('start < members.length', 'start + size <= members.length'),
    killedBy: '13.1',
    isSlip: true,
    diagnosis: 'in-no-group',
    listedAs: ['The number of agents'],
  },
  {
    name: 'groups-share-a-member',
    misconception: 'News goes from one group to the next only if they have a member in common.',
    edits: inOverlay('start + size)', 'start + size + 1)'),
    killedBy: '13.1',
    isSlip: true,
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
    name: 'an-empty-group-at-the-end',
    misconception: 'The last index of a list is its length.',
    edits: inOverlay('start < members.length', 'start <= members.length'),
    killedBy: '13.1',
    isSlip: true,
    diagnosis: 'too-many-groups',
  },
  {
    name: 'agent-0-is-nobody',
    misconception: '`filter(Boolean)` removes only missing members.',
    edits: inOverlay('start + size))', 'start + size).filter(Boolean))'),
    killedBy: '13.1',
    isSlip: true,
    diagnosis: 'in-no-group',
  },
  {
    name: 'a-short-list-is-one-group',
    misconception: 'A list that fits into a group is that group.',
    edits: inOverlay(
      GROUPS_LOOP,
      `if (members.length <= size) return [members];
  ${GROUPS_LOOP}`,
    ),
    killedBy: '13.1',
    remark: 'nothing-to-group',
    diagnosis: 'too-many-groups',
  },
  {
    name: 'one-result-for-all-calls',
    misconception: 'Every caller copies the result.',
    edits: [
      ...inOverlay('export const groups', 'const all: Group[] = [];\nexport const groups'),
      ...inOverlay('  const all: Group[] = [];', '  all.length = 0;'),
      ...inOverlay('groups(everybody, size)', '[...groups(everybody, size)]'),
      ...inOverlay(NEXT_LEVEL, '[members]'),
    ],
    killedBy: '13.1',
    remark: 'same-list-again',
    diagnosis: 'changes-an-earlier-result',
  },
  {
    name: 'the-first-ones-speak',
    misconception: 'Any members will do.',
    edits: inOverlay(CHOICE, 'group.slice(0, count)'),
    killedBy: '13.2',
    diagnosis: 'known-before-the-seed',
    listedAs: ['The first member'],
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
    remark: 'equal-ranks',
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
    misconception: 'Each super-peer is drawn from all members.',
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
    isSlip: true,
    diagnosis: 'changes-the-group',
    listedAs: ['`sort` makes'],
  },
  {
    name: 'ranks-in-place-of-agents',
    misconception: 'After sorting the ranks, I have the agents.',
    edits: inOverlay(
      'group.toSorted((one, other) => rank(one) - rank(other))',
      'group.map(rank).sort((one, other) => one - other)',
    ),
    killedBy: '13.2',
    diagnosis: 'ambassador-of-another-group',
  },
  {
    name: 'members-take-turns',
    misconception: 'Taking turns is as good as a draw.',
    edits: [
      ...inOverlay('export const ambassadors', 'let turn = 0;\nexport const ambassadors'),
      ...inOverlay(CHOICE, 'group.slice(0, count).map(() => group[turn++ % group.length]!)'),
    ],
    killedBy: '13.2',
    diagnosis: 'not-determined-by-the-seed',
  },
  {
    name: 'a-group-has-a-first-member',
    misconception: 'A group without a second member has one member.',
    edits: inOverlay(CHOICE, `group.length < 2 ? [group[0]!] : ${CHOICE}`),
    killedBy: '13.2',
    remark: 'empty-group',
    diagnosis: NO_RESULT,
  },
  {
    name: 'a-group-is-drawn-once',
    misconception: 'The super-peers of a list never change.',
    edits: [
      ...inOverlay(
        'export const ambassadors',
        'const drawn = new WeakMap<Group, Group>();\nexport const ambassadors',
      ),
      ...inOverlay(CHOICE, `drawn.get(group) ?? drawn.set(group, ${CHOICE}).get(group)!`),
    ],
    killedBy: '13.2',
    remark: 'same-group-again',
    diagnosis: 'wrong-number-of-ambassadors',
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
    listedAs: ['A million is'],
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
    listedAs: ['`splice(0, size)`'],
  },
  {
    name: 'a-guard-against-endless-loops',
    misconception: 'A million agents make at most 10 000 groups.',
    edits: inOverlay('start < members.length', 'start < members.length && all.length < 10_000'),
    killedBy: '13.7',
    isSlip: true,
    diagnosis: 'wrong-for-a-long-list',
  },
  {
    name: 'an-argument-for-each-member',
    misconception: 'A call takes a whole group as its arguments.',
    edits: inOverlay(
      'members.slice(start, start + size)',
      'Array.of(...members.slice(start, start + size))',
    ),
    killedBy: '13.7',
    remark: 'huge-groups',
    diagnosis: NO_RESULT,
  },
  {
    name: 'sorts-the-members',
    misconception: 'The list is mine to sort.',
    edits: inOverlay(
      'const all: Group[] = [];',
      'const all: Group[] = [];\n  (members as number[]).sort((one, other) => one - other);',
    ),
    killedBy: '13.1',
    remark: 'changed-members',
    diagnosis: 'changes-the-members',
  },
  {
    name: 'every-group-is-full',
    misconception: 'Each group has at least `count` members.',
    edits: inOverlay(
      CHOICE,
      `Array.from({ length: count }, (_, index) => ${CHOICE}[index % group.length]!)`,
    ),
    killedBy: '13.2',
    isSlip: true,
    diagnosis: 'ambassador-twice',
    listedAs: ['The last group'],
  },
  {
    name: 'shuffles-by-comparator',
    misconception: 'A comparator that answers at random shuffles a list.',
    edits: inOverlay(
      CHOICE,
      'group.toSorted((one) => (rank(one) % 2 === 0 ? -1 : 1)).slice(0, count)',
    ),
    killedBy: '13.2',
    diagnosis: 'unequal-chances',
    listedAs: ['A comparator'],
  },
  {
    name: 'no-group-has-a-thousand',
    misconception: 'The first thousand members are enough to choose from.',
    edits: inOverlay('group.toSorted', 'group.slice(0, 1_000).toSorted'),
    killedBy: '13.2',
    diagnosis: 'part-is-never-chosen',
  },

  // Wrong levels: 13.3 and 13.4.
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
    listedAs: ['An agent that takes'],
  },
  {
    name: 'as-many-levels-as-it-takes',
    misconception: 'Another level costs nothing.',
    edits: inOverlay(NEXT_LEVEL, 'groups(members, size)'),
    killedBy: '13.3',
    isSlip: true,
    diagnosis: 'too-many-levels',
    listedAs: ['More levels'],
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
    misconception: 'A super-peer speaks in all levels above.',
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
    listedAs: ['The highest level'],
  },
  {
    name: 'ambassadors-among-themselves',
    misconception: 'The super-peers of a group are a group one level up.',
    edits: [
      ...inOverlay(MORE, `${MORE} && all.length < 2`),
      ...inOverlay(NEXT_LEVEL, 'groups(members, count)'),
    ],
    killedBy: '13.4',
    diagnosis: 'never-hears-it',
  },
  {
    name: 'one-agent-too-many',
    misconception: 'The last agent has the number `agents`.',
    edits: inOverlay('length: agents', 'length: agents + 1'),
    killedBy: '13.3',
    isSlip: true,
    diagnosis: 'too-many-in-the-lowest-level',
  },
  {
    name: 'two-groups-need-no-top',
    misconception: 'Two groups can talk to each other.',
    edits: inOverlay(MORE, 'all.at(-1)!.length > 2'),
    killedBy: '13.4',
    isSlip: true,
    diagnosis: 'never-hears-it',
  },
  {
    name: 'a-ring-of-groups',
    misconception: 'Two super-peers are enough to connect a group with its two neighbours.',
    edits: inOverlay(
      'all.push(all.length === 2',
      `if (count === 2 && size > 2 && agents % size === 0) {
      return [all[0]!, groups([...members.slice(1), members[0]!], 2)];
    }
    all.push(all.length === 2`,
    ),
    killedBy: '13.4',
    diagnosis: 'spreads-too-slowly',
  },
  {
    name: 'stops-if-nobody-stays-below',
    misconception: 'A level that is not smaller than the one below is useless.',
    edits: inOverlay(MORE, `${MORE} && count < size`),
    killedBy: '13.3',
    remark: 'degenerate-design',
    diagnosis: 'never-hears-it',
  },
  {
    name: 'changes-the-design',
    misconception: 'The design is mine to change.',
    edits: [
      ...inOverlay(
        '{ size, ambassadors: count }: Design',
        'given: { size: number; ambassadors: number }',
      ),
      ...inOverlay(
        'const everybody',
        'const { size, ambassadors: count } = given;\n  given.size *= count;\n  const everybody',
      ),
      ...inOverlay('groups(members, size)', 'groups(members, given.size)'),
    ],
    killedBy: '13.3',
    remark: 'frozen-design',
    diagnosis: NO_RESULT,
  },
  {
    name: 'the-seed-decides-everything',
    misconception: 'The same ranks give the same levels.',
    edits: [
      ...inOverlay(
        'export const levels',
        'const made = new WeakMap<Rank, (readonly Group[])[]>();\nexport const levels',
      ),
      ...inOverlay(
        '[groups(everybody, size)];',
        'made.get(rank) ?? [groups(everybody, size)];\n  made.set(rank, all);',
      ),
    ],
    killedBy: '13.3',
    remark: 'same-rank-again',
    diagnosis: 'missing-in-the-lowest-level',
  },
  {
    name: 'size-is-a-site',
    misconception: 'A group always has 100 members.',
    edits: inOverlay('groups(everybody, size)', 'groups(everybody, 100)'),
    killedBy: '13.3',
    isSlip: true,
    diagnosis: 'lowest-group-too-large',
  },
  {
    name: 'an-argument-for-each-group',
    misconception: 'A call takes any number of arguments.',
    edits: inOverlay(
      'all.at(-1)!.flatMap((group) => ambassadors(group, count, rank))',
      '([] as number[]).concat(...all.at(-1)!.map((group) => ambassadors(group, count, rank)))',
    ),
    killedBy: '13.3',
    remark: 'many-groups',
    diagnosis: NO_RESULT,
  },
  {
    name: 'upper-levels-need-no-rank',
    misconception: 'Super-peers are random already, so the first ones of them will do.',
    edits: inOverlay(
      'ambassadors(group, count, rank))',
      '(all.length === 1 ? ambassadors(group, count, rank) : group.slice(0, count)))',
    ),
    killedBy: '13.3',
    diagnosis: 'levels-ignore-the-seed',
  },
  {
    name: 'the-last-group-holds-no-election',
    misconception: 'In a group that is not full, any members will do.',
    edits: inOverlay(
      'ambassadors(group, count, rank))',
      '(group.length < size ? group.slice(0, count) : ambassadors(group, count, rank)))',
    ),
    killedBy: '13.3',
    diagnosis: 'levels-ignore-the-seed',
  },

  // Designs that cost too much: 13.5 and 13.6.
  {
    name: 'one-ambassador',
    misconception: 'Nine of ten agents do not crash, so one super-peer is enough.',
    edits: inOverlay(DESIGN, '{ size: 100, ambassadors: 1 }'),
    killedBy: '13.5',
    diagnosis: 'cut-off-by-silence',
    listedAs: ['One reliable'],
  },
  {
    name: 'large-groups',
    misconception: 'Larger groups need fewer super-peers, so less news leaves a site.',
    edits: inOverlay(DESIGN, '{ size: 1_000, ambassadors: 5 }'),
    killedBy: '13.6',
    diagnosis: 'groups-across-sites',
    listedAs: ['Larger groups'],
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
    misconception: 'The more super-peers, the better.',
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

  // Wrong answers: 13.8.
  {
    name: 'half-silent-is-silent',
    misconception: 'A group needs all its super-peers.',
    edits: inAnswers('ambassadors[letter].every', 'ambassadors[letter].some'),
    killedBy: '13.8',
    diagnosis: 'trace-first',
  },
  {
    name: 'silence-goes-one-way',
    misconception: 'A crashed super-peer keeps an update out, but not in.',
    edits: inAnswers(
      'cutOffs.includes(start) ? LETTERS.filter((letter) => letter !== start) : cutOffs',
      'cutOffs.filter((letter) => letter !== start)',
    ),
    killedBy: '13.8',
    diagnosis: 'trace-second',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['an-empty-group-at-the-end', 'size-is-a-site'] },
  { names: ['the-rest-is-left-out', 'two-groups-need-no-top'] },
  { names: ['one-agent-too-many', 'drawn-again'] },
  {
    names: ['members-are-0-1-2', 'everybody-goes-up'],
    exception:
      'if everybody goes up, each level has the members 0, 1, 2, so the update does reach all agents',
  },
];
