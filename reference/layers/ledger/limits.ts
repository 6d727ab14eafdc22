/**
 * Credit limits in the incremental ledger: how much an account may owe.
 *
 * A limit comes from a _grant_. The limit is the grant's baseline, plus one unit for every twenty that others have paid
 * to the account (`provided`), but at most the grant's cap. A grant is a lease: it is valid up to a given sequence of
 * the account's chain. The genesis (the network's founding document) has the first grants, and certificates of the
 * stewards (the members who make final decisions) add more. The grant of a certificate applies to a record that has the
 * certificate in its causal history.
 *
 * If several grants apply, the highest limit counts, so an author gains nothing by hiding a certificate. If none
 * applies, the account may owe nothing.
 */
import type { Certified } from '#contracts/certificates.ts';
import { PROVIDED_PER_LIMIT_UNIT, type Genesis, type Grant } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';

/** The inputs from which a limit is computed. */
export interface LimitQuery {
  readonly topic: Topic;
  readonly account: Did;
  /** The sequence of the account's record that is validated. */
  readonly sequence: number;
  /** The number of the newest certificate in the causal history of that record, or 0. */
  readonly certificateNumber: number;
  /** The total that other authors have paid to the account in that causal history, in minor units. */
  readonly provided: bigint;
}

const limitUnder = ({ baseline, cap }: Grant, provided: bigint): bigint => {
  const earned = BigInt(baseline) + provided / PROVIDED_PER_LIMIT_UNIT;
  return earned < BigInt(cap) ? earned : BigInt(cap);
};

/** The grants of the genesis and of all known certificates. */
export interface Limits {
  /** How much the account may owe, in minor units. The result is never negative. */
  limitOf(query: LimitQuery): bigint;
  /**
   * Adds a certificate. The caller must add certificates in the order of their numbers, from 1. Any other number
   * throws.
   */
  learn(certificate: Certified): void;
  /** The number of a certificate, or undefined if it was not passed to `learn`. */
  numberOf(certificate: RecordId): number | undefined;
  /** The newest certificate that grants something to an account. */
  newestFor(topic: Topic, account: Did): Certified | undefined;
  /** The number of the newest certificate. */
  readonly newest: number;
}

interface Lease {
  readonly grant: Grant;
  /** The number of the certificate that has the grant, or 0 for the genesis. */
  readonly number: number;
}

export const createLimits = (genesis: Genesis): Limits => {
  const leases = new Map<string, Lease[]>();
  const numbers = new Map<RecordId, number>();
  const newestFor = new Map<string, Certified>();
  let newest = 0;

  const keyOf = (topic: Topic, account: Did): string => `${topic} ${account}`;

  const addLease = (grant: Grant, number: number): string => {
    const key = keyOf(ledgerTopic(grant.currency), grant.account);
    leases.getOrInsertComputed(key, () => []).push({ grant, number });
    return key;
  };
  for (const grant of genesis.grants) addLease(grant, 0);

  return {
    limitOf({ topic, account, sequence, certificateNumber, provided }) {
      let limit = 0n;
      for (const { grant, number } of leases.get(keyOf(topic, account)) ?? []) {
        if (number > certificateNumber || sequence > grant.untilSequence) continue;
        const granted = limitUnder(grant, provided);
        if (granted > limit) limit = granted;
      }
      return limit;
    },
    learn(certificate) {
      const { id, number, decision } = certificate;
      if (number !== newest + 1) throw new Error(`ledger: certificate ${number} after ${newest}`);
      newest = number;
      numbers.set(id, number);
      if (decision.kind !== 'grant') return;
      for (const grant of decision.grants) newestFor.set(addLease(grant, number), certificate);
    },
    numberOf: (id) => numbers.get(id),
    newestFor: (topic, account) => newestFor.get(keyOf(topic, account)),
    get newest() {
      return newest;
    },
  };
};
