/** What stewards can decide about entries, in any currency, in the form that they propose and vote for. */
import type { Ruling } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { AddedDecision, CouncilLayer } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import {
  currencyIn,
  ledgerTopic,
  type Did,
  type Json,
  type RecordId,
  type Topic,
} from '#contracts/identifiers.ts';
import type { NodeCurrencies } from '#contracts/currencies.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { BODY_BYTES_MAX, noticeOf } from '#reference/layers/council/notices.ts';
import { faultIn } from './added-decision.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import { isLedger } from '../topics/policies.ts';
import type { Ledgers } from './ledgers.ts';

export interface DecisionsOptions {
  readonly self: Did;
  readonly founding: Genesis;
  readonly content: Content;
  readonly ledger: Ledgers;
  readonly council: Pick<CouncilLayer, 'checkpoint'>;
  readonly gossips: Gossips;
}

export const createDecisions = (options: DecisionsOptions): NodeCurrencies['decisions'] => {
  const { self, founding, content, ledger, council, gossips } = options;
  const foundingTopics = founding.currencies.map(({ name }) => ledgerTopic(name));
  const isFounding = (topic: Topic): boolean => foundingTopics.includes(topic);

  /** The notice that carries a decision. */
  const carrying = ({ topic, decision }: AddedDecision): Outcome<Ruling, 'decision_invalid'> => {
    const fault = faultIn(topic, decision);
    if (fault !== undefined) return refused('decision_invalid', fault);
    const body = { currency: currencyIn(topic), decision: decision as unknown as Json };
    const excess = Buffer.byteLength(JSON.stringify(body)) - BODY_BYTES_MAX;
    if (excess > 0) {
      return refused('decision_invalid', `the reason is ${excess} bytes too long for a decision about an added currency`); // prettier-ignore
    }
    return accepted(noticeOf(content, foundingTopics[0]!, self, body));
  };

  /** The added ledger that has an entry. */
  const addedWith = (id: RecordId | undefined): Topic | undefined =>
    [...gossips.keys()]
      .filter((topic) => isLedger(topic) && !isFounding(topic))
      .find((topic) => id !== undefined && gossipOf(gossips, topic).knowledge.has(id));

  return {
    checkpoint(chosen, currency) {
      const topic = currency === undefined ? addedWith(chosen[0]) : ledgerTopic(currency);
      if (topic === undefined || isFounding(topic)) return council.checkpoint(chosen);
      const checkpoint = ledger.checkpoint(topic, chosen);
      return checkpoint.ok ? carrying({ topic, decision: checkpoint.value }) : checkpoint;
    },
    ruling: (decision) =>
      isFounding(decision.topic)
        ? accepted(decision)
        : carrying({ topic: decision.topic, decision }),
    carriedBy: (decision) => ledger.carriedBy(decision)?.decision,
    isWaiting: ledger.isWaiting,
  };
};
