/**
 * Checks signatures in advance: the host verifies a batch on other cores, before `open` in records.ts gets to its
 * records.
 *
 * A result is only OpenSSL's answer, and signature.ts still decides. A result applies only to the author, id and
 * signature that were checked. Nothing is kept after the batch.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { CheckAhead, SignatureCheck, SignedRecord } from '#contracts/records.ts';
import type { Keyring } from './keyring.ts';
import { recordText, SIGNATURE_PATTERN } from './signature.ts';

/**
 * The smallest batch that is checked on other cores. Smaller batches are checked on the main thread, because the start
 * of a thread costs as much as 300 checks.
 */
export const PREFETCH_MIN = 32;
const ID_CHARACTERS = 64;

type Signed = Pick<SignedRecord, 'author' | 'id' | 'signature'>;

export interface Prefetch {
  /** Runs `work`, while other cores may check the signatures of these unverified records. See `Records.expecting`. */
  during<Result>(claims: readonly Json[], work: () => Result): Result;
  /** OpenSSL's answer for the signature of a record, or undefined if there is none. */
  answer(record: Signed): boolean | undefined;
}

/** Whether an unverified record has the three fields that a check needs. Nothing else is known about its shape. */
const isSigned = (claim: unknown): claim is Signed => {
  const { author, id, signature } = Object(claim) as { readonly [key: string]: unknown };
  if (typeof author !== 'string' || typeof id !== 'string') return false;
  if (typeof signature !== 'string') return false;
  return id.length === ID_CHARACTERS && SIGNATURE_PATTERN.test(signature);
};

const noAnswer: Prefetch['answer'] = () => undefined;

export const createPrefetch = (keyring: Keyring, checkAhead: CheckAhead | undefined): Prefetch => {
  let answer = noAnswer;

  return {
    answer: (record) => answer(record),
    during(claims, work) {
      if (!checkAhead || claims.length < PREFETCH_MIN) return work();
      const checks: SignatureCheck[] = [];
      const byId = new Map<string, Omit<Signed, 'id'> & { readonly index: number }>();
      for (const claim of claims) {
        if (!isSigned(claim) || byId.has(claim.id)) continue;
        const { author, id, signature } = claim;
        const key = keyring(author);
        if (!key.ok || !key.value.isOrdinary) continue;
        byId.set(id, { author, signature, index: checks.length });
        checks.push({ key: key.value.prepared(), message: recordText(id), signature });
      }
      if (checks.length < PREFETCH_MIN) return work();

      const checking = checkAhead(checks);
      answer = ({ author, id, signature }) => {
        const checked = byId.get(id);
        const isSame = checked?.author === author && checked.signature === signature;
        return isSame ? checking.answer(checked.index) : undefined;
      };
      try {
        return work();
      } finally {
        answer = noAnswer;
        checking.cancel();
      }
    },
  };
};
