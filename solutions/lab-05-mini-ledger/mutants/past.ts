/** Mutants of the causal history. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inPast = inFile('past.ts');

export const pastMutants: readonly Mutant[] = [
  {
    name: 'direct-links-only',
    misconception: 'An author knows the entries that it links to.',
    edits: inPast('for (const link of entry.links) past.add(link);', ''),
    killedBy: '05.4',
    diagnosis: 'misses-an-entry',
    listedAs: ['The parents are the whole'],
  },
  {
    name: 'a-list-of-links',
    misconception: 'The past is a list: I add the links of each entry to it.',
    edits: [
      ...inPast('const past = new Set(links);', 'const past = [...links];'),
      ...inPast('past.add(link)', 'past.push(link)'),
    ],
    killedBy: '05.4',
    diagnosis: 'counts-twice',
    listedAs: ['The DAG is a tree'],
  },
  {
    name: 'everything-that-is-kept',
    misconception: 'The past is everything that came before.',
    edits: inPast('const past = new Set(links);', 'const past = new Set(kept.keys());'),
    killedBy: '05.4',
    diagnosis: 'counts-unseen',
  },
  {
    name: 'past-outside-createPast',
    misconception: 'The entries belong to the file.',
    edits: [
      ...inPast(
        '  const kept = new Map<string, { readonly entry: Entry; readonly counts: boolean }>();\n',
        '',
      ),
      ...inPast(
        'export const createPast',
        'const kept = new Map<string, { entry: Entry; counts: boolean }>();\n\nexport const createPast',
      ),
    ],
    killedBy: '05.4',
    remark: 'same-ids',
    diagnosis: 'state-outside-create',
    listedAs: ['State outside'],
    place: { file: 'past.ts', symbol: 'kept' },
  },
  {
    name: 'refused-entries-count',
    misconception: 'Everything in the past changes the balance.',
    edits: inPast(
      'if (counts) counting.push(entry);',
      'if (counts || entry) counting.push(entry);',
    ),
    killedBy: '05.5',
    diagnosis: 'refused-counts',
  },
  {
    name: 'refused-entries-end-the-way',
    misconception: 'A refused entry is not there, so nothing behind it is.',
    edits: inPast(
      'for (const link of entry.links) past.add(link);',
      'if (counts) for (const link of entry.links) past.add(link);',
    ),
    killedBy: '05.5',
    diagnosis: 'misses-an-entry',
    listedAs: ['A refused entry is not there'],
  },
  {
    name: 'past-in-numbers',
    misconception: 'I add up with numbers, and make a bigint of the result.',
    edits: inPast(
      'return balancesOf(counting).get(account) ?? 0n;',
      'const changes = counting.map((entry) => Number(balancesOf([entry]).get(account) ?? 0n));\n      return BigInt(changes.reduce((sum, change) => sum + change, 0));',
    ),
    killedBy: '05.8',
    isSlip: true,
    diagnosis: 'rounds-large-amounts',
  },
  {
    name: 'number-from-the-id',
    misconception: 'The id says which entry of its author it is.',
    edits: inPast('if (counts) counting', "if (counts && Number(id.split('#')[1]) > 0) counting"),
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'reads-ids',
  },
  {
    name: 'one-worker-in-the-past',
    misconception: 'An entry is about its author and one other.',
    edits: inPast(
      'balancesOf(counting)',
      'balancesOf(counting.filter(({ author, lines }) => [author, lines.find((line) => line.account !== author)?.account].includes(account)))',
    ),
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'misses-a-line',
  },
  {
    name: 'one-set-for-two-entries',
    misconception: 'The past of an entry is that of its last one, and I add to it.',
    edits: [
      ...inPast(
        '  return {\n    keep(entry, counts) {\n',
        '  const pasts = new Map<string, Set<string>>();\n  return {\n    keep(entry, counts) {\n      const own = pasts.get(entry.links[0]!) ?? new Set();\n      for (const link of entry.links) for (const id of pasts.get(link)!) own.add(id);\n      pasts.set(entry.id, own.add(entry.id));\n',
      ),
      ...inPast('new Set(links)', 'new Set(links.flatMap((link) => [...pasts.get(link)!]))'),
      ...inPast('for (const link of entry.links) past.add(link);', ''),
    ],
    killedBy: '05.4',
    diagnosis: 'past-changes-later',
    place: { file: 'past.ts', symbol: 'keep' },
  },
  {
    name: 'past-uses-up-the-links',
    misconception: 'The links are a list of what I still have to do.',
    edits: inPast(
      'const past = new Set(links);',
      'const past = new Set<string>();\n      for (let id = (links as string[]).pop(); id; id = (links as string[]).pop()) past.add(id);',
    ),
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'takes-links-out',
  },
  {
    name: 'cache-without-the-account',
    misconception: 'The same parents give the same balance.',
    edits: [
      ...inPast('  return {\n', '  const cache = new Map<string, bigint>();\n  return {\n'),
      ...inPast(
        'return balancesOf(counting).get(account) ?? 0n;',
        'const key = links.join();\n      if (!cache.has(key)) cache.set(key, balancesOf(counting).get(account) ?? 0n);\n      return cache.get(key)!;',
      ),
    ],
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'depends-on-an-earlier-call',
    listedAs: ['A cache of balances'],
  },
  {
    name: 'only-recent-ancestors',
    misconception: 'Very old entries do not matter.',
    edits: inPast('past.add(link);', 'if (past.size < 256) past.add(link);'),
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'another-past',
  },
  {
    name: 'nothing-for-an-unknown-account',
    misconception: 'Each account has a balance in the Map.',
    edits: inPast('.get(account) ?? 0n', '.get(account)!'),
    killedBy: '05.4',
    isSlip: true,
    diagnosis: 'another-past',
  },
  {
    name: 'own-entry-comes-first',
    misconception: 'Only the first parent can be by the same author.',
    edits: inPast(
      'of entry.links)',
      'of entry.links.filter((each, at) => at === 0 || kept.get(each)!.entry.author !== entry.author))',
    ),
    killedBy: '05.4',
    remark: 'own-parent-last',
    diagnosis: 'misses-an-entry',
  },
  {
    name: 'sorts-the-parents',
    misconception: 'sort returns a new list.',
    edits: inPast('new Set(links)', 'new Set((links as string[]).sort())'),
    killedBy: '05.8',
    remark: 'changed-argument',
    diagnosis: 'changes-an-argument',
  },
];
