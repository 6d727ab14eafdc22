/**
 * Messages of the council's topic enter in parts.
 *
 * Only stewards may publish there, and a batch can hold both an election and records of those whom it elects. Gossip
 * admits a whole message before any of its certificates counts. So the message is cut before each record whose author is
 * no steward so far, and the rest is looked at when the part before it has been performed.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import type { Announce, PullResponse, Response, TopicMessage } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';

type Delivery = Announce | Response | PullResponse;

/** A part before the last one. Only the last one has the fields that belong to the whole message. */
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

/** The parts in order. Perform the effects of each one before you take the next. */
export function* councilPartsOf(
  message: TopicMessage,
  trust: Pick<Trust, 'mayPublish'>,
): Generator<TopicMessage> {
  if (!('records' in message)) return yield message;
  const { records } = message;
  let start = 0;
  for (const [index, claim] of records.entries()) {
    const { author } = Object(claim) as { readonly author: Did };
    if (index === 0 || trust.mayPublish(COUNCIL_TOPIC, author)) continue;
    yield earlierPart(message, records.slice(start, index));
    start = index;
  }
  yield { ...message, records: records.slice(start) };
}
