/** Mutants of lab 09 with wrong forks and wrong rules: 09.1 to 09.4. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inForks = inFile('forks.ts');

const WINNERS = 'new Set(forks.map((fork) => fork.toSorted()[0]))';
const COUNTS = '(entry) => !isAfterFork(entry) && (winners.has(entry.id) || !rivals.has(entry.id))';

export const forkMutants: readonly Mutant[] = [
  {
    name: 'neighbours-only',
    misconception: 'Conflicting entries come directly after each other.',
    edits: inForks(
      `  families(entries)
    .filter((family) => family.length > 1)
    .map((family) => family.map(({ id }) => id));`,
      `  entries.flatMap((entry, place) => {
    const next = entries[place + 1];
    const isFork = next?.author === entry.author && next.previous === entry.previous;
    return isFork && families([entry, next]).length === 1 ? [[entry.id, next.id]] : [];
  });`,
    ),
    killedBy: '09.1',
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'null-is-an-entry',
    misconception: 'Entries with the same previous conflict, and null is the same as null.',
    edits: inForks(
      'families(entries)',
      "families(entries.map((entry) => ({ ...entry, author: '' })))",
    ),
    killedBy: '09.1',
    diagnosis: 'fork-invented',
  },
  {
    name: 'a-fork-has-two',
    listedAs: ['A fork has exactly'],
    misconception: 'A fork has two branches.',
    edits: inForks('family.length > 1', 'family.length === 2'),
    killedBy: '09.1',
    isSlip: true,
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'a-first-entry-has-no-rival',
    misconception: 'A fork needs an entry before it.',
    edits: inForks('family.length > 1', 'family.length > 1 && family[0]!.previous !== null'),
    killedBy: '09.1',
    isSlip: true,
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'winners-only',
    misconception: 'The rule returns the winner of each fork.',
    edits: inForks(' || !rivals.has(entry.id)', ''),
    killedBy: '09.2',
    diagnosis: 'lost-without-a-fork',
  },
  {
    name: 'first-come',
    listedAs: ['The first to arrive'],
    misconception: 'The entry that came first counts, because the second one is the fraud.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork[0]))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'last-come',
    misconception: 'The newest entry replaces the older one, as in a database.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork.at(-1)))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'keeps-its-word',
    misconception: 'A payment that counted once goes on counting.',
    edits: [
      ...inForks(
        'export const standing',
        'const decided = new Set<string>();\n\nexport const standing',
      ),
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.find((id) => decided.has(id)) ?? fork.toSorted()[0]),
  )`,
      ),
      ...inForks(
        '  return new Set(counting.map(({ id }) => id));',
        '  for (const { id } of counting) decided.add(id);\n  return new Set(counting.map(({ id }) => id));',
      ),
    ],
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'compares-two',
    misconception: 'A fork has two entries, so the smaller one of the first two counts.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork.slice(0, 2).toSorted()[0]))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'reads-the-last-letter',
    misconception: 'Conflicting entries differ in the last letter of their ids.',
    edits: inForks(
      WINNERS,
      `new Set(
    forks.map((fork) => fork.toSorted((left, right) => left.charCodeAt(left.length - 1) - right.charCodeAt(right.length - 1))[0]),
  )`,
    ),
    killedBy: '09.2',
    isSlip: true,
    diagnosis: 'confuses-ids',
  },
  {
    name: 'sorts-in-place',
    listedAs: ['`entries.sort()`'],
    misconception: 'A list that a function gets belongs to this function.',
    edits: inForks(
      '  const forks = forksIn(entries);',
      `  (entries as Entry[]).sort((left, right) => (left.id < right.id ? -1 : 1));
  const forks = forksIn(entries);`,
    ),
    killedBy: '09.2',
    remark: 'changed-list',
    diagnosis: 'changes-the-list',
  },
  {
    name: 'compares-by-language',
    listedAs: ['`a.localeCompare(b)`'],
    misconception: 'localeCompare is the way to compare two strings.',
    edits: inForks('fork.toSorted()', 'fork.toSorted((left, right) => left.localeCompare(right))'),
    killedBy: '09.2',
    remark: 'similar-ids',
    diagnosis: 'confuses-ids',
  },
  {
    name: 'one-pass',
    listedAs: ['Deciding all entries in one pass'],
    misconception: 'An entry comes after its previous in the list.',
    edits: inForks(
      `({ previous }: Entry): boolean => {
    let id = previous;
    while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;
    return id !== null;`,
      `({ id, previous }: Entry): boolean => {
    if (previous === null || !(rivals.has(previous) || late.has(previous))) return false;
    late.add(id);
    return true;`,
    ).concat(
      inForks('  const isAfterFork', '  const late = new Set<string>();\n  const isAfterFork'),
    ),
    killedBy: '09.2',
    isSlip: true,
    diagnosis: 'order-decides',
  },
  {
    name: 'returns-a-list',
    misconception: 'A list of ids is as good as a Set.',
    edits: inForks(
      'return new Set(counting.map(({ id }) => id));',
      'return counting.map(({ id }) => id) as never;',
    ),
    killedBy: '09.2',
    isSlip: true,
    diagnosis: 'returns-no-set',
  },
  {
    name: 'rivals-for-ever',
    misconception: 'An entry that has conflicted once conflicts in every list.',
    edits: [
      ...inForks(
        'const rivals = new Set(forks.flat());',
        'for (const id of forks.flat()) rivals.add(id);',
      ),
      ...inForks(
        'export const standing',
        'const rivals = new Set<string>();\nexport const standing',
      ),
    ],
    killedBy: '09.2',
    isSlip: true,
    diagnosis: 'remembers-a-call',
  },
  {
    name: 'one-set-for-all',
    misconception: 'A result is read at once, so its Set can be used again.',
    edits: [
      ...inForks(
        'return new Set(counting.map(({ id }) => id));',
        'result.clear();\n  for (const { id } of counting) result.add(id);\n  return result;',
      ),
      ...inForks(
        'export const standing',
        'const result = new Set<string>();\nexport const standing',
      ),
    ],
    killedBy: '09.2',
    remark: 'shared-result',
    diagnosis: 'result-changes-later',
  },
  {
    name: 'forks-kept-for-a-list',
    misconception: 'The same array has the same forks.',
    edits: [
      ...inForks(
        'const forks = forksIn(entries);',
        'const forks = known.get(entries) ?? forksIn(entries);\n  known.set(entries, forks);',
      ),
      ...inForks(
        'export const standing',
        'const known = new WeakMap<object, ReturnType<typeof forksIn>>();\nexport const standing',
      ),
    ],
    killedBy: '09.2',
    remark: 'reused-input',
    diagnosis: 'remembers-a-call',
  },
  {
    name: 'needs-an-entry',
    misconception: 'A list without a second entry has exactly one.',
    edits: inForks(
      'const forks = forksIn(entries);',
      'if (entries.length < 2) return new Set([entries[0]!.id]);\n  const forks = forksIn(entries);',
    ),
    killedBy: '09.2',
    remark: 'no-entries',
    diagnosis: 'no-result',
  },
  {
    name: 'reads-the-number',
    listedAs: ['An id shows'],
    misconception: 'The id of an entry says which position it has in the chain.',
    edits: [
      ...inForks(
        '  const isAfterFork',
        `  const numberOf = (id: string): number => Number.parseInt(id.split('#')[1]!);
  const isAfterFork`,
      ),
      ...inForks(
        `({ previous }: Entry): boolean => {
    let id = previous;
    while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;
    return id !== null;
  };`,
        `({ id, author }: Entry): boolean =>
    entries.some(
      (other) =>
        other.author === author &&
        rivals.has(other.id) &&
        previousOf.has(id) &&
        !(numberOf(id) <= numberOf(other.id)),
    );`,
      ),
    ],
    killedBy: '09.3',
    isSlip: true,
    diagnosis: 'reads-ids',
  },
  {
    name: 'others-lose-too',
    listedAs: ['An entry that depends'],
    misconception: 'An entry that was paid with a lost one is worth nothing either.',
    edits: inForks(
      COUNTS,
      `(entry) =>
      !isAfterFork(entry) &&
      (winners.has(entry.id) || !rivals.has(entry.id)) &&
      entry.parents.every((id) => winners.has(id) || !rivals.has(id))`,
    ),
    killedBy: '09.3',
    diagnosis: 'others-lose',
  },
  {
    name: 'bans-the-liar',
    listedAs: ['Nothing counts if'],
    misconception: 'Nothing that a Byzantine author has ever signed can be trusted.',
    edits: inForks(
      COUNTS,
      '({ author }) => !entries.some((other) => other.author === author && rivals.has(other.id))',
    ),
    killedBy: '09.3',
    diagnosis: 'earlier-entry-lost',
  },
  {
    name: 'authors-in-lower-case',
    misconception: 'Upper and lower case make no difference in a name.',
    edits: [
      ...inForks(
        'families(entries)',
        'families(entries.map((entry) => ({ ...entry, author: entry.author.toLowerCase() })))',
      ),
      ...inForks('fork.toSorted()[0]', 'fork.toSorted().at(-1)'),
    ],
    killedBy: '09.3',
    remark: 'similar-authors',
    diagnosis: 'others-lose',
  },
  {
    name: 'winner-goes-on',
    listedAs: ['The winner counts'],
    misconception: 'The winner counts, so what comes after it counts too.',
    edits: inForks('!rivals.has(id)) id =', '(!rivals.has(id) || winners.has(id))) id ='),
    killedBy: '09.4',
    diagnosis: 'goes-on-after-a-fork',
  },
  {
    name: 'longest-branch',
    listedAs: ['The longest branch'],
    misconception: 'The longest branch counts, as in Bitcoin.',
    edits: [
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.toSorted().sort((left, right) => lengthOf(right) - lengthOf(left))[0]),
  )`,
      ),
      ...inForks(
        '  const winners',
        `  const lengthOf = (id: string): number =>
    1 + Math.max(0, ...entries.filter(({ previous }) => previous === id).map((next) => lengthOf(next.id)));
  const winners`,
      ),
    ],
    killedBy: '09.4',
    diagnosis: 'counts-again',
  },
  {
    name: 'most-people-have-seen-it',
    misconception: 'The entry counts that most people have seen, as in a vote.',
    edits: [
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.toSorted().sort((left, right) => votesOf(right) - votesOf(left))[0]),
  )`,
      ),
      ...inForks(
        '  const winners',
        `  const votesOf = (id: string): number =>
    entries.filter(({ parents }) => parents.includes(id)).length;
  const winners`,
      ),
    ],
    killedBy: '09.4',
    diagnosis: 'counts-again',
  },
  {
    name: 'stops-the-next-one-only',
    misconception: 'The entry directly after a conflicting one does not count, and that is enough.',
    edits: inForks(
      'while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;\n    return id !== null;',
      'return id !== null && rivals.has(id) && previousOf.has(id);',
    ),
    killedBy: '09.4',
    diagnosis: 'goes-on-after-a-fork',
  },
  {
    name: 'gives-up-after-100-steps',
    misconception: 'A limit protects the loop from a cycle.',
    edits: inForks(
      'while (id !== null && !rivals.has(id)) id =',
      'let steps = 0;\n    while (id !== null && !rivals.has(id) && steps++ < 100) id =',
    ),
    killedBy: '09.4',
    remark: 'long-history',
    diagnosis: 'others-lose',
  },
];
