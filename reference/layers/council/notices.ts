/**
 * Encodes and decodes notices, which carry facts that the stewards decided, such as a member's name. Nodes of every
 * version can store and certify a notice.
 *
 * A notice has the form of a ruling (a decision that ends a dispute), but changes no balance. Its reason is
 * `icn/notice/1 ` and one JSON object. A node that does not know the form keeps and certifies the ruling like any
 * other. Certificates have a total order, so all nodes that read the notices in that order know the same facts, in
 * whatever order the records arrive.
 *
 * Each kind of notice is a `NoticeKind`. A notice of an unknown kind has no effect, and is not treated as misbehaviour.
 * If two notices contradict each other, the one with the lower certificate number counts.
 */
import type { Certified, Ruling } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import { NOTICE_FORM as FORM } from '#contracts/objections.ts';
import { MEMO_BYTES_MAX, netsOf } from '#contracts/records.ts';

/** The maximum size of the JSON object of a notice, in bytes. */
export const BODY_BYTES_MAX = MEMO_BYTES_MAX - FORM.length;
/** The maximum number of heads of a checkpoint that a notice carries. */
export const NOTICE_HEADS_MAX = 50;
/** The value of `dispute` in a ruling that ends no dispute. */
export const NO_DISPUTE = '0'.repeat(64) as RecordId;

/** The JSON object of a notice. */
export interface NoticeBody {
  readonly [name: string]: Json;
}

/** The rules for one kind of notice. */
export interface NoticeKind<Fact> {
  /** Returns the fact in a notice, or undefined if the notice is of another kind or has the form of a later version. */
  read(body: NoticeBody): Fact | undefined;
  contradicts(later: Fact, earlier: Fact): boolean;
}

/** A fact, and its certificate. */
export interface Noticed<Fact> {
  readonly fact: Fact;
  readonly id: RecordId;
  readonly number: number;
}

/**
 * Makes the ruling that carries a notice about these accounts. It debits and credits each of them with 1, so the
 * account appears in the ledger from then on. Throws if `body` has no canonical form.
 */
export const noticeOf = (
  content: Pick<Content, 'canonicalize'>,
  topic: Topic,
  about: Did | readonly Did[],
  body: NoticeBody,
): Ruling => {
  const text = content.canonicalize(body);
  if (!text.ok) throw new Error(`a notice has no canonical form: ${text.reason}`);
  return {
    kind: 'ruling',
    topic,
    dispute: NO_DISPUTE,
    accounts: [about].flat().flatMap((account) => [
      { account, debit: '1' },
      { account, credit: '1' },
    ]),
    reason: `${FORM}${text.value}`,
  };
};

/** The JSON object of a decision that is a notice; undefined for any other decision. */
export const noticeIn = (
  content: Pick<Content, 'parseCanonical'>,
  decision: Certified['decision'],
): NoticeBody | undefined => {
  if (decision.kind !== 'ruling' || !decision.reason.startsWith(FORM)) return undefined;
  if ([...netsOf(decision.accounts).values()].some((net) => net !== 0n)) return undefined;
  const parsed = content.parseCanonical(
    new TextEncoder().encode(decision.reason.slice(FORM.length)),
  );
  const isObject = parsed.ok && typeof parsed.value === 'object' && !Array.isArray(parsed.value);
  return isObject && parsed.value !== null ? (parsed.value as NoticeBody) : undefined;
};

/**
 * The notices of one kind, in the order of their certificates. A notice is left out if it contradicts a founding fact
 * or an earlier notice that counts. The caller must pass the certificates in the order of their numbers.
 */
export const noticesIn = <Fact>(
  content: Pick<Content, 'parseCanonical'>,
  certificates: readonly Certified[],
  kind: NoticeKind<Fact>,
  founding: readonly Fact[] = [],
): readonly Noticed<Fact>[] => {
  const noticed: Noticed<Fact>[] = [];
  for (const { id, number, decision } of certificates) {
    const body = noticeIn(content, decision);
    const fact = body && kind.read(body);
    if (fact === undefined) continue;
    const earlier = [...founding, ...noticed.map((each) => each.fact)];
    if (earlier.some((each) => kind.contradicts(fact, each))) continue;
    noticed.push({ fact, id, number });
  }
  return noticed;
};
