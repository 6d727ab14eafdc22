/**
 * Builds the stewards' decisions about entries in the form in which they are proposed and voted on: checkpoints, which
 * settle entries, and rulings, which end disputes. A decision about a currency that was added later is wrapped in a
 * _notice_: a ruling that changes no balance, and that nodes of earlier versions accept.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { NodeCurrencies } from '#contracts/currencies.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import { accepted } from '#contracts/outcome.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import type { Ledgers } from './ledgers.ts';

export interface DecisionsOptions {
  readonly founding: Genesis;
  readonly ledger: Ledgers;
  readonly council: Pick<CouncilLayer, 'checkpoint' | 'addedCurrencies'>;
  readonly gossips: Gossips;
}

export const createDecisions = (options: DecisionsOptions): NodeCurrencies['decisions'] => {
  const { founding, ledger, council, gossips } = options;
  const { noticeOf } = council.addedCurrencies;
  const foundingTopics = founding.currencies.map(({ name }) => ledgerTopic(name));
  const isFounding = (topic: Topic): boolean => foundingTopics.includes(topic);

  /** The topic of the added currency that contains this entry, if there is one. */
  const addedWith = (id: RecordId | undefined): Topic | undefined =>
    [...gossips.keys()]
      .filter((topic) => isLedger(topic) && !isFounding(topic))
      .find((topic) => id !== undefined && gossipOf(gossips, topic).knowledge.has(id));

  return {
    checkpoint(chosen, currency) {
      const topic = currency === undefined ? addedWith(chosen[0]) : ledgerTopic(currency);
      if (topic === undefined || isFounding(topic)) return council.checkpoint(chosen);
      const checkpoint = ledger.checkpoint(topic, chosen);
      return checkpoint.ok ? noticeOf({ topic, decision: checkpoint.value }) : checkpoint;
    },
    ruling: (decision) =>
      isFounding(decision.topic)
        ? accepted(decision)
        : noticeOf({ topic: decision.topic, decision }),
    carriedBy: (decision) => ledger.carriedBy(decision)?.decision,
    isWaiting: ledger.isWaiting,
  };
};
