/** Mutants of lab 05: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inLedger = inFile('ledger.ts');
const inPast = inFile('past.ts');
const inAnswers = inFile('answers.ts');

const SUM = 'changes.reduce((sum, [, change]) => sum + change, 0n) !== 0n';
const THEFT = 'changes.some(([account, change]) => change < 0n && account !== entry.author)';

export const mutants: readonly Mutant[] = [
  // Sums, and what the lines of an entry show (05.1 to 05.3).
  {
    name: 'debits-may-exceed-credits',
    misconception: 'It is bad if somebody loses hours. It is fine if somebody gets more.',
    edits: inLedger(SUM, SUM.replace('!== 0n', '< 0n')),
    killedBy: '05.2',
    diagnosis: 'sides-differ',
  },
  {
    name: 'first-line-against-second',
    misconception: 'An entry has one debit and one credit.',
    edits: inLedger(
      SUM,
      '(entry.lines[0]!.debit ?? entry.lines[0]!.credit) !== (entry.lines[1]?.debit ?? entry.lines[1]?.credit)',
    ),
    killedBy: '05.2',
    diagnosis: 'objects-to-equal-sides',
  },
  {
    name: 'each-credit-of-others-is-theft',
    misconception: 'Only the author may be on the credit side.',
    edits: inLedger(
      THEFT,
      'entry.lines.some(({ account, credit }) => credit !== undefined && account !== entry.author)',
    ),
    killedBy: '05.3',
    diagnosis: 'objects-to-a-fair-entry',
  },
  {
    name: 'the-author-must-lose',
    misconception: 'If the author gives something, the entry is fair.',
    edits: inLedger(
      THEFT,
      '!changes.some(([account, change]) => change < 0n && account === entry.author)',
    ),
    killedBy: '05.3',
    diagnosis: 'theft-accepted',
  },
  {
    name: 'equal-sides-are-enough',
    misconception: 'If debits and credits are equal, nobody is robbed.',
    edits: inLedger("isTheft ? 'unauthorised' : undefined", 'undefined && isTheft'),
    killedBy: '05.3',
    diagnosis: 'theft-accepted',
  },
  {
    name: 'theft-before-sums',
    misconception: 'It does not matter which fault I report.',
    edits: inLedger(
      `if (${SUM}) return 'unbalanced';`,
      `if (${SUM} && !${THEFT}) return 'unbalanced';`,
    ),
    killedBy: '05.3',
    diagnosis: 'second-fault-first',
  },
  {
    name: 'debit-and-credit-reversed',
    misconception: 'A debit is what somebody owes.',
    edits: [
      ...inLedger('?? 0n) + debit - credit', '?? 0n) - debit + credit'),
      ...inLedger(THEFT, THEFT.replace('< 0n', '> 0n')),
    ],
    killedBy: '05.1',
    diagnosis: 'debit-and-credit-reversed',
  },
  {
    name: 'amounts-as-numbers',
    misconception: 'Hours are small, so a number holds them.',
    edits: inLedger(
      '(balances.get(account) ?? 0n) + debit - credit',
      'BigInt(Number(balances.get(account) ?? 0n) + Number(debit) - Number(credit))',
    ),
    killedBy: '05.1',
    diagnosis: 'rounds-large-amounts',
  },
  {
    name: 'nobody-pays-oneself',
    misconception: 'An entry needs two people.',
    edits: inLedger(
      "isTheft ? 'unauthorised'",
      "isTheft || changes.every(([account]) => account === entry.author) ? 'unauthorised'",
    ),
    killedBy: '05.3',
    diagnosis: 'objects-to-a-fair-entry',
  },

  // What an author could know (05.4, 05.5).
  {
    name: 'direct-links-only',
    misconception: 'An author knows the entries that it links to.',
    edits: inPast('for (const link of entry.links) past.add(link);', ''),
    killedBy: '05.4',
    diagnosis: 'misses-an-entry',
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
    diagnosis: 'state-outside-create',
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
  },
  {
    name: 'past-in-numbers',
    misconception: 'I add up with numbers, and make a bigint of the result.',
    edits: inPast(
      'return balancesOf(counting).get(account) ?? 0n;',
      'const changes = counting.map((entry) => Number(balancesOf([entry]).get(account) ?? 0n));\n      return BigInt(changes.reduce((sum, change) => sum + change, 0));',
    ),
    killedBy: '05.4',
    diagnosis: 'rounds-large-amounts',
  },
  {
    name: 'number-from-the-id',
    misconception: 'The id says which entry of its author it is.',
    edits: inPast('if (counts) counting', "if (counts && Number(id.split('#')[1]) > 0) counting"),
    killedBy: '05.4',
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
    diagnosis: 'takes-links-out',
  },

  // Verdicts of entries that come in order (05.6).
  {
    name: 'judged-by-all-that-is-held',
    misconception: 'My ledger knows the balances, so it can judge by them.',
    edits: inLedger(
      'past.balance(links, author)',
      '(links && balancesOf(accepted).get(author)) ?? 0n',
    ),
    killedBy: '05.6',
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'both-balances-must-do',
    misconception: 'It is safer to look at the past and at what my ledger has.',
    edits: inLedger(
      'after < -limitOf(entry)',
      'after < -limitOf(entry) || (balancesOf([...accepted, entry]).get(author) ?? 0n) < -limitOf(entry)',
    ),
    killedBy: '05.6',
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
    diagnosis: 'refuses-too-much',
  },
  {
    name: 'no-limit-at-0',
    misconception: 'If there is a limit, I check it.',
    edits: inLedger('(after < -limitOf', '(limitOf(entry) > 0n && after < -limitOf'),
    killedBy: '05.6',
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
    killedBy: '05.6',
    diagnosis: 'accepts-too-much',
  },
  {
    name: 'everybody-within-the-limit',
    misconception: 'Nobody in an entry may owe more than the limit.',
    edits: inLedger(
      '(after < -limitOf(entry)',
      '(after < -limitOf(entry) || entry.lines.some(({ account }) => account !== author && past.balance(links, account) + (balancesOf([entry]).get(account) ?? 0n) < -limitOf(entry))',
    ),
    killedBy: '05.6',
    diagnosis: 'refuses-too-much',
  },
  {
    name: 'author-from-the-id',
    misconception: 'The name in front of # is the author.',
    edits: inLedger('past.balance(links, author)', "past.balance(links, entry.id.split('#')[0]!)"),
    killedBy: '05.6',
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

  // Waiting, copies and balances (05.7, 05.8).
  {
    name: 'one-arrival-one-decision',
    misconception: 'add decides the entry that it was given.',
    edits: inLedger(
      'for (let next = ready(); next; next = ready()) {',
      'const next = ready();\n      if (next) {',
    ),
    killedBy: '05.7',
    diagnosis: 'waits-too-long',
  },
  {
    name: 'never-waits',
    misconception: 'An entry is judged when it comes.',
    edits: inLedger('links.every((id) => decided.has(id))', 'links.length >= 0'),
    killedBy: '05.7',
    diagnosis: 'decides-too-early',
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
    diagnosis: 'state-outside-create',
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

  // Wrong answers to its questions (05.9, 05.10).
  {
    name: 'everybody-knows-everything',
    misconception: 'An entry is judged by all entries before it.',
    edits: inAnswers('const past = new Set(links);', 'const past = new Set(accepted);'),
    killedBy: '05.9',
    diagnosis: 'trace-verdict-wrong',
  },
  {
    name: 'both-orders-are-the-same',
    misconception: 'An author over the limit shows the fault.',
    edits: inAnswers('second: [1, 3, 2]', 'second: [1, 2, 3]'),
    killedBy: '05.10',
    diagnosis: 'witness-too-weak',
  },
];
