/** What the council can decide: a decision from what a steward asks for, and a decision in a few words. */
import * as z from 'zod';
import type { Decision, Ruling } from '#contracts/certificates.ts';
import { currencyIn, ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { DisputeView, Node } from '#contracts/node.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { isObjection, meaningOf } from '#contracts/objections.ts';
import { MEMO_BYTES_MAX, type DisputeBody } from '#contracts/records.ts';
import { NO_DISPUTE } from '#reference/layers/council/notices.ts';
import { STEWARDS_MAX } from '#contracts/certificates.ts';
import { counted } from '#reference/terminal/printable.ts';
import { formatAmount, parseAmount } from '../amounts.ts';
import { idPrefix, onlyOne } from '../entries.ts';
import { people, peopleIn, currency, currencyOf, person, who } from '../method.ts';
import { nameOf, someOf } from '../people.ts';
import { grantDecisionOf, grantGist, grantWish } from './grants.ts';
import { currencyWish } from './currencies.ts';
import { memberOf } from './member.ts';
import { memberWish, membersWish, newcomersWish } from './members.ts';
import { noticeGist } from './notices.ts';
import { replaceWish } from './replacements.ts';

/** What a steward may ask the council to decide. With `anyway`, the steward confirms an unusual proposal. */
export const wish = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('checkpoint'),
    /** An added currency. The founding ones have one checkpoint. */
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
    reason: z.string().min(1).refine((text) => Buffer.byteLength(text) <= MEMO_BYTES_MAX, `at most ${MEMO_BYTES_MAX} bytes`), // prettier-ignore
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
/** What one decision does. The others take a notice, and more decisions follow. */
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

/** How much the disputed entry moved for its filer, in minor units; 0 if only the reason names that entry. */
const disputedUnits = (node: Node, { dispute, record }: DisputeView): bigint => {
  const { entry } = meaningOf(record.body as DisputeBody);
  const rows = node.history(dispute.topic, dispute.filer);
  const change = rows.find((row) => row.record.id === entry)?.change ?? 0n;
  return change < 0n ? -change : change;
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
  const [from, to] = [who(node, asked.from), who(node, asked.to)];
  if (!from.ok) return from;
  if (!to.ok) return to;
  if (from.value === to.value) return refused('person_self', 'a ruling moves between two accounts');
  const amount = parseAmount(asked.amount, decimals);
  if (!amount.ok) return amount;
  const disputed = disputedUnits(node, view);
  if (disputed > 0n && amount.value > disputed && !asked.anyway) {
    return refused('ruling_above_entry', `the entry was ${formatAmount(disputed, decimals)} ${name}, and this ruling moves ${formatAmount(amount.value, decimals)}. If that is meant, add "anyway"`); // prettier-ignore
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
  for (const name of peopleIn(node, asked.stewards, STEWARDS_MAX)) {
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

/** Names of people. */
export const named = (node: Node, dids: readonly Did[]): readonly string[] =>
  dids.map((did) => nameOf(did, node.network.genesis));

/** A text of the node, with names in place of DIDs. */
export const withNamesIn = (node: Node, text: string): string =>
  text.replaceAll(/did:key:\w+/g, (did) => nameOf(did as Did, node.network.genesis));

/** Who gains and who loses how much, and why: what a steward has to know before a vote. */
const rulingGist = (node: Node, { topic, accounts, dispute, reason }: Ruling): string => {
  const currency = currencyIn(topic);
  const { genesis } = node.network;
  // A steward may name a currency that is none: then minor units are all there is to say.
  const known = node.currencies().find(({ name }) => name === currency);
  const decimals = known?.decimals ?? 0;
  const filed = known?.isFollowed
    ? node.disputes(topic).find((each) => each.dispute.id === dispute)
    : undefined;
  const disputed = filed ? disputedUnits(node, filed) : 0n;
  const entry = disputed > 0n ? ` (the entry was ${formatAmount(disputed, decimals)})` : '';
  const isAbout = filed ? isObjection(filed.record.body as DisputeBody) : dispute !== NO_DISPUTE;
  const lines = accounts.map(({ account, debit, credit }) => {
    const units = BigInt(debit ?? 0) - BigInt(credit ?? 0);
    return `${nameOf(account, genesis)} ${formatAmount(units, decimals, true)}`;
  });
  return `${someOf(lines)} ${currency}${isAbout ? `, dispute ${dispute.slice(0, 16)}${entry}` : ''}: ${reason}`;
};

/** What a decision is about. Notices, and decisions about an added currency, are rulings in their form only. */
export const subjectOf = (node: Node, decision: Decision): string => {
  const carried = node.decisions.carriedBy(decision);
  if (carried) return carried.kind;
  const notice = node.council.noticeIn(decision);
  if (!notice) return decision.kind;
  const { fact } = notice;
  if (!fact) return 'notice';
  if ('names' in fact) return fact.credit ? 'members' : 'names';
  return 'currency' in fact ? 'currency' : 'new key';
};

/** A decision in a few words. */
export const gist = (node: Node, decision: Decision): string => {
  const carried = node.decisions.carriedBy(decision);
  if (carried) {
    return `only in ${String(node.council.noticeIn(decision)?.body['currency'])}: ${gist(node, carried)}`;
  }
  switch (decision.kind) {
    case 'checkpoint':
      return `make payments final (${counted(decision.count, 'record')} in total)`;
    case 'grant':
      return grantGist(node, decision);
    case 'ruling':
      return noticeGist(node, decision) ?? rulingGist(node, decision);
    case 'stewards':
      return `the stewards are ${named(node, decision.stewards).join(', ')}; a decision needs ${counted(decision.quorum, 'vote')}`;
  }
};
