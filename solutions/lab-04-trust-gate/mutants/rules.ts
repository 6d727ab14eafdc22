/** Mutants of lab 04: classes and topics (04.1, 04.2). */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inTrust = inFile('trust.ts');

export const ruleMutants: readonly Mutant[] = [
  {
    name: 'border-belongs-below',
    misconception: 'Partner is above 0.4.',
    edits: inTrust('score >= 0.4', 'score > 0.4'),
    killedBy: '04.1',
    diagnosis: 'border-belongs-below',
  },
  {
    name: 'rounds-the-score',
    misconception: 'Scores have three decimals.',
    edits: inTrust(
      "if (score >= 0.7) return 'Federated';",
      "score = Math.round(score * 1000) / 1000;\n  if (score >= 0.7) return 'Federated';",
    ),
    killedBy: '04.1',
    diagnosis: 'another-class',
  },
  {
    name: 'unknown-rule-is-open',
    misconception: 'A topic without a rule is open to everybody.',
    edits: inTrust(
      "if (rule?.access === 'Public') return true;",
      "if (!rule || rule.access === 'Public') return true;",
    ),
    killedBy: '04.2',
    diagnosis: 'unknown-rule-is-open',
    listedAs: ['A topic without'],
  },
  {
    name: 'unknown-class-is-open',
    misconception: 'indexOf gives the index of a class.',
    edits: inTrust(' || !TRUST_CLASSES.includes(rule.minTrust)', ''),
    killedBy: '04.2',
    diagnosis: 'unknown-class-is-open',
    remark: 'odd-rule',
  },
  {
    name: 'private-for-friends-too',
    misconception: 'I trust a Federated peer with everything.',
    edits: inTrust(
      'return rule.allowed.includes(peer);',
      "return rule.allowed.includes(peer) || trust === 'Federated';",
    ),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
  },
  {
    name: 'classes-by-alphabet',
    misconception: 'Two words can be compared.',
    edits: inTrust(
      'TRUST_CLASSES.indexOf(trust) >= TRUST_CLASSES.indexOf(rule.minTrust)',
      'trust >= rule.minTrust',
    ),
    killedBy: '04.2',
    diagnosis: 'wrong-order-of-classes',
  },
  {
    name: 'known-field-is-enough',
    misconception: 'A rule with a list of names is a rule for these names.',
    edits: inTrust("rule?.access === 'Private'", "rule && 'allowed' in rule"),
    killedBy: '04.2',
    diagnosis: 'unknown-rule-is-open',
    remark: 'odd-rule',
  },
  {
    name: 'names-as-text',
    misconception: 'The name is somewhere in the list.',
    edits: inTrust('rule.allowed.includes(peer)', "rule.allowed.join(' ').includes(peer)"),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
    remark: 'odd-name',
  },
  {
    name: 'empty-list-is-open',
    misconception: 'A list without names excludes nobody.',
    edits: inTrust(
      'return rule.allowed.includes(peer);',
      'return rule.allowed.length === 0 || rule.allowed.includes(peer);',
    ),
    killedBy: '04.2',
    diagnosis: 'private-by-class',
  },
  {
    name: 'says-nothing',
    misconception: 'A rule that I do not know needs no answer.',
    edits: inTrust(
      '!TRUST_CLASSES.includes(rule.minTrust)) return false;',
      '!TRUST_CLASSES.includes(rule.minTrust)) return undefined as never;',
    ),
    killedBy: '04.2',
    diagnosis: 'no-answer',
  },
  {
    name: 'public-for-friends',
    misconception: 'An Isolated peer gets in nowhere.',
    edits: inTrust("'Public') return true;", "'Public') return trust !== 'Isolated';"),
    killedBy: '04.2',
    diagnosis: 'public-is-closed',
  },
];
