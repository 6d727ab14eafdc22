/**
 * Describes an event of a node in a line for its member, such as who paid whom, or what the stewards (the members who
 * vote on final decisions) decided. It needs the records of the node for that.
 */
import { COUNCIL_TOPIC, type Certified, type VoteBody } from '#contracts/certificates.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import type { MergeDecision } from '#contracts/merge.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { tagOf } from '#contracts/ordering.ts';
import type { EntryBody, SignedRecord } from '#contracts/records.ts';
import { lookOf } from '#reference/layers/shared/names/names.ts';
import { gist } from '#reference/operations/council/gist.ts';
import { effectOfFork } from '#reference/operations/credit/branches.ts';
import { forkedKeys } from '#reference/operations/credit/forks.ts';
import { fingerprintOf } from '#reference/operations/joining/fingerprint.ts';
import {
  isRecent,
  isUnadmitted,
  requestsIn,
  TO_LIST,
  wishIn,
} from '#reference/operations/joining/requests.ts';
import { paidBy } from '#reference/operations/payments/in-words.ts';
import { decisionLine } from '#reference/operations/quarantine/views.ts';
import { formatAmount } from '#reference/operations/shared/amounts.ts';
import { nameOf } from '#reference/operations/shared/people.ts';
import { brief, noteOf } from '#reference/operations/shared/phrases.ts';
import { unitOf, unitText } from '#reference/operations/shared/units.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { allPrintable } from '#reference/terminal/text.ts';

const nameOrYou = (node: Node, did: Did): string =>
  did === node.did ? 'you' : allPrintable(nameOf(did, node.network.genesis));

const entryNews = (node: Node, record: SignedRecord): string | undefined => {
  const { id, topic, author, body } = record;
  const currency = node.network.genesis.currencies.find(({ name }) => ledgerTopic(name) === topic);
  // The live page asks later, when the node may have left the currency.
  if (!currency || !node.verdict(id)) return undefined;
  const payer = nameOrYou(node, author);
  const { verdict, standing } = node.judged(id);
  const problem = noteOf({ status: verdict.status, standing, author: payer });
  if (problem !== '') return `entry ${brief(id)} by ${payer} ${problem}`;

  // In an accepted entry, only the author's balance can fall.
  const { memo } = body as EntryBody;
  const unit = allPrintable(unitText(unitOf(currency)));
  const payments = paidBy(record).map(
    ([to, net]) => `${nameOrYou(node, to)} ${formatAmount(net, currency.decimals)} ${unit}`,
  );
  if (payments.length === 0) return undefined;
  const purpose = memo ? `: "${allPrintable(memo)}"` : '';
  return `${payer} paid ${someOf(payments)} (entry ${brief(id)})${purpose}`;
};

const councilNews = (node: Node, { kind, author, body }: SignedRecord): string | undefined => {
  if (kind !== 'icn/proposal/1' && kind !== 'icn/vote/1') return undefined;
  const { epoch, number } = body as VoteBody;
  const step = tagOf(epoch)?.step;
  const who = nameOrYou(node, author);
  const deed = kind === 'icn/vote/1' ? 'voted for a proposal' : 'made a proposal';
  if (step === 'by_person') return `${who} ${deed}`;
  // A node can sign these without its steward.
  if (step === undefined || step === 'by_node') {
    const whose = author === node.did ? 'your' : `${who}'s`;
    return `${whose} node ${deed} (for certificate ${number})`;
  }
  return step === 'withdrawal' ? `${who} withdrew a proposal` : undefined;
};

const decisionNews = (node: Node, { number, decision }: Certified): string | undefined => {
  const notice = node.council.noticeIn(decision);
  // A notice is a certificate for a new name, currency or key. One with a `fault` has no effect, or a later notice has
  // changed its facts.
  if (notice?.fault !== undefined) return undefined;
  const fact = notice?.fact;
  if (fact && 'names' in fact && fact.credit) {
    const wished = lookOf(requestsIn(node).get(node.did)?.name ?? '');
    const names = fact.names.map(({ account, name }) => {
      const isNamesake = account !== node.did && lookOf(name) === wished;
      return `${allPrintable(name)}${isNamesake ? ' (another key, not yours)' : ''}`;
    });
    return `${someOf(names)} ${names.length === 1 ? 'is a member' : 'are members'} now (certificate ${number})`;
  }
  return `the stewards decided (certificate ${number}): ${allPrintable(gist(node, decision, number))}`;
};

/** A new fork can take a payment away from a payee who has had it for days. */
const forkNews = (node: Node, decision: MergeDecision): string | undefined => {
  const winners = new Set(decision.conflicts.map(({ winner }) => winner));
  if (winners.size === 0) return undefined;
  const effects = forkedKeys(node)
    .flatMap(({ forks }) => forks)
    .filter(({ conflict }) => conflict.children.some((id) => winners.has(id)))
    .flatMap((fork) => effectOfFork(node, fork) || []);
  return effects.length === 0
    ? undefined
    : `${decisionLine(decision)}. In a fork, ${allPrintable(effects.join('. In another fork, '))}. To see all forks: npm run node ledger conflicts`;
};

/** A request to join is news only to a steward, and only while it is open. */
const requestNews = (node: Node, record: SignedRecord): string | undefined => {
  const { author } = record;
  if (!node.council.view().isSteward || !isRecent(node, record) || !isUnadmitted(node, author))
    return undefined;
  const name = wishIn(record);
  const wish = name === null ? '' : ` as "${allPrintable(name)}"`;
  return `${fingerprintOf(author)} asks to join${wish}. ${TO_LIST}`;
};

/** A printable line for the owner of the node; undefined if there is no more to say than `eventLine` does. */
export const newsOf = (node: Node, event: NodeEvent): string | undefined => {
  if (event.event === 'certified') return decisionNews(node, event.certified);
  if (event.event === 'merged') return forkNews(node, event.decision);
  if (event.event === 'heard' && event.record.topic === COUNCIL_TOPIC)
    return councilNews(node, event.record);
  if (event.event === 'heard' && event.record.topic === WAITING_TOPIC)
    return requestNews(node, event.record);
  const isEntry = event.event === 'delivered' && event.record.kind === 'icn/entry/1';
  return isEntry ? entryNews(node, event.record) : undefined;
};
