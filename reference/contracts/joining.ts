/**
 * Requests to join. A newcomer publishes a note in a public topic, and its text is the wished name. The note gives no
 * rights: a steward reads it, and proposes the key that signed it.
 */
import type { Topic } from './identifiers.ts';
import type { TopicPolicy } from './topics.ts';

/** The topic of the requests. A node opens it as soon as a peer subscribes to it, so it spreads from the newcomer. */
export const WAITING_TOPIC: Topic = 'waiting:members';

/** Maximum number of kept requests. Anybody can make keys, so a further one evicts an earlier one. */
export const REQUESTS_MAX = 256;

/** A request is listed for so many days. */
export const REQUEST_DAYS = 30;

/** Only their number limits the records. If they expired, each node that was off would warn about its clock. */
export const WAITING_POLICY: TopicPolicy = {
  topic: WAITING_TOPIC,
  access: { access: 'Public' },
  scope: 'network',
  retention: { recordsMax: REQUESTS_MAX, ageMsMax: 3_650 * 86_400_000 },
};
