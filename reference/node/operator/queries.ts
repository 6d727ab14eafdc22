/** The read-only queries that an operator can make to a node, such as history, conflicts, export and verification. */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import { Fault } from '#contracts/faults.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Node, TopicView } from '#contracts/node.ts';
import { asJson, type Records, type SignedRecord } from '#contracts/records.ts';
import type { Reconciliation } from '#contracts/reconciliation.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { isDurable, isLedger, type Policies } from '../topics/policies.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { createChronicles } from './chronicle.ts';
import { judgedBy, type Histories } from './history.ts';

export interface QueriesOptions {
  readonly content: Content;
  readonly records: Records;
  readonly gossips: Gossips;
  readonly policies: Pick<Policies, 'of'>;
  readonly ledger: Ledger;
  readonly reconciliation: Reconciliation;
  readonly council: Pick<CouncilLayer, 'accepted' | 'chain'>;
  readonly histories: Histories;
  /** Returns an upper bound for the current time. */
  readonly latestNow: () => number;
  /**
   * Makes an empty ledger and an empty council (the layer that turns votes into certificates), to which all records can
   * be added again.
   */
  readonly createLedgerAndCouncil: () => {
    readonly ledger: Ledger;
    readonly council: CouncilLayer;
  };
  /** `verify` reads with `stored`, which bypasses the cache as a restart would. All other queries use `read`. */
  readonly store: Pick<RecordStore, 'read' | 'stored'>;
}

export type Queries = Pick<
  Node,
  | 'history'
  | 'searchHistory'
  | 'judged'
  | 'chronicle'
  | 'conflicts'
  | 'disputes'
  | 'topics'
  | 'knowledge'
  | 'exported'
  | 'said'
  | 'verify'
>;

/** The number of records that `verify` checks in one batch. A batch blocks the node for about 10 ms. */
const REOPENED_MAX = 128;

/** Describes a record's state in a ledger: its verdict, its standing, and whether it is settled. */
const stateIn = (ledger: Ledger, id: RecordId): string =>
  `${ledger.verdict(id)?.status ?? 'unknown'}, ${ledger.standing(id) ?? 'nowhere'}, ${ledger.isSettled(id) ? 'settled' : 'provisional'}`;

/** The records on which two ledgers disagree, one line for each. */
const contradictions = (ids: readonly RecordId[], left: Ledger, right: Ledger): string[] =>
  ids
    .filter((id) => stateIn(left, id) !== stateIn(right, id))
    .map((id) => `${id}: ${stateIn(left, id)} held, ${stateIn(right, id)} recomputed`);

/** Compares the certificates that the node's council has accepted with those that a recomputed council accepts. */
const certificateProblems = (
  held: Pick<CouncilLayer, 'accepted'>,
  { accepted, hindrance }: Pick<CouncilLayer, 'accepted' | 'hindrance'>,
): string[] => {
  if (hindrance && hindrance.missing.length === 0) {
    return [`certificate ${hindrance.number}: ${hindrance.reason}`];
  }
  return accepted.length === held.accepted.length
    ? []
    : [`${held.accepted.length} certificates accepted, ${accepted.length} recomputed`];
};

/** The accounts on which two ledgers disagree, one line for each. */
const differences = (topic: Topic, left: Ledger, right: Ledger): string[] => {
  const accounts = new Set([...left.balances(topic).keys(), ...right.balances(topic).keys()]);
  return [...accounts]
    .map((account) => [account, left.balance(topic, account), right.balance(topic, account)])
    .filter(([, held, folded]) => held !== folded)
    .map(([account, held, folded]) => `${topic} ${account}: ${held} held, ${folded} recomputed`);
};

export const createQueries = (options: QueriesOptions): Queries => {
  const { content, records, gossips, ledger, reconciliation } = options;

  const knowledge = (topic: Topic): Knowledge => gossipOf(gossips, topic).knowledge;

  const read = (id: RecordId, from = options.store.read): SignedRecord => {
    const record = from(id);
    if (!record)
      throw new Fault('store_inconsistent', `record ${id} is in the index, but not in the store`);
    return record;
  };

  /**
   * Reads stored records and validates them again. It works in batches, so that other cores can check signatures too.
   */
  function* reopened(
    ids: readonly RecordId[],
  ): Generator<readonly [RecordId, ReturnType<Records['open']>]> {
    for (let first = 0; first < ids.length; first += REOPENED_MAX) {
      const batch = ids.slice(first, first + REOPENED_MAX);
      const claims = batch.map((id) => asJson(read(id, options.store.stored)));
      const open = () =>
        claims.map((claim, index) => [batch[index]!, records.open(claim)] as const);
      yield* records.expecting?.(claims, open) ?? open();
    }
  }

  const chronicle = createChronicles({ knowledge, read, latestNow: options.latestNow });

  const view = ([topic, gossip]: readonly [Topic, Gossip]): TopicView => {
    const held = gossip.knowledge;
    const waiting = gossip.waiting();
    const policy = options.policies.of(topic);
    if (!policy) throw new Error(`topic ${topic} has no policy`);
    return {
      ...policy,
      records: held.count,
      authors: held.clock().size,
      heads: held.heads().length,
      waiting: waiting.records,
      missing: waiting.missing.length,
      forked: held.forked(),
      fingerprint: reconciliation.summarise(held).fingerprint,
    };
  };

  return {
    knowledge,
    topics: () => [...gossips].map(view),
    ...options.histories,
    judged: (id) => judgedBy(ledger, read(id)),
    chronicle,

    said: (topic) =>
      isDurable(topic) || !gossips.has(topic) ? [] : chronicle(topic).ids.map((id) => read(id)),
    conflicts: (topic) =>
      ledger.conflicts(topic).map((conflict) => ({
        conflict,
        records: conflict.children.map((id) => read(id)),
        decided: conflict.children.find((id) => ledger.isSettled(id)),
      })),
    disputes: (topic) =>
      ledger.disputes(topic).map((dispute) => ({ dispute, record: read(dispute.id) })),

    *exported(topic) {
      for (const id of knowledge(topic).ordered()) {
        const text = content.canonicalize(read(id));
        if (!text.ok) throw new Fault('store_inconsistent', `record ${id}: ${text.reason}`);
        yield text.value;
      }
    },

    *verify() {
      const problems: string[] = [];
      const { ledger: fresh, council } = options.createLedgerAndCouncil();
      // Of two certificates with the same number, a council keeps the first. So the new council gets this node's
      // certificates first, and keeps the same one.
      const { chain } = options.council;
      for (const { proposal, votes } of chain.broken ? chain.certificates() : []) {
        for (const record of [proposal, ...votes]) council.add(record);
      }
      const checked = new Set<RecordId>();
      function* checkNew(): Generator<{ readonly checked: number }> {
        // Non-durable topics are left out, because their records are checked at start. The council's topic comes first,
        // because entries refer to certificates.
        const unchecked = [...gossips.keys()]
          .filter(isDurable)
          .sort((a, b) => Number(a !== COUNCIL_TOPIC) - Number(b !== COUNCIL_TOPIC))
          .map((topic) => ({
            topic,
            ids: knowledge(topic)
              .ordered()
              .filter((id) => !checked.has(id)),
          }));
        for (const { topic, ids } of unchecked) {
          for (const [id, opened] of reopened(ids)) {
            if (!opened.ok) problems.push(`${id}: ${opened.status}: ${opened.reason}`);
            else if (isLedger(topic)) {
              fresh.add(opened.value);
              council.entryAdded(id);
            } else if (topic === COUNCIL_TOPIC) council.add(opened.value);
            yield { checked: checked.add(id).size };
          }
        }
      }
      yield* checkNew();
      // A running node may have received more records meanwhile. From here on the code does not yield, so both ledgers
      // have the same records.
      Array.from(checkNew());
      problems.push(...certificateProblems(options.council, council));
      for (const topic of [...gossips.keys()].filter(isLedger)) {
        const ids = knowledge(topic).ordered();
        problems.push(...contradictions(ids, ledger, fresh), ...differences(topic, ledger, fresh));
      }
      return problems;
    },
  };
};
