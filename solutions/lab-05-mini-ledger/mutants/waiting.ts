/** Mutants of waiting, copies and balances (05.7 and 05.8). */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inLedger = inFile('ledger.ts');

export const waitingMutants: readonly Mutant[] = [
  {
    name: 'one-arrival-one-decision',
    misconception: 'add decides the entry that it was given.',
    edits: inLedger(
      'for (let next = ready(); next; next = ready()) {',
      'const next = ready();\n      if (next) {',
    ),
    killedBy: '05.7',
    diagnosis: 'waits-too-long',
    listedAs: ['`add` judges only'],
  },
  {
    name: 'never-waits',
    misconception: 'An entry is judged when it comes.',
    edits: inLedger('links.every((id) => decided.has(id))', 'links.length >= 0'),
    killedBy: '05.7',
    diagnosis: 'decides-too-early',
    listedAs: ['Entries arrive in'],
  },
  {
    name: 'waits-for-any-link',
    misconception: 'If one of its links is here, an entry has a past.',
    edits: inLedger(
      'links.every((id) => decided.has(id))',
      'links.length === 0 || links.some((id) => decided.has(id))',
    ),
    killedBy: '05.7',
    diagnosis: 'decides-too-early',
  },
  {
    name: 'a-copy-is-an-entry',
    misconception: 'What comes is new.',
    edits: inLedger('if (!decided.has(entry.id)) waiting', 'waiting'),
    killedBy: '05.8',
    diagnosis: 'decides-again',
    listedAs: ['Each entry arrives'],
  },
  {
    name: 'waiting-entries-count',
    misconception: 'The balances are the sum of all entries that I have.',
    edits: inLedger('balancesOf(accepted),', 'balancesOf([...accepted, ...waiting.values()]),'),
    killedBy: '05.8',
    diagnosis: 'waiting-moves-hours',
  },
  {
    name: 'refused-entries-move-hours',
    misconception: 'The balances are the sum of all entries with a verdict.',
    edits: inLedger("if (verdict === 'accepted') accepted.push(next);", 'accepted.push(next);'),
    killedBy: '05.8',
    diagnosis: 'refused-moves-hours',
  },
  {
    name: 'verdictOf-adds-hours',
    misconception: 'verdictOf accepts an entry, so it can add its hours.',
    edits: [
      ...inLedger("if (verdict === 'accepted') accepted.push(next);", ''),
      ...inLedger(
        "return objection(entry) ?? (after < -limitOf(entry) ? 'over_limit' : 'accepted');",
        "if (objection(entry)) return objection(entry)!;\n    if (after < -limitOf(entry)) return 'over_limit';\n    if (!accepted.some(({ id }) => id === entry.id)) accepted.push(entry);\n    return 'accepted';",
      ),
    ],
    killedBy: '05.8',
    diagnosis: 'asking-changes-the-ledger',
  },
  {
    name: 'adds-before-it-looks',
    misconception: 'What comes has to be added up.',
    edits: [
      ...inLedger("if (verdict === 'accepted') accepted.push(next);", ''),
      ...inLedger(
        '      return decisions;',
        "      if (decided.has(entry.id) && verdictOf(entry) === 'accepted') accepted.push(entry);\n      return decisions;",
      ),
    ],
    killedBy: '05.8',
    diagnosis: 'copy-counts-again',
  },
  {
    name: 'ledger-outside-create',
    misconception: 'The accepted entries belong to the file.',
    edits: [
      ...inLedger('  const accepted: Entry[] = [];\n', ''),
      ...inLedger('export const create:', 'const accepted: Entry[] = [];\n\nexport const create:'),
    ],
    killedBy: '05.8',
    isSlip: true,
    diagnosis: 'state-outside-create',
    listedAs: ['State outside'],
    place: { file: 'ledger.ts', symbol: 'accepted' },
  },
  {
    name: 'limit-of-what-came',
    misconception: 'add has one entry, so it needs one limit.',
    edits: [
      ...inLedger('-limitOf(entry)', '-(limit ?? limitOf(entry))'),
      ...inLedger(
        'const verdictOf = (entry: Entry)',
        'const verdictOf = (entry: Entry, limit?: bigint)',
      ),
      ...inLedger('verdictOf(next)', 'verdictOf(next, limitOf(entry))'),
    ],
    killedBy: '05.7',
    isSlip: true,
    diagnosis: 'limit-of-another-entry',
  },
  {
    name: 'nothing-for-a-copy',
    misconception: 'If there is nothing to say, I return nothing.',
    edits: inLedger(
      'if (!decided.has(entry.id)) waiting',
      'if (decided.has(entry.id)) return undefined as unknown as Decision[];\n      waiting',
    ),
    killedBy: '05.8',
    diagnosis: 'returns-no-list',
  },
  {
    name: 'one-worker-in-the-balances',
    misconception: 'One person has worked, and gets what the author pays.',
    edits: inLedger(
      'balancesOf(accepted),',
      'balancesOf(accepted.map((one) => {\n      const credit = -balancesOf([one]).get(one.author)!;\n      const { account } = one.lines.find((line) => line.debit !== undefined)!;\n      return { ...one, lines: [{ account, debit: credit }, { account: one.author, credit }] };\n    })),',
    ),
    killedBy: '05.8',
    diagnosis: 'another-balance',
  },
  {
    name: 'balances-in-numbers',
    misconception: 'What I show may be a number.',
    edits: inLedger(
      'balancesOf(accepted),',
      'accepted.reduce((sums, one) => {\n      for (const [account, change] of balancesOf([one])) {\n        sums.set(account, BigInt(Number(sums.get(account) ?? 0n) + Number(change)));\n      }\n      return sums;\n    }, new Map<string, bigint>()),',
    ),
    killedBy: '05.8',
    diagnosis: 'rounds-large-amounts',
  },
  {
    name: 'room-for-few-waiting',
    misconception: 'No more than a hundred entries come too early.',
    edits: inLedger(
      'if (!decided.has(entry.id)) waiting',
      'if (waiting.size > 100) waiting.clear();\n      if (!decided.has(entry.id)) waiting',
    ),
    killedBy: '05.7',
    isSlip: true,
    diagnosis: 'waits-too-long',
  },
  {
    name: 'create-resets-the-file',
    misconception: 'A variable of the file is fine if create resets it.',
    edits: [
      ...inLedger('const decided = new Set<string>();', 'decided = new Set();'),
      ...inLedger(
        'export const create:',
        'let decided = new Set<string>();\n\nexport const create:',
      ),
    ],
    killedBy: '05.8',
    diagnosis: 'state-outside-create',
    place: { file: 'ledger.ts', symbol: 'decided' },
  },
  {
    name: 'wrong-lines-do-not-wait',
    misconception: 'An objection needs no causal history.',
    edits: inLedger(
      '({ links }) => links.every(',
      '(each) => objection(each) ?? each.links.every(',
    ),
    killedBy: '05.7',
    isSlip: true,
    diagnosis: 'decides-too-early',
  },
  {
    name: 'room-for-few-parents',
    misconception: 'An entry has no more parents than the node allows.',
    edits: inLedger('links.every(', 'links.slice(0, 17).every('),
    killedBy: '05.7',
    remark: 'many-parents',
    diagnosis: 'decides-too-early',
  },
  {
    name: 'verdictOf-keeps',
    misconception: 'The past can take an entry as soon as its verdict is known.',
    edits: inLedger(
      '    return objection(entry)',
      '    past.keep(entry, !objection(entry) && after >= -limitOf(entry));\n    return objection(entry)',
    ),
    killedBy: '05.8',
    remark: 'remembered-draft',
    diagnosis: 'asking-changes-the-ledger',
  },
];
