/** 04.1 and 04.2: the class of a score, and who may take part in a topic. */
import { check, type Check, type Finding } from '#checkpoint';
import { TRUST_CLASSES, type Peer, type Rule, type TrustClass } from '#given/lab-04-trust-gate';
import { classOf, mayEnter } from '../reference.ts';

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? 'undefined').slice(0, 80);

const BORDERS = [0.1, 0.4, 0.7];

const classCheck: Check = check({
  id: '04.1',
  law: 'Each score has one class, and a threshold belongs to the class above it',
  points: 4,
  place: { file: 'trust.ts', symbol: 'classOf' },
  inputs: ({ random }): readonly number[] => [
    0,
    1,
    ...BORDERS,
    0.0999,
    0.3999,
    0.6999,
    ...Array.from({ length: 12 }, () => random.integer(1_001) / 1_000),
  ],
  observe: (parts, score: number) =>
    textOf((parts['trust']!['classOf'] as (score: number) => unknown)(score)),
  judge(score, shown): Finding | undefined {
    const right = classOf(score);
    if (shown === right) return undefined;
    const isBorder = BORDERS.includes(score);
    return {
      diagnosis: isBorder ? 'border-belongs-below' : 'another-class',
      headline: `A score of ${score} has another class`,
      input: `classOf(${score})`,
      saw: shown,
      expected: right,
      because: isBorder
        ? `${right} begins at ${score}, so this score belongs to it`
        : 'Known begins at 0.1, Partner at 0.4, and Federated at 0.7',
    };
  },
  inputText: (score) => `classOf(${score})`,
  proves: (count) => `${count} scores, with the three borders`,
});

interface Guest {
  readonly rule?: Rule;
  readonly peer: Peer;
  readonly trust: TrustClass;
}

/** A rule that only a newer version would write. */
const later = (rule: object): Rule => rule as Rule;

const RULES: readonly (Rule | undefined)[] = [
  { access: 'Public' },
  { access: 'Private', allowed: ['ann', 'ben'] },
  { access: 'Private', allowed: ['anna', 'ben'] },
  { access: 'Private', allowed: [] },
  ...TRUST_CLASSES.map((minTrust): Rule => ({ access: 'TrustGated', minTrust })),
  undefined,
  later({ access: 'Members' }),
  later({ access: 'Members', allowed: ['ann'] }),
  later({ access: 'Elected', minTrust: 'Known' }),
  later({ access: 'TrustGated', minTrust: 'Steward' }),
];

const ruleText = (rule: Rule | undefined): string => {
  if (!rule) return 'undefined';
  const text = JSON.stringify(rule)
    .replace(/"(\w+)":/g, '$1: ')
    .replaceAll('"', "'");
  return text.replaceAll(',', ', ').replace('{', '{ ').replace('}', ' }');
};

const whyOf = ({ rule, peer }: Guest): readonly [diagnosis: string, because: string] => {
  switch (rule?.access) {
    case 'Public':
      return ['public-is-closed', 'a public topic is open to everybody'];
    case 'Private':
      return [
        'private-by-class',
        `only the names in the list count, and ${peer} is ${rule.allowed.includes(peer) ? '' : 'not '}one of them`,
      ];
    case 'TrustGated':
      return TRUST_CLASSES.includes(rule.minTrust)
        ? ['wrong-order-of-classes', `it is open from ${rule.minTrust} upwards`]
        : ['unknown-class-is-open', `your version knows no class ${textOf(rule.minTrust)}`];
    default:
      return ['unknown-rule-is-open', 'nobody is known to be allowed here'];
  }
};

const topicCheck: Check = check({
  id: '04.2',
  law: 'Access control fails closed: what no rule allows is refused',
  points: 8,
  place: { file: 'trust.ts', symbol: 'mayEnter' },
  inputs: (): readonly Guest[] =>
    RULES.flatMap((rule) =>
      ['ann', 'cleo'].flatMap((peer) =>
        TRUST_CLASSES.map((trust): Guest => ({ ...(rule && { rule }), peer, trust })),
      ),
    ),
  observe: (parts, { rule, peer, trust }: Guest) =>
    textOf((parts['trust']!['mayEnter'] as (...given: unknown[]) => unknown)(rule, peer, trust)),
  judge(guest, shown): Finding | undefined {
    const { rule, peer, trust } = guest;
    const right = mayEnter(rule, peer, trust);
    if (shown === String(right)) return undefined;
    const [diagnosis, because] = whyOf(guest);
    const input = `mayEnter(${ruleText(rule)}, '${peer}', '${trust}')`;
    if (shown !== 'true' && shown !== 'false') {
      return {
        diagnosis: 'no-answer',
        headline: 'mayEnter returns neither true nor false',
        input,
        saw: shown,
        expected: String(right),
        because,
      };
    }
    return {
      diagnosis,
      headline: right
        ? `${peer}, who is ${trust}, is refused in a topic that is open to this peer`
        : `${peer}, who is ${trust}, gets into a topic that is closed to this peer`,
      input,
      saw: shown,
      expected: String(right),
      because,
    };
  },
  inputText: ({ rule, peer, trust }) => `mayEnter(${ruleText(rule)}, '${peer}', '${trust}')`,
  proves: (count) =>
    `${count} visits to public, private and gated topics, and to topics with unknown rules`,
});

export const ruleChecks: readonly Check[] = [classCheck, topicCheck];
