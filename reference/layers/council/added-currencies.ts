/**
 * The council's rules for a currency that the stewards (its voting members) added after the founding. The rules cover
 * the decisions about entries in that currency: checkpoints, which make entries final and so decide forks, and rulings,
 * which end a dispute and move balances.
 *
 * An ordinary checkpoint or ruling applies only to the founding currencies, because a node that does not follow an
 * added one would wait for its entries for ever. So a notice (see `notices.ts`) carries the decision:
 * `{"currency": "eur", "decision": {...}}`. It has room for 50 heads of a checkpoint, or 20 lines of a ruling.
 */
import * as z from 'zod';
import type { Certified, Decision } from '#contracts/certificates.ts';
import type { AddedCurrencyRules, AddedDecision, CouncilLayerOptions } from '#contracts/council.ts';
import {
  currencyIn,
  ledgerTopic,
  type Did,
  type Json,
  type Topic,
} from '#contracts/identifiers.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { decisionOf } from '#reference/layers/shared/schemas.ts';
import { checkpointOf, examine } from './checkpoint.ts';
import { currencyKind } from './currencies.ts';
import { faultOf } from './decisions.ts';
import { createHeads } from './heads.ts';
import { BODY_BYTES_MAX, NOTICE_HEADS_MAX, noticeIn, noticeOf, noticesIn } from './notices.ts';

const NOTICE_LINES_MAX = 20;

/** Why a notice about this ledger cannot carry a decision; undefined if it can. */
const faultIn = (topic: Topic, decision: Decision): string | undefined => {
  if (decision.kind === 'checkpoint') {
    const { length } = decision.heads;
    return length > NOTICE_HEADS_MAX
      ? `expected at most ${NOTICE_HEADS_MAX} heads, got ${length}`
      : undefined;
  }
  if (decision.kind !== 'ruling') return `a ${decision.kind} is about all currencies`;
  if (decision.topic !== topic)
    return `expected a ruling in ${topic}, got one in ${decision.topic}`;
  const { length } = decision.accounts;
  if (length > NOTICE_LINES_MAX) return `expected at most ${NOTICE_LINES_MAX} lines, got ${length}`;
  return faultOf(decision, () => 0);
};

/**
 * Makes the rules for added currencies.
 *
 * @param certificates The accepted certificates. The list grows as later ones are accepted.
 */
export const createAddedCurrencyRules = (
  options: Pick<CouncilLayerOptions, 'self' | 'genesis' | 'content' | 'swarm' | 'isDid'>,
  certificates: readonly Certified[],
): AddedCurrencyRules => {
  const { self, genesis, content, isDid } = options;
  const { merkle } = options.swarm;
  const did = z.custom<Did>((value) => typeof value === 'string' && isDid(value));
  const notice = z.strictObject({ currency: z.string(), decision: decisionOf(did) });

  return {
    carriedBy(carrier) {
      const body = noticeIn(content, carrier);
      const { data } = body ? notice.safeParse(body) : {};
      if (!data || genesis.currencies.some(({ name }) => name === data.currency)) return undefined;
      const topic = ledgerTopic(data.currency);
      const { decision } = data;
      return faultIn(topic, decision) === undefined
        ? { topic, decision: decision as AddedDecision['decision'] }
        : undefined;
    },

    noticeOf({ topic, decision }) {
      const fault = faultIn(topic, decision);
      if (fault !== undefined) return refused('decision_invalid', fault);
      const body = { currency: currencyIn(topic), decision: decision as unknown as Json };
      const excess = Buffer.byteLength(JSON.stringify(body)) - BODY_BYTES_MAX;
      if (excess > 0) {
        const reason = `the reason is ${excess} bytes too long for a decision about an added currency`;
        return refused('decision_invalid', reason);
      }
      return accepted(noticeOf(content, ledgerTopic(genesis.currencies[0]!.name), self, body));
    },

    checkpointsIn(topic, ledger) {
      const heads = createHeads({ topics: [topic], ledger, merkle });
      return {
        examine: (checkpoint) => examine(merkle, ledger, checkpoint),
        decides: heads.decides,
        checkpoint(chosen) {
          const whole = heads.checkpoint(chosen);
          if (!whole.ok || whole.value.heads.length <= NOTICE_HEADS_MAX) return whole;
          const some = [...new Set([...chosen, ...whole.value.heads])].slice(0, NOTICE_HEADS_MAX);
          const cut = ledger.cut(some);
          return cut.ok
            ? accepted(checkpointOf(merkle, some, cut.value))
            : refused('decision_invalid', cut.reason);
        },
      };
    },

    since() {
      const founding = genesis.currencies.map((currency) => ({ currency }));
      const notices = noticesIn(content, certificates, currencyKind, founding);
      // The list is reversed so that the first notice wins. Later notices only change how people write a currency.
      return new Map(notices.toReversed().map(({ fact, number }) => [fact.currency.name, number]));
    },
  };
};
