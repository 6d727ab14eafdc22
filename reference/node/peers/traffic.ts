/**
 * Counts the ledger records in the messages of one link (a connection to a peer), for the operator's view of that peer.
 */
import { DID_PATTERN, type Did, type Json } from '#contracts/identifiers.ts';
import type { GossipMessage } from '#contracts/messages.ts';
import type { Traffic } from '#contracts/node.ts';
import { isLedger } from '../topics/policies.ts';

/** The traffic of a link that has just opened. */
export const NO_TRAFFIC: Traffic = { count: 0 };

/** Whether an unverified record has a well-formed author and sequence number. */
const isNumbered = (claim: Json): claim is { author: Did; sequence: number } => {
  const { author, sequence } = Object(claim) as { readonly [name: string]: unknown };
  const isNumber = Number.isSafeInteger(sequence) && Number(sequence) >= 1;
  return isNumber && typeof author === 'string' && DID_PATTERN.test(author);
};

/**
 * The traffic after one more message. In a Response, the receiver's own records are only a confirmation, so they are
 * not counted.
 */
export const withMessage = (traffic: Traffic, message: GossipMessage, receiver?: Did): Traffic => {
  if (!('records' in message) || !isLedger(message.topic)) return traffic;
  const records = message.records
    .filter(isNumbered)
    .filter(({ author }) => message.type !== 'response' || author !== receiver);
  const last = records.at(-1);
  if (!last) return traffic;
  const { author, sequence } = last;
  return { count: traffic.count + records.length, last: { author, sequence } };
};
