/**
 * Decisions about entries of an added currency: which branch of a fork stands, and what a dispute moves.
 *
 * Nodes of earlier versions have no such entries, and would wait for them without end. So the decision is carried by a
 * notice: `{"currency": "eur", "decision": {...}}`. A notice has room for 50 heads of a checkpoint, or 20 lines.
 */
import * as z from 'zod';
import type { Decision } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { AddedCurrencies, AddedDecision } from '#contracts/council.ts';
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import { faultOf } from '#reference/layers/council/decisions.ts';
import { NOTICE_HEADS_MAX, noticeIn } from '#reference/layers/council/notices.ts';
import { decisionOf } from '#reference/layers/records/shape.ts';

const NOTICE_LINES_MAX = 20;

/** Why a decision does not fit in a notice about this ledger; undefined if it does. */
export const faultIn = (topic: Topic, decision: Decision): string | undefined => {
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

/** Gives a function that reads a decision out of a notice. */
export const createReadAddedDecision = (
  founding: Genesis,
  content: Pick<Content, 'parseCanonical'>,
  isDid: (text: string) => boolean,
): AddedCurrencies['carriedBy'] => {
  const did = z.custom<Did>((value) => typeof value === 'string' && isDid(value));
  const notice = z.strictObject({ currency: z.string(), decision: decisionOf(did) });
  return (carrier) => {
    const body = noticeIn(content, carrier);
    const { data } = body ? notice.safeParse(body) : {};
    if (!data || founding.currencies.some(({ name }) => name === data.currency)) return undefined;
    const topic = ledgerTopic(data.currency);
    const { decision } = data;
    return faultIn(topic, decision) === undefined
      ? { topic, decision: decision as AddedDecision['decision'] }
      : undefined;
  };
};
