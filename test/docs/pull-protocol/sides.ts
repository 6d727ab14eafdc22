/** Both kinds of node behind one interface: the reference, and the one that was written from the specification. */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import type { Response } from '#contracts/messages.ts';
import type { Pull, Summary } from '#contracts/reconciliation.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import type { Inbound } from '#reference/layers/gossip/inbound.ts';
import { createMissing } from '#reference/layers/gossip/missing.ts';
import type { GossipState } from '#reference/layers/gossip/state.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import { create as createReconciliation } from '#reference/layers/reconciliation/reconciliation.ts';
import { authorOf } from './histories.ts';
import { nodeOf, type Answer, type Digest, type Entry, type Question, type Sent } from './node.ts';

export const TOPIC: Topic = 'ledger:hours';
export const content = createContent();

/** A node that can pull and answer. */
interface Side {
  digest(): Digest;
  /** `inARow`: how many digests have differed, this one included. */
  ask(digest: Digest, salt: string, inARow: number): Question | undefined;
  search(digest: Digest, salt: string): Question;
  goOn(question: Question, answer: Answer, salt: string): Question | undefined;
  answer(question: Question, budget: number): Answer;
  offer(digest: Digest): readonly string[];
  send(ids: readonly string[], budget: number): Sent;
}
export type CreateSide = (entries: readonly Entry[]) => Side;

export const reference: CreateSide = (entries) => {
  const reconciliation = createReconciliation({ content });
  const log = createLog(TOPIC, reconciliation.index?.());
  const records = new Map(entries.map((entry) => [entry.id, entry as unknown as SignedRecord]));
  for (const record of records.values()) log.add(record);
  const asPull = (question: Question): Pull => ({ topic: TOPIC, ...question }) as unknown as Pull;
  const asSummary = (digest: Digest): Summary => ({ topic: TOPIC, ...digest });
  const read = (id: RecordId) => records.get(id);
  return {
    digest: () => reconciliation.summarise(log),
    ask(digest, salt) {
      const summary = asSummary(digest);
      const { hidden } = reconciliation.compare(log, summary);
      const pull = reconciliation.request(log, summary, hidden ? salt : undefined);
      return pull.ranges.length > 0 || pull.filter || pull.claims ? pull : undefined;
    },
    search: (digest, salt) =>
      reconciliation.request(log, { ...asSummary(digest), clock: {} }, salt),
    goOn: (question, answer, salt) => reconciliation.next?.(log, asPull(question), answer, salt),
    answer(question, budget) {
      return reconciliation.serve(log, asPull(question), budget, read) as unknown as Answer;
    },
    offer: (digest) => reconciliation.compare(log, asSummary(digest)).offer,
    send(ids, pullBytesMax) {
      const trust = { budget: () => ({ pullBytesMax }) };
      const options = { topic: TOPIC, trust, reconciliation, read } as unknown as GossipOptions;
      const { onRequest } = createMissing(options, { log } as GossipState, {} as Inbound);
      const request = { type: 'request', topic: TOPIC, ids: ids as RecordId[] } as const;
      const [effect] = onRequest(authorOf(0), request);
      const { records, missing } = (effect as Extract<Effect, { effect: 'send' }>)
        .message as Response;
      return { records: records as unknown as Entry[], missing };
    },
  };
};

/** Below this, the second node asks with a filter, and above it with ranges of ids. */
const FILTER_IDS_MAX = 150;
export const second: CreateSide = (entries) => {
  const node = nodeOf(entries);
  return {
    ...node,
    ask: (digest, salt, inARow) => node.ask(digest, salt, inARow, FILTER_IDS_MAX),
    search: (digest, salt) => node.search(digest, salt, FILTER_IDS_MAX),
  };
};
