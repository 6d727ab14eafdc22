/**
 * Makes and signs this node's records, and publishes them through gossip.
 *
 * The receiver of a service signs the entry: the provider is debited, and the author is credited. This node's ledger
 * checks an entry before it is published, because a refused entry would use up a sequence number. Notes, attestations,
 * proposals and votes are signed here too, in topics of their own.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import { currencyIn, ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type {
  DisputeStatus,
  Network,
  Payment,
  PaymentStatus,
  PublishStatus,
} from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import {
  asJson,
  linksOf,
  netsOf,
  type EntryBody,
  type EntryLine,
  type RecordBodies,
  type RecordKind,
  type Records,
  type SignedRecord,
  type Signer,
} from '#contracts/records.ts';
import type { OwnTip } from '#contracts/snapshot.ts';
import type { Trust } from '#contracts/trust.ts';
import type { CommandLines } from '../command-lines.ts';
import { isBuiltIn, isDurable, isLedger } from '../topics/policies.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import type { TimestampFor } from './timestamps.ts';
import { linksAfter, linksFor, type Links, type Read } from './links.ts';

export interface AuthorOptions {
  readonly host: Pick<Host, 'monotonic'>;
  readonly timestampFor: TimestampFor;
  readonly network: Network;
  readonly signer: Signer;
  readonly records: Records;
  /** Validates this node's records as peers will, except that it does not verify the signature. */
  readonly unsigned: Pick<Records, 'open'>;
  readonly gossips: Gossips;
  readonly ledger: Ledger;
  readonly read: Read;
  /** The last record of this node's chain in a topic that deletes old records. */
  readonly ownTip: (topic: Topic) => OwnTip | undefined;
  readonly trust: Pick<Trust, 'mayPublish'>;
  /** Whether the stewards (the members who make final decisions) have replaced the key of this node. */
  readonly isReplaced: () => boolean;
  readonly commandLines: CommandLines;
}

/** A signed record and the effects that publish it. */
export interface Authored {
  readonly record: SignedRecord;
  readonly effects: readonly Effect[];
}

type WriteStatus = Exclude<PublishStatus, 'topic_reserved'>;

/**
 * Each method signs one record and adds it to gossip, or refuses. The caller must ask the signing guard first, and
 * perform the returned effects afterwards. The publisher (`publisher.ts`) does both.
 */
export interface Author {
  pay(payment: Payment): Outcome<Authored, PaymentStatus>;
  /** Signs a dispute of an entry that involves this node's account. */
  dispute(topic: Topic, entry: RecordId, reason: string): Outcome<Authored, DisputeStatus>;
  /** Signs an entry with exactly these lines. */
  enter(currency: string, body: EntryBody): Outcome<Authored, PaymentStatus>;
  /** Signs a record in a topic that is not a ledger. */
  write<Kind extends RecordKind>(
    kind: Kind,
    topic: Topic,
    body: RecordBodies[Kind],
  ): Outcome<Authored, WriteStatus>;
  /** Signs a note: a text in a topic that is not built in. */
  note(topic: Topic, text: string): Outcome<Authored, PublishStatus>;
}

export const createAuthor = (options: AuthorOptions): Author => {
  const { host, timestampFor, network, signer, records, unsigned, gossips, ledger } = options;
  const { read, ownTip, trust, isReplaced, commandLines } = options;

  const enter: Author['enter'] = (currency, body) => {
    const topic = ledgerTopic(currency);
    if (!isLedger(topic) || !gossips.has(topic)) {
      const open = [...gossips.keys()].filter(isLedger).map(currencyIn);
      return refused('currency_unknown', `expected one of ${open.join(', ')}, got ${currency}`);
    }
    // The ledger would accept the payment, but the credit of this key belongs to the key that replaces it.
    if (isReplaced() && !isStopped(topic) && (netsOf(body.accounts).get(signer.did) ?? 0n) < 0n) {
      return refused('key_replaced', 'the stewards have replaced this key, so it pays no more');
    }
    return signIfAccepted('icn/entry/1', topic, body);
  };

  /** Whether this node's chain has a fork that the stewards have not decided. */
  const isStopped = (topic: Topic): boolean =>
    gossipOf(gossips, topic).knowledge.forked().includes(signer.did) &&
    settledEnd(topic) === undefined;

  /** Signs and publishes a record of a ledger, if this node's ledger accepts it. */
  const signIfAccepted = <Kind extends RecordKind>(
    kind: Kind,
    topic: Topic,
    body: RecordBodies[Kind],
  ): Outcome<Authored, DisputeStatus> => {
    const gossip = gossipOf(gossips, topic);
    if ((gossip.waiting().own ?? 0) > 0) {
      return refused('sequence_conflict', ownWaitsReason(commandLines));
    }
    if (isStopped(topic)) return refused('sequence_conflict', ownForkReason(commandLines));
    const links = linksFor(gossip.knowledge, signer.did, read, settledEnd(topic));
    const record = sign(kind, topic, { ...links, ...grantFor(kind, topic, links) }, body);
    const { status, reason } = ledger.judge(record);
    return status === 'accepted' ? accepted(publish(record)) : refused(status, reason);
  };

  /**
   * The last record of the branch that counts, if this node's chain has forks and the stewards have decided all of
   * them. The next record follows that one. In other cases the result is undefined.
   */
  const settledEnd = (topic: Topic): RecordId | undefined => {
    const own = new Set([signer.did]);
    const forks = ledger.conflicts(topic, own);
    const areDecided = forks.every(({ children }) => children.some((id) => ledger.isSettled(id)));
    if (forks.length === 0 || !areDecided) return undefined;
    const tips = ledger.tips(topic, own).get(signer.did) ?? [];
    return tips.find((id) => ledger.standing(id) === 'stands');
  };

  /**
   * The newest certificate that grants credit to this node, unless it is already in the causal history of the new
   * entry. An entry refers to no other certificate: a peer that lacks it would have to wait, and the verdict would be
   * the same.
   */
  const grantFor = (
    kind: RecordKind,
    topic: Topic,
    links: Links,
  ): Pick<SignedRecord, 'certificate'> => {
    const certificate =
      kind === 'icn/entry/1' ? ledger.certificateFor(topic, signer.did, linksOf(links)) : undefined;
    return certificate === undefined ? {} : { certificate };
  };

  const write: Author['write'] = (kind, topic, body) => {
    const gossip = gossips.get(topic);
    if (!gossip) return refused('topic_unknown', `${topic} is not open here`);
    if (!trust.mayPublish(topic, signer.did)) {
      return refused('not_permitted', `this node may not publish in ${topic}`);
    }
    const links = isDurable(topic)
      ? linksFor(gossip.knowledge, signer.did, read)
      : linksAfter(ownTip(topic), gossip.knowledge, signer.did, read);
    // A note with addresses lists no parents. A peer may refuse a parent, and the note would then wait for it.
    const parents = topic === ADDRESS_TOPIC ? [] : links.parents;
    return accepted(publish(sign(kind, topic, { ...links, parents }, body)));
  };

  const sign = <Kind extends RecordKind>(
    kind: Kind,
    topic: Topic,
    links: Links & Pick<SignedRecord, 'certificate'>,
    body: RecordBodies[Kind],
  ): SignedRecord => {
    const { previousTimestamp, ...place } = links;
    const timestamp = Math.max(timestampFor(links.parents), previousTimestamp);
    const author = signer.did;
    return records.sign(
      { kind, network: network.id, topic, author, ...place, timestamp, body },
      signer,
    );
  };

  /**
   * Adds a record to gossip. Throws if the record is malformed, because peers would refuse it and all later records of
   * this chain.
   */
  const publish = (record: SignedRecord): Authored => {
    const form = unsigned.open(asJson(record));
    if (!form.ok)
      throw new Error(
        `the record was not published, because peers would refuse it: ${form.reason}`,
      );
    const effects = gossipOf(gossips, record.topic).publish(host.monotonic(), record);
    return { record, effects };
  };

  return {
    enter,
    pay({ currency, to, amount, memo, refunds }) {
      const accounts: EntryLine[] = [
        { account: to, debit: String(amount) },
        { account: signer.did, credit: String(amount) },
      ];
      const body = { accounts, ...(memo !== undefined && { memo }), ...(refunds && { refunds }) };
      return enter(currency, body);
    },

    dispute: (topic, entry, reason) => signIfAccepted('icn/dispute/1', topic, { entry, reason }),

    note: (topic, text) =>
      isBuiltIn(topic)
        ? refused('topic_reserved', `${topic} takes no notes: open a topic of your own`)
        : write('icn/note/1', topic, { text }),
    write,
  };
};

/** The reason for a refusal during an undecided fork. The ledger would accept the entry, but no node would count it. */
const ownForkReason = ({ showConflicts, decideFork, replaceKey }: CommandLines): string =>
  'this key has signed two records with the same number, ' +
  'so nothing that it signs counts until the stewards choose one of them. ' +
  `"${showConflicts}" shows both. Ask a steward to type "${decideFork}", with the id of the right one. ` +
  `If somebody else has a copy of this key, ask for "${replaceKey}" instead`;

/** The reason for a refusal while records of this key wait for their ancestors, which can happen after a data loss. */
const ownWaitsReason = ({ showTopics }: CommandLines): string =>
  'records of this key wait for earlier records. A new record could get a number that is already used. ' +
  `Link this node with a peer that has the missing records, and try again when "${showTopics}" shows none waiting`;
