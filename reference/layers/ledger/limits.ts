/**
 * Credit limits: how much an account may owe.
 *
 * A grant is a lease. It has a baseline, one more unit for every twenty that the account has provided, a cap, and the
 * last sequence of the account's chain for which it is valid. The genesis has the first grants, and certificates add
 * more. The grant of a certificate applies to a record that has the certificate in its past.
 *
 * If several grants apply, the highest limit counts, so an author gains nothing by hiding a certificate. If none
 * applies, the account may owe nothing.
 */
import type { Certified } from '#contracts/certificates.ts';
import { PROVIDED_PER_LIMIT_UNIT, type Genesis, type Grant } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';

/** What a limit depends on. */
export interface LimitQuery {
  readonly topic: Topic;
  readonly account: Did;
  /** The sequence of the account's record that is validated. */
  readonly sequence: number;
  /** The number of the newest certificate in the past of that record, or 0. */
  readonly certificateNumber: number;
  /** What the account has provided to others in that past, in minor units. */
  readonly provided: bigint;
}

const limitUnder = ({ baseline, cap }: Grant, provided: bigint): bigint => {
  const earned = BigInt(baseline) + provided / PROVIDED_PER_LIMIT_UNIT;
  return earned < BigInt(cap) ? earned : BigInt(cap);
};

/** What was granted by genesis, and by certificates since. */
export interface Limits {
  /** In minor units, never negative. */
  limitOf(query: LimitQuery): bigint;
  /** Adds a certificate. Throws unless it has the next number. */
  learn(certificate: Certified): void;
  /** The number of a certificate, or undefined if it has not been learned. */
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
    const ofAccount = leases.get(key) ?? [];
    leases.set(key, ofAccount);
    ofAccount.push({ grant, number });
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
