/** Mutants of the sums, and of what the lines of an entry show. */
import { inFile, NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inLedger = inFile('ledger.ts');

const SUM = 'changes.reduce((sum, [, change]) => sum + change, 0n) !== 0n';
const THEFT = 'changes.some(([account, change]) => change < 0n && account !== entry.author)';

export const lineMutants: readonly Mutant[] = [
  {
    name: 'debits-may-exceed-credits',
    misconception: 'It is bad if somebody loses hours. It is fine if somebody gets more.',
    edits: inLedger(SUM, SUM.replace('!== 0n', '< 0n')),
    killedBy: '05.2',
    isSlip: true,
    diagnosis: 'sides-differ',
    listedAs: ['It is fine if'],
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
    isSlip: true,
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
    listedAs: ['If both sides'],
  },
  {
    name: 'victim-as-a-truth-value',
    misconception: 'If find returns an account, that account is truthy.',
    edits: inLedger(
      'changes.some(([account, change]) => change < 0n && account !== entry.author)',
      'changes.find(([account, change]) => change < 0n && account !== entry.author)?.[0]',
    ),
    killedBy: '05.1',
    remark: 'odd-account',
    diagnosis: 'reads-accounts',
  },
  {
    name: 'theft-before-sums',
    misconception: 'It does not matter which fault I report.',
    edits: inLedger(
      `if (${SUM}) return 'unbalanced';`,
      `if (${SUM} && !${THEFT}) return 'unbalanced';`,
    ),
    killedBy: '05.3',
    isSlip: true,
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
    listedAs: ['A debit is what'],
  },
  {
    name: 'amounts-as-numbers',
    misconception: 'Hours are small, so a number holds them.',
    edits: inLedger(
      '(balances.get(account) ?? 0n) + debit - credit',
      'BigInt(Number(balances.get(account) ?? 0n) + Number(debit) - Number(credit))',
    ),
    killedBy: '05.8',
    isSlip: true,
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
    isSlip: true,
    diagnosis: 'objects-to-a-fair-entry',
  },
  {
    name: 'a-number-for-nothing',
    misconception: '0 and 0n are the same.',
    edits: inLedger(
      '(balances.get(account) ?? 0n)',
      '(balances.get(account) ?? (0 as unknown as bigint))',
    ),
    killedBy: '05.1',
    diagnosis: NO_RESULT,
    listedAs: ['Mixing `5`'],
  },
  {
    name: 'one-map-for-all-sums',
    misconception: 'One Map is enough if I empty it first.',
    edits: [
      ...inLedger('const balances = new Map<string, bigint>();', 'balances.clear();'),
      ...inLedger(
        'export const balancesOf',
        'const balances = new Map<string, bigint>();\n\nexport const balancesOf',
      ),
    ],
    killedBy: '05.1',
    remark: 'shared-sums',
    diagnosis: 'result-changes-later',
  },
  {
    name: 'author-as-a-prefix',
    misconception: 'An account that begins with the name of the author belongs to the author.',
    edits: inLedger('account !== entry.author', '!account.startsWith(entry.author)'),
    killedBy: '05.1',
    remark: 'odd-account',
    diagnosis: 'reads-accounts',
  },
  {
    name: 'sums-in-an-object',
    misconception: 'An object is as good as a Map.',
    edits: [
      ...inLedger('balances = new Map<string, bigint>()', 'balances: Record<string, bigint> = {}'),
      ...inLedger(
        'balances.set(account, (balances.get(account) ?? 0n) + debit - credit)',
        'balances[account] = (balances[account] ?? 0n) + debit - credit',
      ),
      ...inLedger('return balances;', 'return new Map(Object.entries(balances));'),
    ],
    killedBy: '05.1',
    remark: 'odd-account',
    diagnosis: NO_RESULT,
  },
  {
    name: 'one-line-for-each-account',
    misconception: 'An account is in one line of an entry.',
    edits: inLedger(
      '({ lines }) => lines)',
      '({ lines }) => [...new Map(lines.map((line) => [line.account, line])).values()])',
    ),
    killedBy: '05.1',
    isSlip: true,
    diagnosis: 'another-balance',
  },
  {
    name: 'no-gain-is-a-loss',
    misconception: 'Everybody but the author must gain.',
    edits: inLedger('change < 0n', 'change <= 0n'),
    killedBy: '05.3',
    isSlip: true,
    diagnosis: 'objects-to-a-fair-entry',
  },
  {
    name: 'one-line-has-no-sides',
    misconception: 'With fewer than two lines there is nothing to compare.',
    edits: inLedger(SUM, `entry.lines.length > 1 && ${SUM}`),
    killedBy: '05.2',
    remark: 'single-line',
    diagnosis: 'sides-differ',
  },
];
