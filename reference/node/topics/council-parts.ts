/**
 * Splits an incoming message of the council's topic into parts, which gossip handles one after another.
 *
 * Only stewards may publish in that topic, and one message can contain both an election and records by the newly
 * elected stewards. Gossip checks the authors of a whole message before any of its certificates takes effect. So the
 * message is cut before each record whose author is not a steward at that point, and the rest is examined after the
 * effects of the earlier part have been performed.
 *
 * A push can also overtake the pull that brings the election, as when a newcomer has just been admitted. Such a record
 * is left out, because gossip would count it as refused. A later pull brings it again.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Json } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Announce, PullResponse, Response, TopicMessage } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Trust } from '#contracts/trust.ts';

type Delivery = Announce | Response | PullResponse;

/** Makes a part that is not the last one. Only the last part has the fields that belong to the whole message. */
const earlierPart = (message: Delivery, records: readonly Json[]): Delivery => {
  switch (message.type) {
    case 'announce':
      return { ...message, records, ids: [] };
    case 'response':
      return { ...message, records, missing: [] };
    case 'pull-response':
      return { ...message, records, done: false };
  }
};

/** Yields the parts in order. The caller must perform the effects of each part before it takes the next. */
export function* councilPartsOf(
  message: TopicMessage,
  trust: Pick<Trust, 'mayPublish'>,
  knowledge: Pick<Knowledge, 'has'>,
): Generator<TopicMessage> {
  if (!('records' in message)) return yield message;
  const { records } = message;
  let start = 0;
  for (const [index, claim] of records.entries()) {
    const { author, previous, parents } = Object(claim) as SignedRecord;
    if (trust.mayPublish(COUNCIL_TOPIC, author)) continue;
    if (index > start) yield earlierPart(message, records.slice(start, index));
    const isEarly =
      message.type === 'announce' &&
      !trust.mayPublish(COUNCIL_TOPIC, author) &&
      [previous, parents].flat().some((link) => typeof link === 'string' && !knowledge.has(link));
    start = isEarly ? index + 1 : index;
  }
  yield { ...message, records: records.slice(start) };
}
