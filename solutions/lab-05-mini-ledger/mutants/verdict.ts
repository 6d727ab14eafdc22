/** Mutants of the verdicts of entries that come in order. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inLedger = inFile('ledger.ts');

export const verdictMutants: readonly Mutant[] = [
  {
    name: 'judged-by-all-that-is-held',
    misconception: 'My ledger knows the balances, so it can judge by them.',
    edits: inLedger(
      'past.balance(links, author)',
      '(links && balancesOf(accepted).get(author)) ?? 0n',
    ),
    killedBy: '05.6',
    diagnosis: 'accepts-too-much',
    listedAs: ['My ledger can judge'],
  },
  {
    name: 'both-balances-must-do',
    misconception: 'It is safer to look at the past and at what my ledger has.',
    edits: inLedger(
      'after < -limitOf(entry)',
      'after < -limitOf(entry) || (balancesOf([...accepted, entry]).get(author) ?? 0n) < -limitOf(entry)',
    ),
    killedBy: '05.6',
    remark: 'asked-again',
    diagnosis: 'verdict-changes-later',
  },
  {
    name: 'balance-before-the-entry',
    misconception: 'Who owes less than the limit may sign.',
    edits: inLedger('before + (balancesOf([entry]).get(author) ?? 0n)', 'before'),
    killedBy: '05.6',
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'limit-itself-is-too-much',
    misconception: 'At the limit it is over.',
    edits: inLedger('after < -limitOf(entry)', 'after <= -limitOf(entry)'),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'refuses-too-much',
  },
  {
    name: 'no-limit-at-0',
    misconception: 'If there is a limit, I check it.',
    edits: inLedger('(after < -limitOf', '(limitOf(entry) > 0n && after < -limitOf'),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'first-line-of-the-author',
    misconception: 'The author has one line.',
    edits: inLedger(
      '(balancesOf([entry]).get(author) ?? 0n)',
      '(entry.lines.find(({ account }) => account === author)?.debit ?? -(entry.lines.find(({ account }) => account === author)?.credit ?? 0n))',
    ),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'credits-of-the-author',
    misconception: 'An author pays what stands on the credit side.',
    edits: inLedger(
      '(balancesOf([entry]).get(author) ?? 0n)',
      'entry.lines.reduce((sum, line) => (line.account === author ? sum - (line.credit ?? 0n) : sum), 0n)',
    ),
    killedBy: '05.6',
    diagnosis: 'refuses-too-much',
  },
  {
    name: 'compares-numbers',
    misconception: 'For a comparison, numbers are exact enough.',
    edits: inLedger('after < -limitOf(entry)', 'Number(after) < -Number(limitOf(entry))'),
    killedBy: '05.8',
    isSlip: true,
    diagnosis: 'rounds-large-amounts',
  },
  {
    name: 'everybody-within-the-limit',
    misconception: 'Nobody in an entry may owe more than the limit.',
    edits: inLedger(
      '(after < -limitOf(entry)',
      '(after < -limitOf(entry) || entry.lines.some(({ account }) => account !== author && past.balance(links, account) + (balancesOf([entry]).get(account) ?? 0n) < -limitOf(entry))',
    ),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'refuses-too-much',
  },
  {
    name: 'author-from-the-id',
    misconception: 'The name in front of # is the author.',
    edits: inLedger('past.balance(links, author)', "past.balance(links, entry.id.split('#')[0]!)"),
    killedBy: '05.8',
    isSlip: true,
    diagnosis: 'reads-ids',
  },
  {
    name: 'keeps-refused-entries-as-counting',
    misconception: 'The past gets every entry that was decided.',
    edits: inLedger("past.keep(next, verdict === 'accepted')", 'past.keep(next, true)'),
    killedBy: '05.6',
    diagnosis: 'kept-with-the-wrong-word',
  },
  {
    name: 'keeps-accepted-entries-only',
    misconception: 'Nobody needs a refused entry.',
    edits: inLedger(
      "past.keep(next, verdict === 'accepted');",
      "if (verdict === 'accepted') past.keep(next, true);",
    ),
    killedBy: '05.6',
    diagnosis: 'not-kept',
  },
  {
    name: 'lines-do-not-matter',
    misconception: 'The limit is the only question about an author.',
    edits: inLedger('return objection(entry) ?? (after', 'return (after'),
    killedBy: '05.6',
    diagnosis: 'forgets-the-lines',
  },
  {
    name: 'waits-for-accepted-links',
    misconception: 'A refused entry is no reason to go on.',
    edits: inLedger('decided.add(id);', "if (verdict === 'accepted') decided.add(id);"),
    killedBy: '05.6',
    diagnosis: 'no-verdict',
  },
  {
    name: 'verdictOf-remembers',
    misconception: 'An entry with a verdict is decided.',
    edits: [
      ...inLedger('if (!decided.has(entry.id)) waiting', 'if (!asked.has(entry.id)) waiting'),
      ...inLedger(
        '    const { author, links } = entry;',
        '    asked.add(entry.id);\n    const { author, links } = entry;',
      ),
      ...inLedger(
        '  const accepted: Entry[] = [];',
        '  const accepted: Entry[] = [];\n  const asked = new Set<string>();',
      ),
    ],
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'asking-changes-the-ledger',
  },
  {
    name: 'forgets-to-return',
    misconception: 'add has done its work when the entry is kept.',
    edits: inLedger('return decisions;', 'return undefined as unknown as Decision[];'),
    killedBy: '05.6',
    diagnosis: 'returns-no-list',
  },
  {
    name: 'uses-up-the-links',
    misconception: 'A link that has its verdict can be crossed off.',
    edits: inLedger(
      'links.every((id) => decided.has(id))',
      '{\n      while (decided.has(links[0]!)) (links as string[]).shift();\n      return links.length === 0;\n    }',
    ),
    killedBy: '05.6',
    diagnosis: 'takes-links-out',
  },
  {
    name: 'limit-before-theft',
    misconception: 'Any refusal is as good as another.',
    edits: inLedger(
      'objection(entry) ?? (after',
      "(objection(entry) === 'unauthorised' && after < -limitOf(entry) ? undefined : objection(entry)) ?? (after",
    ),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'forgets-the-lines',
  },
  {
    name: 'limit-is-always-10',
    misconception: 'The limit is that of the example.',
    edits: inLedger('-limitOf(entry)', '-10n'),
    killedBy: '05.6',
    isSlip: true,
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'add-forgets-the-limit',
    misconception: 'The author has asked verdictOf, so add only looks at the lines.',
    edits: inLedger('verdictOf(next)', "objection(next) ?? 'accepted'"),
    killedBy: '05.6',
    diagnosis: 'two-verdicts',
  },
  {
    name: 'one-list-for-all-decisions',
    misconception: 'One list is enough if I empty it first.',
    edits: [
      ...inLedger('const decisions: Decision[] = [];', 'decisions.length = 0;'),
      ...inLedger('  const ready =', '  const decisions: Decision[] = [];\n  const ready ='),
    ],
    killedBy: '05.6',
    remark: 'reused-list',
    diagnosis: 'result-changes-later',
  },
];
