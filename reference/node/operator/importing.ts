/** Imports records from a file into a node. They go through the same checks as records from a peer. */
import type { Effect, GossipEvent } from '#contracts/effects.ts';
import type { Host } from '#contracts/host.ts';
import { ledgerTopic, type Json, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';

export interface ImportingOptions {
  readonly host: Pick<Host, 'monotonic'>;
  readonly gossips: Gossips;
  /** Performs the effects. Resolves when their writes are durable and their messages are on their way. */
  readonly performAndWait: (topic: Topic, effects: readonly Effect[]) => Promise<void>;
  readonly currencies: Node['currencies'];
}

type Log = Effect & { readonly effect: 'log' };

const isLog = (effect: Effect): effect is Log => effect.effect === 'log';

/** Whether a log effect of an import reports a refused record. */
const isRefusal = ({ event }: Log): boolean =>
  event.startsWith('record_') && !['record_duplicate', 'record_given_up'].includes(event);

export const createImporting =
  ({ host, gossips, performAndWait, currencies }: ImportingOptions): Node['imported'] =>
  async (topic, claims) => {
    /** The topics of added currencies that this node does not follow. */
    const unfollowed = currencies()
      .map(({ name }) => ledgerTopic(name))
      .filter((each) => !gossips.has(each));
    const reasonOf = ({ event, claim }: Log): GossipEvent | 'currency_not_followed' => {
      const { topic: named } = Object(claim) as { readonly topic?: Topic };
      const isUnfollowed = event === 'record_topic_unknown' && unfollowed.includes(named ?? '');
      return isUnfollowed ? 'currency_not_followed' : event;
    };
    const gossip = gossipOf(gossips, topic);
    /**
     * Counts the records of all other topics, because an imported certificate also delivers entries that waited for it.
     */
    const countOthers = (): number =>
      [...gossips.values()].reduce((sum, { knowledge }) => sum + knowledge.count, 0) -
      gossip.knowledge.count;
    const before = countOthers();
    const effects = gossip.import(host.monotonic(), claims);
    const done = performAndWait(topic, effects);
    const freed = countOthers() - before;
    await done;
    const refusals = effects.filter(isLog).filter(isRefusal);
    const refusedAs = new Map(refusals.map((refusal) => [refusal.claim, reasonOf(refusal)]));
    const isHeld = (claim: Json): boolean => gossip.knowledge.has(Object(claim)['id'] as RecordId);
    return {
      taken: effects.filter(({ effect }) => effect === 'store').length + freed,
      refused: refusals.length,
      reasons: [...new Set(refusals.map(reasonOf))].sort(),
      outside: claims.flatMap((claim, index) => {
        const why = refusedAs.get(claim) ?? 'ancestors_missing';
        // In these two cases the record may have been stored after all. Any other refused input was not stored, even if
        // the node has a record with the same id.
        const mayBeHeld = ['ancestors_missing', 'record_surplus_child'].includes(why);
        return mayBeHeld && isHeld(claim) ? [] : [{ index, why }];
      }),
    };
  };
