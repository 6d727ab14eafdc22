/** The parameters of `council.propose`, and their conversion to a decision on which the stewards can vote. */
import * as z from 'zod';
import type { Decision } from '#contracts/certificates.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { MEMO_BYTES_MAX } from '#contracts/records.ts';
import { STEWARDS_MAX } from '#contracts/certificates.ts';
import { formatAmount, parseAmount } from '../shared/amounts.ts';
import { idPrefix, onlyOne } from '../shared/entries.ts';
import { people, currency, currencyOf, person } from '../shared/method.ts';
import { disputedUnits } from './gist.ts';
import { grantDecisionOf, grantWish } from './grants.ts';
import { currencyWish } from './currencies.ts';
import { keyOf, keysIn, memberOf } from './member.ts';
import { memberWish, membersWish, newcomersWish } from './members.ts';
import { replaceWish } from './replacements.ts';

/** What a steward may ask the council to decide. With `anyway`, the steward confirms an unusual proposal. */
export const wish = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('checkpoint'),
    /** A currency that was added after the founding. The founding currencies share one checkpoint. */
    currency,
    deciding: z.array(idPrefix).max(64).optional(),
    anyway: z.boolean().optional(),
  }),
  grantWish,
  z.strictObject({
    kind: z.literal('ruling'),
    dispute: idPrefix,
    from: person,
    to: person,
    amount: z.string().max(64),
    reason: z
      .string()
      .min(1)
      .refine(
        (text) => Buffer.byteLength(text) <= MEMO_BYTES_MAX,
        `at most ${MEMO_BYTES_MAX} bytes`,
      ),
    anyway: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal('stewards'),
    stewards: z.array(people).min(1).max(64),
    quorum: z.int().min(1),
    anyway: z.boolean().optional(),
  }),
  replaceWish,
  memberWish,
  membersWish,
  newcomersWish,
  currencyWish,
]);
/**
 * The requests that need a single decision. The others begin with a notice (a decision about a new name, currency or
 * key), and further decisions follow it.
 */
type Wish = Exclude<
  z.infer<typeof wish>,
  { readonly kind: 'replace' | 'member' | 'members' | 'newcomers' | 'currency' }
>;

const ids = (node: Node, prefixes: readonly string[]) => {
  const topics = node.network.genesis.currencies.map(({ name }) => ledgerTopic(name));
  const held = topics.flatMap((topic) => node.knowledge(topic).ordered());
  return prefixes.map((prefix) =>
    onlyOne(
      held.filter((id) => id.startsWith(prefix)),
      {
        what: `entry ${prefix}`,
        unknown: 'entry_unknown',
        ambiguous: 'entry_ambiguous',
        signedBy: prefix,
      },
      (id) => id,
    ),
  );
};

const checkpointOf = (node: Node, asked: Extract<Wish, { readonly kind: 'checkpoint' }>) => {
  const found = ids(node, asked.deciding ?? []);
  const failed = found.find((each) => !each.ok);
  if (failed && !failed.ok) return failed;
  const chosen = found.flatMap((each) => (each.ok ? [each.value] : []));
  if (asked.currency === undefined) return node.decisions.checkpoint(chosen);
  const named = currencyOf(node, asked.currency);
  return named.ok
    ? node.decisions.checkpoint(chosen, named.value.name)
    : refused('usage', `propose checkpoint: ${named.reason}`);
};

const rulingOf = (node: Node, asked: Extract<Wish, { readonly kind: 'ruling' }>) => {
  const all = node.network.genesis.currencies.flatMap(({ name, decimals }) =>
    node.disputes(ledgerTopic(name)).map((view) => ({ view, name, decimals })),
  );
  const found = onlyOne(
    all.filter(({ view }) => view.dispute.id.startsWith(asked.dispute)),
    {
      what: `dispute ${asked.dispute}`,
      unknown: 'dispute_unknown',
      ambiguous: 'dispute_ambiguous',
      signedBy: asked.dispute,
    },
    ({ view }) => view.dispute.id,
  );
  if (!found.ok) {
    return refused(found.status, `${found.reason}: "npm run node disputes" shows their ids`);
  }
  const { view, name, decimals } = found.value;
  const { dispute } = view;
  const [from, to] = [keyOf(node, asked.from), keyOf(node, asked.to)];
  if (!from.ok) return from;
  if (!to.ok) return to;
  if (from.value === to.value) return refused('person_self', 'a ruling moves between two accounts');
  const amount = parseAmount(asked.amount, decimals);
  if (!amount.ok) return amount;
  const disputed = disputedUnits(node, view);
  if (disputed > 0n && amount.value > disputed && !asked.anyway) {
    return refused(
      'ruling_above_entry',
      `the entry was ${formatAmount(disputed, decimals)} ${name}, and this ruling moves ${formatAmount(amount.value, decimals)}. If that is meant, add "anyway"`,
    );
  }
  return node.decisions.ruling({
    kind: 'ruling',
    topic: dispute.topic,
    dispute: dispute.id,
    accounts: [
      { account: to.value, debit: String(amount.value) },
      { account: from.value, credit: String(amount.value) },
    ],
    reason: asked.reason,
  });
};

const stewardsOf = (node: Node, asked: Extract<Wish, { readonly kind: 'stewards' }>) => {
  const stewards: Did[] = [];
  for (const name of keysIn(node, asked.stewards, STEWARDS_MAX)) {
    const found = memberOf(node, name);
    if (!found.ok) return found;
    stewards.push(found.value);
  }
  return accepted<Decision>({ kind: 'stewards', stewards, quorum: asked.quorum });
};

/** The decision that a steward asks for. */
export const decisionOf = (node: Node, asked: Wish) => {
  switch (asked.kind) {
    case 'checkpoint':
      return checkpointOf(node, asked);
    case 'grant':
      return grantDecisionOf(node, asked);
    case 'ruling':
      return rulingOf(node, asked);
    case 'stewards':
      return stewardsOf(node, asked);
  }
};
