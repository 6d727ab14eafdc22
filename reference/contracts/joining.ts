/**
 * Membership in a cooperative, and the topic and the limits for requests to join one.
 *
 * A newcomer publishes a note (a signed text) with the name that she wants, and her node gives it to any peer. The note
 * gives no rights. A steward (a member who votes on decisions) reads it, and proposes to admit the key that signed it.
 */
import type { Topic } from './identifiers.ts';
import type { TopicPolicy } from './topics.ts';

/** What a node knows about a key. Only a `member` gets records: a thief may have a key that is replaced or frozen. */
export type Membership = 'member' | 'unadmitted' | 'replaced' | 'frozen';

/**
 * The topic of the requests. A node opens it as soon as a peer subscribes to it, so the topic spreads from the
 * newcomer's node to the others.
 */
export const WAITING_TOPIC: Topic = 'waiting:members';

/** Maximum number of kept requests. Anybody can make keys, so at this limit a new request evicts an earlier one. */
export const REQUESTS_MAX = 256;

/** The number of days for which a request is listed. */
export const REQUEST_DAYS = 30;

/**
 * The policy of the topic. In practice it limits only the number of records. If records expired, each node that had
 * been switched off would find overdue records, and would warn that its clock may be wrong.
 */
export const WAITING_POLICY: TopicPolicy = {
  topic: WAITING_TOPIC,
  access: { access: 'Public' },
  scope: 'network',
  retention: { recordsMax: REQUESTS_MAX, ageMsMax: 3_650 * 86_400_000 },
};
