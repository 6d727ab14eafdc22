/**
 * Handles attestations: the records of the trust topic, in which members state how far they trust each other. This file
 * passes them to the trust layer, and prepares those that this node signs.
 *
 * The topic deletes old records before they expire. So the attestations by this node, and by authors that it trusts,
 * are also stored outside the topic.
 */
import type { Content } from '#contracts/content.ts';
import type { Host, Write } from '#contracts/host.ts';
import { TRUST_TOPIC, type Did, type RecordId } from '#contracts/identifiers.ts';
import { ATTESTATION_DAYS_MAX, type AttestStatus, type TrustView } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { Records, SignedRecord, TrustBody } from '#contracts/records.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { Gossips } from '../topics/gossips.ts';

const DAY_MS = 86_400_000;
/**
 * The prefix of the store keys for the newest attestation about each subject: `trust/SUBJECT` if this node signed it,
 * and otherwise `trust/AUTHOR/SUBJECT`. Keys are read in sorted order, so this node's trust in an author is loaded
 * before that author's attestations.
 */
const KEY = 'trust/';

export interface AttestationsOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'now' | 'monotonic' | 'log' | 'store'>;
  readonly content: Content;
  readonly records: Records;
  readonly trust: TrustLayer;
  readonly gossips: Gossips;
  readonly read: (id: RecordId) => SignedRecord | undefined;
}

export interface Attestations {
  /**
   * Fills the trust layer at start, first from the separately stored attestations and then from the topic. The caller
   * must have restored the topic before.
   */
  load(): Promise<void>;
  /**
   * Handles a delivered record of any topic that is not a ledger. Returns writes, which the caller must commit in the
   * same step as the record.
   */
  onDelivered(record: SignedRecord): readonly Write[];
  /** The reason why this node may not sign such an attestation. Undefined if it may. */
  objection(subject: Did, score: number, days: number): Refused<AttestStatus> | undefined;
  /** Makes the body of an attestation. The caller must have checked the arguments with `objection`. */
  body(subject: Did, score: number, days: number): TrustBody;
  view(peer: Did): TrustView;
}

export const createAttestations = (options: AttestationsOptions): Attestations => {
  const { self, host, content, records, trust, gossips, read } = options;

  const opened = (key: string, text: string): SignedRecord | undefined => {
    const parsed = content.parse(new TextEncoder().encode(text));
    const record = parsed.ok ? records.open(parsed.value) : parsed;
    if (record.ok) return record.value;
    host.log('warn', 'attestation_unreadable', { key, reason: record.reason });
    return undefined;
  };

  const keep = (record: SignedRecord): readonly Write[] => {
    const { subject } = record.body as TrustBody;
    const key = record.author === self ? subject : `${record.author}/${subject}`;
    const text = content.canonicalize(record);
    return text.ok ? [{ key: `${KEY}${key}`, value: text.value }] : [];
  };

  /**
   * Adds an author's attestations to the trust layer again, and returns the writes that store them. The layer may have
   * dropped some of them while the author was not trusted.
   */
  const readAgain = (author: Did): readonly Write[] => {
    const knowledge = gossips.get(TRUST_TOPIC)?.knowledge;
    const ids = knowledge?.run(author, 1, knowledge.clock().get(author) ?? 0) ?? [];
    return ids.flatMap((id) => {
      const record = read(id);
      if (!record) return [];
      trust.attested(record);
      return keep(record);
    });
  };

  return {
    async load() {
      for await (const [key, text] of host.store.load(KEY)) {
        const record = opened(key, text);
        if (record) trust.attested(record);
      }
      for (const id of gossips.get(TRUST_TOPIC)?.knowledge.ordered() ?? []) {
        const record = read(id);
        if (record) trust.attested(record);
      }
    },
    onDelivered(record) {
      if (trust.attested(record) !== 'noted') return [];
      if (record.author !== self) return trust.score(record.author) > 0 ? keep(record) : [];
      return [...readAgain((record.body as TrustBody).subject), ...keep(record)];
    },
    objection(subject, score, days) {
      if (subject === self) return refused('person_self', 'a node does not vouch for itself');
      if (!(score >= 0 && score <= 1)) {
        return refused('score_out_of_range', `expected a score from 0 to 1, got ${score}`);
      }
      return Number.isInteger(days) && days >= 1 && days <= ATTESTATION_DAYS_MAX
        ? undefined
        : refused(
            'days_out_of_range',
            `expected a whole number of days from 1 to ${ATTESTATION_DAYS_MAX}, got ${days}`,
          );
    },
    body: (subject, score, days) => ({
      subject,
      score,
      expiresAt: Math.floor(host.now()) + days * DAY_MS,
    }),
    view: (did) => ({
      did,
      score: trust.score(did),
      trustClass: trust.classOf(did),
      grounds: trust.grounds(did),
      conduct: trust.conduct(host.monotonic(), did),
    }),
  };
};
