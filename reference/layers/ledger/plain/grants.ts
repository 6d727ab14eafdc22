/**
 * Credit limits in the plain ledger. A limit comes from a _grant_ of credit. The genesis (the network's founding
 * document) has the first grants, and certificates of the stewards (the members who make final decisions) add more.
 *
 * Certificates are numbered. A grant counts for an entry if the entry, or one in its causal history (`past`), names the
 * certificate of that grant or a later one.
 */
import type { Certified } from '#contracts/certificates.ts';
import { PROVIDED_PER_LIMIT_UNIT, type Genesis, type Grant } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Entries } from './entries.ts';
import { earnedBefore, type ChainPosition, type State } from './past.ts';

export interface Grants {
  /** Adds a certificate. The caller must add them in the order of their numbers, without a gap. */
  learn(certificate: Certified): void;
  /** Whether the entry names a certificate that has not arrived. */
  lacksCertificate(entry: SignedRecord): boolean;
  /**
   * How much the author of an entry may owe after it, in minor units. The caller must first check `lacksCertificate`.
   */
  limitOf(entry: SignedRecord, past: State): bigint;
  /** The limit for an entry at this position that would name the newest certificate. */
  newestLimitAt(position: ChainPosition, past: State): bigint;
  /** The certificate that the author's next entry must name. See `Ledger.certificateFor` in contracts/ledger.ts. */
  certificateFor(topic: Topic, author: Did, past: Entries): RecordId | undefined;
}

const grantsIn = ({ decision }: Certified): readonly Grant[] =>
  decision.kind === 'grant' ? decision.grants : [];

const isFor = ({ currency, account }: Grant, topic: Topic, author: Did): boolean =>
  ledgerTopic(currency) === topic && account === author;

export const createGrants = (genesis: Genesis): Grants => {
  const learned = new Map<RecordId, Certified>();

  /** The number of the newest certificate that one of these entries names, or 0. */
  const newestNamedBy = (entries: readonly SignedRecord[]): number =>
    entries.reduce((newest, { certificate }) => {
      const number = certificate === undefined ? 0 : learned.get(certificate)!.number;
      return Math.max(newest, number);
    }, 0);

  /** The highest limit of all grants that apply, from the certificates up to this number. */
  const limitAt = (position: ChainPosition, past: State, certificateNumber: number): bigint => {
    const { topic, author, sequence } = position;
    const certificates = [...learned.values()].filter(({ number }) => number <= certificateNumber);
    const bonus = earnedBefore(position, past) / PROVIDED_PER_LIMIT_UNIT;
    let limit = 0n;
    for (const grant of [...genesis.grants, ...certificates.flatMap(grantsIn)]) {
      if (!isFor(grant, topic, author) || sequence > grant.untilSequence) continue;
      const uncapped = BigInt(grant.baseline) + bonus;
      const granted = uncapped < BigInt(grant.cap) ? uncapped : BigInt(grant.cap);
      if (granted > limit) limit = granted;
    }
    return limit;
  };

  return {
    learn(certificate) {
      learned.set(certificate.id, certificate);
    },
    lacksCertificate: ({ certificate }) => certificate !== undefined && !learned.has(certificate),
    limitOf: (entry, past) =>
      limitAt(entry, past, newestNamedBy([...past.entries.values(), entry])),
    newestLimitAt: (position, past) => limitAt(position, past, learned.size),
    certificateFor(topic, author, past) {
      const newest = [...learned.values()].findLast((certificate) =>
        grantsIn(certificate).some((grant) => isFor(grant, topic, author)),
      );
      return newest && newest.number > newestNamedBy([...past.values()]) ? newest.id : undefined;
    },
  };
};
