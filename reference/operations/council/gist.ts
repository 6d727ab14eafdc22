/**
 * Describes a decision of the stewards in words, with names and amounts. A steward reads this text (the gist) before a
 * vote, and members read it afterwards.
 */
import type {
  Checkpoint,
  Decision,
  GrantDecision,
  Ruling,
  StewardsDecision,
} from '#contracts/certificates.ts';
import type { Grant } from '#contracts/genesis.ts';
import { currencyIn, type Did } from '#contracts/identifiers.ts';
import type { DisputeView, Node } from '#contracts/node.ts';
import { isObjection, meaningOf } from '#contracts/objections.ts';
import type { DisputeBody } from '#contracts/records.ts';
import { NO_DISPUTE } from '#reference/layers/council/notices.ts';
import { movesBalance } from '#reference/layers/council/replacements.ts';
import { counted } from '#reference/terminal/printable.ts';
import { choicesIn } from '../credit/branches.ts';
import { NO_END } from '../credit/leases.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';
import { creditWords, noticeGist } from './notices.ts';

/** Names of people. */
export const named = (node: Node, dids: readonly Did[]): readonly string[] =>
  dids.map((did) => nameOf(did, node.network.genesis));

/** A text of the node, with names in place of DIDs. */
export const withNamesIn = (node: Node, text: string): string =>
  text.replaceAll(/did:key:\w+/g, (did) => nameOf(did as Did, node.network.genesis));

const checkpointGist = (node: Node, checkpoint: Checkpoint, number?: number): string => {
  const final = `make payments final (${counted(checkpoint.count, 'record')} in total)`;
  const choices = choicesIn(node, checkpoint, number);
  const forks = choices.length === 1 ? 'a fork' : `${choices.length} forks`;
  return choices.length === 0
    ? final
    : `${final} and decide ${forks}: ${choices.join('. In another fork, ')}`;
};

/** In a decision with more grants, those with equal terms share a clause. */
const CLAUSES_MAX = 3;

/** Describes a grant, and names everybody who gets credit. */
const grantGist = (node: Node, { grants }: GrantDecision): string => {
  const termsOf = (grant: Grant): string =>
    `${creditWords(node, grant)}${grant.untilSequence === NO_END ? '' : `, up to record ${grant.untilSequence}`}`;
  const groups =
    grants.length <= CLAUSES_MAX
      ? grants.map((grant) => [grant])
      : [...new Set(grants.map(termsOf))].map((terms) =>
          grants.filter((each) => termsOf(each) === terms),
        );
  const clauses = groups.map((group) => {
    const names = named(
      node,
      group.map(({ account }) => account),
    );
    return `${names.join(', ')} may owe ${termsOf(group[0]!)}${group.length > 1 ? ' each' : ''}`;
  });
  return clauses.join('; ');
};

/** How much the disputed entry moved for its filer, in minor units; 0 if only the reason names that entry. */
export const disputedUnits = (node: Node, { dispute, record }: DisputeView): bigint => {
  const { entry } = meaningOf(record.body as DisputeBody);
  const rows = node.history(dispute.topic, dispute.filer);
  const change = rows.find((row) => row.record.id === entry)?.change ?? 0n;
  return change < 0n ? -change : change;
};

/** Who gains and who loses how much, and why. */
const rulingGist = (node: Node, ruling: Ruling): string => {
  const { topic, accounts, dispute } = ruling;
  const currency = currencyIn(topic);
  const { genesis } = node.network;
  // A steward may name a currency that does not exist. Its amounts are then shown in minor units.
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
  const reason = movesBalance(ruling) ? 'the balance of a replaced key moves' : ruling.reason;
  return `${lines.join(', ')} ${currency}${isAbout ? `, dispute ${dispute.slice(0, 16)}${entry}` : ''}: ${reason}`;
};

/** A list of stewards does not show who is missing from it, so the text compares it with the list before. */
const stewardsGist = (
  node: Node,
  { stewards, quorum }: StewardsDecision,
  number = Infinity,
): string => {
  const { stewards: before } =
    node.council
      .certificates()
      .slice(0, number - 1)
      .map(({ proposal }) => proposal.body.decision)
      .findLast((decision) => decision.kind === 'stewards') ?? node.network.genesis;
  const changed = (label: string, dids: readonly Did[], others: readonly Did[]): string[] => {
    const only = dids.filter((did) => !others.includes(did));
    return only.length > 0 ? [`${label}: ${named(node, only).join(', ')}`] : [];
  };
  return [
    `the stewards are ${named(node, stewards).join(', ')}`,
    `a decision needs ${counted(quorum, 'vote')}`,
    ...changed('new', stewards, before),
    ...changed('no longer a steward', before, stewards),
  ].join('; ');
};

/**
 * The subject of a decision. Notices (about a new name, currency or key) and decisions about an added currency are
 * rulings only in their form.
 */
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

/** What a decision would do as the next certificate. With a `number`, what it has done as that certificate. */
export const gist = (node: Node, decision: Decision, number?: number): string => {
  const carried = node.decisions.carriedBy(decision);
  if (carried) {
    return `only in ${String(node.council.noticeIn(decision)?.body['currency'])}: ${gist(node, carried, number)}`;
  }
  switch (decision.kind) {
    case 'checkpoint':
      return checkpointGist(node, decision, number);
    case 'grant':
      return grantGist(node, decision);
    case 'ruling':
      return noticeGist(node, decision, number !== undefined) ?? rulingGist(node, decision);
    case 'stewards':
      return stewardsGist(node, decision, number);
  }
};
