/**
 * Notices: facts that the stewards decided, in a form that every version carries.
 *
 * A notice is a ruling that moves nothing. Its reason is `icn/notice/1 ` and one JSON object. A node that does not
 * know the form keeps and certifies the ruling like any other. Certificates have one order, so everybody who
 * reads notices in that order knows the same facts, whenever the records arrive.
 *
 * Each kind of notice is a `NoticeKind`. A notice of an unknown kind counts for nothing and blames nobody. If two
 * notices contradict each other, the one with the lower certificate number counts.
 */
import type { Certified, Ruling } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import { NOTICE_FORM as FORM } from '#contracts/objections.ts';
import { MEMO_BYTES_MAX, netsOf } from '#contracts/records.ts';

/** Bytes of the JSON object of a notice. */
export const BODY_BYTES_MAX = MEMO_BYTES_MAX - FORM.length;
/** Heads of a checkpoint that a notice carries. */
export const NOTICE_HEADS_MAX = 50;
/** The dispute of a ruling that ends none. */
export const NO_DISPUTE = '0'.repeat(64) as RecordId;

/** The JSON object of a notice. */
export interface NoticeBody {
  readonly [name: string]: Json;
}

/** How one kind of notice is read. */
export interface NoticeKind<Fact> {
  /** Undefined: it is of another kind, or of a later form. */
  read(body: NoticeBody): Fact | undefined;
  contradicts(later: Fact, earlier: Fact): boolean;
}

/** A fact, and its certificate. */
export interface Noticed<Fact> {
  readonly fact: Fact;
  readonly id: RecordId;
  readonly number: number;
}

/** The decision that carries a notice about these accounts. Each of them has a line in the ledger from then on. */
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

/** The content of a decision, if it is a notice. */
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

/** The notices of one kind that count, in the order of their certificates. None may contradict a founding fact. */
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
