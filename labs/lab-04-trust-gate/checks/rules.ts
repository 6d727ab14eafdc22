/**
 * Checks 04.1 and 04.2 (access control): `classOf` maps a trust score to its class, and `mayEnter` decides who may take
 * part in a topic.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { TRUST_CLASSES, type Peer, type Rule, type TrustClass } from '#given/lab-04-trust-gate';
import {
  AWKWARD_STRINGS,
  BEYOND,
  CONFUSABLE,
  INHERITED_NAMES,
} from '#labs/harness/checks/awkward.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { classOf, mayEnter } from '../reference.ts';
import { nameOf, quoted } from './story.ts';

const textOf = (value: unknown): string => (typeof value === 'string' ? value : literalOf(value));

const THRESHOLDS = [0.1, 0.4, 0.7];

const classCheck: Check = check({
  id: '04.1',
  law: 'Each score has one class, and a threshold belongs to the class above it',
  points: 4,
  place: { file: 'trust.ts', symbol: 'classOf' },
  inputs: ({ random }): readonly number[] => [
    0,
    1,
    ...THRESHOLDS,
    0.0999,
    0.3999,
    0.6999,
    ...Array.from({ length: 12 }, () => random.integer(1_001) / 1_000),
    0.099999999999,
    0.399999999999,
    0.699999999999,
    1e-7,
    // The last numbers below the thresholds, and the whole range.
    0.09999999999999999,
    0.39999999999999997,
    0.6999999999999998,
    ...Array.from({ length: 19 }, (_, index) => (index + 1) / 20),
  ],
  observe: (parts, score: number) =>
    textOf((parts['trust']!['classOf'] as (score: number) => unknown)(score)),
  judge(score, shown): Finding | undefined {
    const right = classOf(score);
    if (shown === right) return undefined;
    const isThreshold = THRESHOLDS.includes(score);
    return {
      diagnosis: isThreshold ? 'border-belongs-below' : 'another-class',
      headline: `classOf returns the wrong class for a score of ${score}`,
      input: `classOf(${score})`,
      saw: shown,
      expected: right,
      because: isThreshold
        ? `${right} begins at ${score}, so this score belongs to it`
        : 'Known begins at 0.1, Partner at 0.4, and Federated at 0.7',
    };
  },
  inputText: (score) => `classOf(${score})`,
  proves: (count) => `${count} scores, with the three thresholds`,
});

interface Guest {
  readonly rule?: Rule;
  readonly peer: Peer;
  readonly trust: TrustClass;
}

/** Casts an unknown rule, such as a newer version might write, to the type `Rule`. */
const later = (rule: object): Rule => rule as Rule;

const RULES: readonly (Rule | undefined)[] = [
  { access: 'Public' },
  { access: 'Private', allowed: ['ann', 'ben'] },
  { access: 'Private', allowed: [] },
  ...TRUST_CLASSES.map((minTrust): Rule => ({ access: 'TrustGated', minTrust })),
  undefined,
  later({ access: 'Members' }),
  { access: 'Private', allowed: ['zoe', 'dora', 'cleo'] },
];

/** Unknown rules that look like known ones. The node validates its rules, so these never reach `mayEnter` there. */
const ODD_RULES: readonly Rule[] = [
  ...['Steward', '', 'known', 'Know', 'KnownWell', '0', 'length', ...INHERITED_NAMES].map(
    (minTrust) => ({ access: 'TrustGated', minTrust }),
  ),
  ...['public', 'PublicRead', ...INHERITED_NAMES].map((access) => ({ access })),
  ...['Members', '', 'private', 'PrivateVote'].map((access) => ({ access, allowed: ['ann'] })),
  ...['Elected', 'trustgated', 'TrustGatedPaid'].map((access) => ({
    access,
    minTrust: 'Isolated',
  })),
].map(later);

const guestOf = (peer: Peer, ...allowed: readonly Peer[]): Guest => ({
  rule: { access: 'Private', allowed },
  peer,
  trust: 'Federated',
});

const MEMBERS = Array.from({ length: BEYOND.bits8 }, (_, index) => `member-${index + 1}`);

/** Peers with unusual names. They cannot occur in the node, where every name is a DID and all DIDs have one length. */
const ODD_GUESTS: readonly Guest[] = [
  ...AWKWARD_STRINGS.flatMap((peer): readonly Guest[] => [
    guestOf(peer, peer),
    guestOf(peer, 'ann', 'ben'),
    { rule: { access: 'Public' }, peer, trust: 'Isolated' },
    { rule: { access: 'TrustGated', minTrust: 'Known' }, peer, trust: 'Known' },
  ]),
  // A key must not be confused with a similar key, or with a list of keys.
  ...[...Object.values(CONFUSABLE), ['ann', ' ann'], ['1', '01'], ['ann', 'a.n']].flatMap(
    ([first, second]) => [
      guestOf(first, second),
      guestOf(second, first),
      guestOf(first, second, first),
    ],
  ),
  guestOf('ann,ben', 'ann', 'ben'),
  guestOf('ann', 'ann,ben'),
  guestOf('ann', '*'),
  guestOf('ann', 'ann', 'ann'),
];

const NAMES_TOLD_MAX = 4;

const ruleText = (rule: Rule | undefined): string => {
  if (!rule) return 'undefined';
  const listText = (names: readonly string[]): string =>
    names.length > NAMES_TOLD_MAX
      ? `[${quoted(names[0]!)}, ..., ${quoted(names.at(-1)!)}]`
      : `[${names.map(quoted).join(', ')}]`;
  const fields = Object.entries<string | readonly string[]>(rule).map(
    ([name, value]) => `${name}: ${typeof value === 'string' ? quoted(value) : listText(value)}`,
  );
  return `{ ${fields.join(', ')} }`;
};

const guestText = ({ rule, peer, trust }: Guest): string =>
  `mayEnter(${ruleText(rule)}, ${quoted(peer)}, '${trust}')`;

const whyOf = ({ rule, peer }: Guest): Pick<Finding, 'diagnosis' | 'because'> => {
  switch (rule?.access) {
    case 'Public':
      return { diagnosis: 'public-is-closed', because: 'a public topic is open to everybody' };
    case 'Private':
      return {
        diagnosis: 'private-by-class',
        because: `only the names in the list count, and ${nameOf(peer)} is ${rule.allowed.includes(peer) ? '' : 'not '}one of them`,
      };
    case 'TrustGated':
      return TRUST_CLASSES.includes(rule.minTrust)
        ? {
            diagnosis: 'wrong-order-of-classes',
            because: `it is open from ${rule.minTrust} upwards`,
          }
        : {
            diagnosis: 'unknown-class-is-open',
            because: `your version knows no class ${nameOf(rule.minTrust)}`,
          };
    default:
      return {
        diagnosis: 'unknown-rule-is-open',
        because: 'without a rule that your version knows, nobody is allowed',
      };
  }
};

const topicCheck: Check = check({
  id: '04.2',
  law: 'Access control fails closed: what no rule allows is refused',
  points: 8,
  place: { file: 'trust.ts', symbol: 'mayEnter' },
  inputs: (): readonly Guest[] => [
    ...RULES.flatMap((rule) =>
      ['ann', 'cleo'].flatMap((peer) =>
        TRUST_CLASSES.map((trust): Guest => ({ ...(rule && { rule }), peer, trust })),
      ),
    ),
    guestOf(MEMBERS.at(-1)!, ...MEMBERS),
  ],
  probes: [
    {
      name: 'odd-rule',
      inputs: () => ODD_RULES.map((rule): Guest => ({ rule, peer: 'ann', trust: 'Federated' })),
      text: ({ rule }) =>
        `mayEnter fails for the unknown ${rule?.access === 'TrustGated' ? `class '${rule.minTrust}'` : `access '${rule?.access}'`}`,
    },
    {
      name: 'odd-name',
      inputs: () => ODD_GUESTS,
      text: ({ peer }) => `mayEnter mistakes the name ${quoted(peer)}`,
    },
  ],
  observe: (parts, { rule, peer, trust }: Guest) =>
    textOf((parts['trust']!['mayEnter'] as (...given: unknown[]) => unknown)(rule, peer, trust)),
  judge(guest, shown): Finding | undefined {
    const { rule, peer, trust } = guest;
    const right = mayEnter(rule, peer, trust);
    if (shown === String(right)) return undefined;
    const { diagnosis, because } = whyOf(guest);
    const input = guestText(guest);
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
        ? `${nameOf(peer)}, who is ${trust}, is refused in a topic that is open to this peer`
        : `${nameOf(peer)}, who is ${trust}, gets into a topic that is closed to this peer`,
      input,
      saw: shown,
      expected: String(right),
      because,
    };
  },
  inputText: guestText,
  proves: (count) =>
    `${count} calls for public, private and trust-gated topics, and for topics with unknown rules`,
});

export const ruleChecks: readonly Check[] = [classCheck, topicCheck];
