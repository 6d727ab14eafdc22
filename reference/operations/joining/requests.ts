/** Requests to join (`contracts/joining.ts`): a newcomer's node publishes one, and the members read them. */
import type { Did } from '#contracts/identifiers.ts';
import { REQUEST_DAYS, REQUESTS_MAX, WAITING_POLICY, WAITING_TOPIC } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { nameFault, normalName } from '#reference/layers/shared/names/names.ts';
import { counted } from '#reference/terminal/printable.ts';
import { fingerprintOf } from './fingerprint.ts';

const DAY_MS = 86_400_000;

export interface JoinRequest {
  /** The requested name, or null if the text of the note is not a valid name. */
  readonly name: string | null;
  /** The key has asked more than once, so a steward may have read another name than this one. */
  readonly isRepeated: boolean;
}

/** The name that a record asks for, or null if its text is not a valid name. */
export const wishIn = ({ body }: SignedRecord): string | null =>
  'text' in body && nameFault(body.text) === undefined ? normalName(body.text) : null;

/**
 * Whether a request is new enough to be listed. One dated far in the future is not, or it would stay listed for ever.
 */
export const isRecent = (node: Node, { timestamp }: SignedRecord): boolean =>
  Math.abs(node.now() - timestamp) < REQUEST_DAYS * DAY_MS;

/** The last request of each key, including keys that have become members. The oldest comes first. */
export const requestsIn = (node: Node): ReadonlyMap<Did, JoinRequest> => {
  const requests = new Map<Did, JoinRequest>();
  // An operator may have opened the topic by hand, with a higher limit on its records.
  for (const record of node.said(WAITING_TOPIC).slice(-REQUESTS_MAX)) {
    const isRepeated = record.sequence > 1 || requests.has(record.author);
    if (isRecent(node, record)) requests.set(record.author, { name: wishIn(record), isRepeated });
  }
  return requests;
};

/** Whether this node knows of no admission of a key. A key that is replaced or frozen waits for none. */
export const isUnadmitted = (node: Node, did: Did): boolean =>
  node.membership(did) === 'unadmitted';

/** How many keys have asked, and are not admitted. */
export const openRequestCount = (node: Node): number =>
  [...requestsIn(node).keys()].filter((did) => isUnadmitted(node, did)).length;

export const TO_LIST = 'To see who waits: npm run node council waiting';

export const requestsText = (count: number): string =>
  `${counted(count, 'newcomer asks', 'newcomers ask')} to join.`;

/**
 * Publishes the request of a running node, unless it is a member or its request is listed. A node that may not sign at
 * the moment publishes the request when it may sign again.
 */
export const requestToJoin = async (node: Node, name: string): Promise<void> => {
  if (!isUnadmitted(node, node.did)) return;
  node.open(WAITING_POLICY, 'everybody');
  if (requestsIn(node).get(node.did)?.name === name) return;
  if ((await node.publish(WAITING_TOPIC, name)).ok) return;
  const unwatch = node.watch((event) => {
    if (event.event !== 'signing' || event.status !== undefined) return;
    unwatch();
    // A node whose store fails reports that itself.
    requestToJoin(node, name).catch(() => undefined);
  });
};

export type Newcomer = { readonly fingerprint: string };

/** The field `newcomer` of the node's status. It is present if the node knows of no admission of its key. */
export const newcomerView = (node: Node): { readonly newcomer?: Newcomer } =>
  isUnadmitted(node, node.did) ? { newcomer: { fingerprint: fingerprintOf(node.did) } } : {};
