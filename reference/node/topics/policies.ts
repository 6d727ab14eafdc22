/**
 * Keeps the list of a node's open topics, with the policy of each: its access rule, scope and retention.
 *
 * The topics of the ledgers, of trust and of the council are always open. The operator opens others, with a prefix that
 * is not reserved. Each topic costs timers, memory and digests, so there are limits on how many are open, and on how
 * many are opened in an hour.
 */
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { LEDGER_TOPIC_PATTERN, TRUST_TOPIC, type Did, type Topic } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome, type Refused } from '#contracts/outcome.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import {
  isReserved,
  isShareable,
  RETENTION_DEFAULT,
  SHARED_NAME_MAX,
  TOPIC_PATTERN,
  TOPICS_OPEN_MAX,
  TOPICS_OPENED_PER_HOUR_MAX,
  type TopicAccess,
  type TopicOpenStatus,
  type TopicPolicy,
} from '#contracts/topics.ts';

const HOUR_MS = 3_600_000;

/** Whether a topic is the ledger of a currency. */
export const isLedger = (topic: Topic): boolean => LEDGER_TOPIC_PATTERN.test(topic);

/** Whether a topic keeps all its records. All other topics delete old ones. */
export const isDurable = (topic: Topic): boolean => isLedger(topic) || topic === COUNCIL_TOPIC;

/** Whether only the node itself opens a topic, closes it and publishes there. */
export const isBuiltIn = (topic: Topic): boolean => isReserved(topic) || topic === ADDRESS_TOPIC;

/** All members may read what the council decides. Only stewards may publish there (`access/access.ts`). */
export const COUNCIL_POLICY: TopicPolicy = {
  topic: COUNCIL_TOPIC,
  access: { access: 'Public' },
  scope: 'network',
};

/** All members may read a ledger. Each node finds invalid entries by itself, and all find the same ones. */
export const ledgerPolicy = (topic: Topic): TopicPolicy => ({
  topic,
  access: { access: 'Public' },
  scope: 'network',
});

/** Members publish whom they trust. Each node draws its own conclusions from these statements. */
export const TRUST_POLICY: TopicPolicy = {
  topic: TRUST_TOPIC,
  access: { access: 'Public' },
  scope: 'network',
  retention: RETENTION_DEFAULT,
};

/**
 * Selects from a snapshot the topics that the operator opened. A topic whose name is too long for peers becomes local,
 * because a peer refuses the whole message that contains such a name. `onMadeLocal` is called for each such topic.
 */
export const openedBefore = (
  topics: readonly TopicPolicy[],
  onMadeLocal: (topic: Topic) => void,
): readonly TopicPolicy[] =>
  topics
    .filter(({ topic }) => !isBuiltIn(topic))
    .map((policy) => {
      if (policy.scope === 'local' || isShareable(policy.topic)) return policy;
      onMadeLocal(policy.topic);
      return { ...policy, scope: 'local' };
    });

export interface Policies {
  /** The policies of all open topics, sorted by topic. */
  all(): readonly TopicPolicy[];
  of(topic: Topic): TopicPolicy | undefined;
  /**
   * The access rule of a topic. Only this node may read a local topic. Undefined if the topic is not open, and then
   * nobody may read it.
   */
  accessOf(topic: Topic): TopicAccess | undefined;
  /** Why a topic with this policy cannot be opened; undefined if it can. */
  objection(policy: TopicPolicy): Refused<TopicOpenStatus> | undefined;
  /**
   * Checks whether one more topic may be opened at this monotonic time. If so, the call counts towards the hourly
   * limit.
   */
  admit(now: number): Outcome<void, TopicOpenStatus>;
  /** Adds a topic, or changes its policy. */
  put(policy: TopicPolicy): void;
  /** Whether the operator may close this topic: it is open, and it is not built in. */
  mayClose(topic: Topic): boolean;
  drop(topic: Topic): void;
}

export const createPolicies = (self: Did, given: readonly TopicPolicy[]): Policies => {
  const policies = new Map(given.map((policy) => [policy.topic, policy]));
  /** The monotonic times at which topics were opened within the last hour. */
  let opened: number[] = [];

  const objection: Policies['objection'] = ({ topic, scope }) => {
    if (!TOPIC_PATTERN.test(topic)) {
      return refused(
        'topic_malformed',
        `expected a prefix and a name, such as garden:plans, got ${topic.slice(0, 80)}. ` +
          'Use letters from a to z, digits and -. After the colon, capital letters and _ are allowed too',
      );
    }
    if (scope === 'network' && !isShareable(topic)) {
      return refused(
        'topic_malformed',
        `peers refuse a topic with more than ${SHARED_NAME_MAX} characters after the colon: ` +
          'choose a shorter name, or add "local" to keep it here',
      );
    }
    if (isBuiltIn(topic))
      return refused('topic_reserved', `${topic} is reserved for the node: choose another name`);
    return policies.has(topic) ? refused('topic_exists', `${topic} is open already`) : undefined;
  };

  return {
    all: () => [...policies.values()].sort((a, b) => (a.topic < b.topic ? -1 : 1)),
    of: (topic) => policies.get(topic),
    accessOf(topic) {
      const policy = policies.get(topic);
      return policy?.scope === 'local' ? { access: 'Private', allowed: [self] } : policy?.access;
    },
    objection,
    admit(now) {
      if (policies.size >= TOPICS_OPEN_MAX) {
        return refused('topics_full', `${TOPICS_OPEN_MAX} topics are open, close one first`);
      }
      opened = opened.filter((at) => now - at < HOUR_MS);
      if (opened.length >= TOPICS_OPENED_PER_HOUR_MAX) {
        return refused(
          'topics_too_often',
          `${opened.length} topics were opened in the last hour: try again later`,
        );
      }
      opened.push(now);
      return accepted(undefined);
    },
    put: (policy) => void policies.set(policy.topic, policy),
    mayClose: (topic) => !isBuiltIn(topic) && policies.has(topic),
    drop: (topic) => void policies.delete(topic),
  };
};
