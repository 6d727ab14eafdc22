/**
 * The trust graph, from which each peer's trust score is computed. An _attestation_ is a statement of how far its
 * author trusts its subject, and is an edge from the author to the subject. A _voucher_ for a peer is an author whom we
 * trust and who attests trust in that peer.
 *
 * The score is the larger of our own attestation and the best product along a path of two edges. That product is
 * capped, so nobody reaches the trust class Partner through vouchers alone. Many vouchers count no more than the best
 * one, so a Sybil attack with ten thousand keys that vouch for each other gains nothing. A further voucher never lowers
 * a score.
 *
 * A score is cached until one of its edges changes or expires. Computing it again reads only the edges to that peer.
 */
import {
  STATEMENTS_PER_AUTHOR_MAX,
  STRANGERS_MAX,
  VOUCHED_SCORE_MAX,
  type AttestationStatus,
  type Grounds,
  type Statement,
  type TrustOptions,
} from '#contracts/trust.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord, TrustBody } from '#contracts/records.ts';
import { createBoundedMap } from './bounded-map.ts';

/** How many scores are cached. */
const SCORES_MAX = 4_096;
/** How many vouchers `grounds` lists. */
const GROUNDS_MAX = 8;

/** One author's latest attestation of one subject. */
interface Edge {
  readonly score: number;
  /** The time at which the attestation expires, or Infinity for one from the genesis (the founding document). */
  readonly expiresAt: number;
  /** The sequence number of the record in its author's chain, or 0 for an attestation from the genesis. */
  readonly sequence: number;
  readonly id: RecordId | undefined;
  /**
   * Whether the genesis has an edge from this author to this subject. Such an edge does not count towards
   * `STATEMENTS_PER_AUTHOR_MAX`.
   */
  readonly founding: boolean;
}

interface Score {
  readonly value: number;
  /** The cached value is valid from this time, and before `until`. */
  readonly from: number;
  readonly until: number;
}

/** Whether `next` supersedes `held`. The higher sequence wins, and in a fork the smaller id. */
const isLater = (next: Edge, held: Edge): boolean =>
  next.sequence === held.sequence
    ? (next.id ?? '') < (held.id ?? '')
    : next.sequence > held.sequence;

const earliest = <Key>(edges: Iterable<readonly [Key, Edge]>): [Key, Edge] | undefined => {
  let found: [Key, Edge] | undefined;
  for (const [key, edge] of edges) {
    if (!edge.founding && (!found || isLater(found[1], edge))) found = [key, edge];
  }
  return found;
};

const statementOf = (author: Did, { score, expiresAt }: Edge): Statement => ({
  author,
  score,
  expiresAt: expiresAt === Infinity ? undefined : expiresAt,
});

/** Makes the graph of one node. At first it has only the attestations of the genesis. */
export const createGraph = ({ self, genesis, now }: Omit<TrustOptions, 'accessOf'>) => {
  /** The edges by author, and then by subject. */
  const outgoing = new Map<Did, Map<Did, Edge>>();
  /** The same edges by subject, and then by author. */
  const incoming = new Map<Did, Map<Did, Edge>>();
  /**
   * The number of edges of each author that are not in the genesis. Authors are in the order of their first such edge.
   */
  const edgeCounts = new Map<Did, number>();
  const founders = new Set<Did>(genesis.trust.map(({ from }) => from));
  const scores = createBoundedMap<Did, Score>(SCORES_MAX);

  /** Removes the cached scores that depend on this edge. */
  const invalidate = (author: Did, subject: Did): void => {
    scores.delete(subject);
    if (author !== self) return;
    for (const each of outgoing.get(subject)?.keys() ?? []) scores.delete(each);
  };

  const put = (author: Did, subject: Did, edge: Edge): void => {
    for (const [index, one, other] of [
      [outgoing, author, subject],
      [incoming, subject, author],
    ] as const) {
      index.getOrInsertComputed(one, () => new Map()).set(other, edge);
    }
    invalidate(author, subject);
  };

  const drop = (author: Did, subject: Did): void => {
    invalidate(author, subject);
    for (const [index, one, other] of [
      [outgoing, author, subject],
      [incoming, subject, author],
    ] as const) {
      const edges = index.get(one);
      edges?.delete(other);
      if (edges?.size === 0) index.delete(one);
    }
  };

  for (const { from, to, score } of genesis.trust) {
    const held = outgoing.get(from)?.get(to);
    if (from === to || (held && held.score >= score)) continue;
    put(from, to, { score, expiresAt: Infinity, sequence: 0, id: undefined, founding: true });
  }

  /**
   * Whether an author is a _stranger_: another node that attests nothing in the genesis, and to which we have no edge
   * with a positive score. A stranger's attestations have no effect here, but are kept because we may trust it later.
   */
  const isStranger = (author: Did): boolean =>
    author !== self &&
    !founders.has(author) &&
    !((outgoing.get(self)?.get(author)?.score ?? 0) > 0);

  /** Makes room for one more stranger, by evicting the oldest. */
  const makeRoom = (): void => {
    const strangers = [...edgeCounts.keys()].filter(isStranger);
    for (const author of strangers.slice(0, Math.max(0, strangers.length + 1 - STRANGERS_MAX))) {
      for (const subject of outgoing.get(author)?.keys() ?? []) drop(author, subject);
      edgeCounts.delete(author);
    }
  };

  const isLive = (edge: Edge | undefined, at: number): edge is Edge =>
    edge !== undefined && at < edge.expiresAt;

  const isPositive = (edge: Edge | undefined, at: number): edge is Edge =>
    isLive(edge, at) && edge.score > 0;

  /** The authors that we trust and that vouch for a peer, each with the product of the two edges. */
  const vouchersOf = function* (peer: Did, at: number) {
    const own = outgoing.get(self);
    for (const [author, edge] of incoming.get(peer) ?? []) {
      const confidence = author === self ? undefined : own?.get(author);
      if (!isPositive(edge, at) || !isPositive(confidence, at)) continue;
      yield { author, edge, confidence, product: confidence.score * edge.score };
    }
  };

  const compute = (peer: Did, at: number): Score => {
    const direct = outgoing.get(self)?.get(peer);
    let value = 0;
    let until = Infinity;
    for (const { edge, confidence, product } of vouchersOf(peer, at)) {
      if (product <= value) continue;
      value = product;
      until = Math.min(edge.expiresAt, confidence.expiresAt);
    }
    value = Math.min(VOUCHED_SCORE_MAX, value);
    return isLive(direct, at) && direct.score >= value
      ? { value: direct.score, from: at, until: direct.expiresAt }
      : { value, from: at, until };
  };

  const score = (peer: Did): number => {
    if (peer === self) return 1;
    const at = now();
    const known = scores.get(peer);
    // A clock that was set back may make an expired edge valid again.
    if (known && at >= known.from && at < known.until) return known.value;
    const computed = compute(peer, at);
    scores.set(peer, computed);
    return computed.value;
  };

  return {
    score,

    attested(record: SignedRecord): AttestationStatus {
      if (record.kind !== 'icn/trust/1') return 'not_an_attestation';
      const { author, sequence, id } = record;
      const { subject, score, expiresAt } = record.body as TrustBody;
      if (author === subject) return 'about_itself';
      const held = outgoing.get(author)?.get(subject);
      const founding = held?.founding ?? false;
      const edge: Edge = { score, expiresAt, sequence, id, founding };
      if (held && !isLater(edge, held)) return 'superseded';
      if (!held) {
        const size = edgeCounts.get(author);
        if (size === undefined && isStranger(author)) makeRoom();
        if ((size ?? 0) >= STATEMENTS_PER_AUTHOR_MAX) {
          const first = earliest(outgoing.get(author) ?? []);
          if (first && !isLater(edge, first[1])) return 'crowded_out';
          if (first) drop(author, first[0]);
        } else edgeCounts.set(author, (size ?? 0) + 1);
      }
      put(author, subject, edge);
      return 'noted';
    },

    grounds(peer: Did): Grounds {
      const at = now();
      const direct = outgoing.get(self)?.get(peer);
      const vouchers = [...vouchersOf(peer, at)]
        .map(({ author, edge, product }) => ({ ...statementOf(author, edge), product }))
        .sort(
          (left, right) => right.product - left.product || (left.author < right.author ? -1 : 1),
        )
        .slice(0, GROUNDS_MAX);
      return { direct: isLive(direct, at) ? statementOf(self, direct) : undefined, vouchers };
    },

    trusted: (): readonly Did[] =>
      [...incoming.keys()]
        .map((peer) => ({ peer, value: peer === self ? 0 : score(peer) }))
        .filter(({ value }) => value > 0)
        .sort((left, right) => right.value - left.value || (left.peer < right.peer ? -1 : 1))
        .map(({ peer }) => peer),
  };
};
