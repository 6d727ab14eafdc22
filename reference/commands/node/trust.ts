/** The command `node trust`: shows whom this node trusts and why, and sets its own trust score for a peer. */
import { Fault } from '#contracts/faults.ts';
import { ATTESTATION_DAYS_DEFAULT, ATTESTATION_DAYS_MAX } from '#contracts/node.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { conductText, short, toldTo } from '#reference/operations/shared/phrases.ts';
import { table, time } from '#reference/terminal/text.ts';
import { wholeNumber } from '#reference/terminal/words.ts';
import { peopleTable } from './people-table.ts';
import { choice, question } from './subcommand.ts';

type Trusted = ResultOf<'trust.list'>[number];

const until = (expiresAt: number | null | undefined): string =>
  typeof expiresAt === 'number' ? `until ${time(expiresAt).slice(0, 10)} UTC` : 'since the genesis';

/** The source of a score, in a few words: this node's own rating, or else the peer that vouches best. */
const why = ({ direct, vouchers: [best, ...others], score }: Trusted): string => {
  if (direct && direct.score >= score) return `own score, ${until(direct.expiresAt)}`;
  if (!best) return 'nobody vouches';
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  return `vouched by ${best.by}${more}, ${until(best.expiresAt)}`;
};

/**
 * Shortens DIDs only if everybody has a name. A peer without one may have no account, and then commands need its whole
 * DID.
 */
const tableFor = (trusted: readonly Trusted[]): typeof peopleTable =>
  trusted.some(({ name }) => name.startsWith('...')) ? table : peopleTable;

const printList = (trusted: readonly Trusted[]): readonly string[] =>
  trusted.length > 0
    ? tableFor(trusted)(
        ['who', 'score', 'class', 'because', 'conduct', 'did'],
        trusted.map((each) => [
          each.name,
          each.score,
          each.class,
          why(each),
          conductText(each.conduct),
          each.did,
        ]),
      )
    : ['this node trusts nobody yet'];

/** The lines about one person, with every rating of that person. */
const printOne = ({
  name,
  did,
  score,
  class: trustClass,
  conduct,
  direct,
  vouchers,
}: Trusted): readonly string[] => [
  `${name}  ${did}`,
  `score ${score}, ${trustClass}; conduct ${conductText(conduct)}`,
  direct ? `own score: ${direct.score}, ${until(direct.expiresAt)}` : 'no own score',
  ...vouchers.map(
    (each) => `${each.by} says ${each.score}, ${until(each.expiresAt)}: worth ${each.worth} here`,
  ),
  ...(vouchers.length > 0 ? [] : ['no trusted peer vouches']),
  ...(direct || vouchers.length > 0 || trustClass === 'Isolated'
    ? []
    : ['a member: Known by the credit it was granted']),
];

/** Parses a score in plain digits. It refuses an exponent, as in 1e-1, and a minus sign. */
const scoreOf = (text: string): number => {
  if (/^\d{1,6}(\.\d{1,9})?$/.test(text)) return Number(text);
  throw new Fault('usage', `trust: expected a score from 0 to 1, such as 0.6, got ${text}`);
};

export const trust = choice({
  name: 'trust',
  summary: 'shows how far this node trusts each peer',
  verbs: {
    '': question({ summary: 'everybody', method: 'trust.list', print: printList }),
    of: question({
      summary: 'shows the score of WHO, and its reasons',
      usage: 'WHO',
      restMin: 1,
      restMax: 1,
      method: 'trust.list',
      params: ({ rest: [who] }) => ({ who }),
      print: (found) => found.flatMap(printOne),
    }),
    set: question({
      summary: 'sets your trust in WHO, from 0 to 1',
      usage: 'WHO SCORE',
      restMin: 2,
      restMax: 2,
      words: {
        days: {
          value: 'N',
          summary: 'the score of "set" expires after N days',
          byDefault: String(ATTESTATION_DAYS_DEFAULT),
        },
      },
      method: 'trust.attest',
      params: (args) => ({
        who: args.rest[0]!,
        score: scoreOf(args.rest[1]!),
        days: wholeNumber(args, 'days', ATTESTATION_DAYS_DEFAULT, [1, ATTESTATION_DAYS_MAX]),
      }),
      print: ({ name, score, direct, class: trustClass, id, peers }) => [
        `you trust ${name} ${score}, ${until(direct?.expiresAt)}: ${trustClass}; record ${short(id)}`,
        toldTo(peers),
      ],
    }),
  },
});
