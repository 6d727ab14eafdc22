/**
 * Topics: sets of records that nodes share. The policy of a topic defines who may take part, and how long records are
 * kept.
 *
 * The records of a ledger topic are never removed. A topic with a retention keeps only recent records. These records
 * survive a restart, and peers supply the missing ones.
 */
import type { Did, Topic } from './identifiers.ts';
import type { TopicAccess } from './trust.ts';

export type { TopicAccess };

/** The scopes of a topic. A `network` topic is offered to peers. A `local` topic never leaves this node. */
export const TOPIC_SCOPES = ['network', 'local'] as const;
/** One of `TOPIC_SCOPES`. */
export type TopicScope = (typeof TOPIC_SCOPES)[number];

/** How many records a topic keeps, and for how many milliseconds. */
export interface Retention {
  readonly recordsMax: number;
  readonly ageMsMax: number;
}

/** The rules that a node applies to a topic. */
export interface TopicPolicy {
  readonly topic: Topic;
  /** Which members take part. The rule `Public` admits all of them. */
  readonly access: TopicAccess;
  /** Whether keys that are no members may read too. Only with the rule `Public`. */
  readonly isPublic?: true;
  readonly scope: TopicScope;
  /** The limits beyond which records are deleted. If undefined, the topic keeps every record permanently. */
  readonly retention?: Retention;
}

/** The default retention: 10 000 records and 30 days. */
export const RETENTION_DEFAULT: Retention = { recordsMax: 10_000, ageMsMax: 30 * 86_400_000 };

/** The highest allowed `recordsMax` of a retention. */
export const RETENTION_RECORDS_MAX = 100_000;

/** The pattern of a topic: a prefix, a colon and a name, such as `garden:plans`. */
export const TOPIC_PATTERN = /^[a-z][a-z0-9-]{0,15}:[A-Za-z0-9_-]{1,64}$/;

/**
 * Maximum number of characters after the colon, for a topic that is offered to peers. A peer refuses the whole message
 * if it contains a longer name.
 */
export const SHARED_NAME_MAX = 32;

/** Whether the name of a topic is short enough for peers to accept it. */
export const isShareable = (topic: Topic): boolean =>
  topic.length - topic.indexOf(':') - 1 <= SHARED_NAME_MAX;

/** Whether a topic has a reserved prefix. Such a topic has its own rules, and an operator cannot open or close it. */
export const isReserved = (topic: Topic): boolean => /^(?:ledger|trust|stewards):/.test(topic);

/**
 * Whether a topic is private. Between nodes, the name of a private topic is a hash that includes its opener, the node
 * that opened it (see `node/topics/private/rule.ts`). People use the name that was hashed, such as `board:a`.
 */
export const isPrivate = (topic: Topic): boolean => /^trust:[A-Za-z0-9_-]{32}$/.test(topic);

/** Whether an access rule excludes anybody. A `minTrust` of `Isolated` excludes nobody, as that is the lowest class. */
export const isRestricted = (access: TopicAccess): boolean =>
  access.access === 'Private' || (access.access === 'TrustGated' && access.minTrust !== 'Isolated');

/** Maximum number of readers of one private topic. */
export const READERS_MAX = 256;
/** Maximum number of reader lists of one private topic. */
export const READER_LISTS_MAX = 16;
/** Maximum number of invitations that a node keeps until they are accepted. */
export const INVITATIONS_MAX = 64;
/** Maximum number of kept invitations from one opener. */
export const INVITATIONS_BY_ONE_MAX = 8;

/** A private topic that another node opened, with this node among its readers. */
export interface Invitation {
  readonly name: Topic;
  readonly opener: Did;
  readonly readers: readonly Did[];
}

/** Maximum number of open topics on one node. */
export const TOPICS_OPEN_MAX = 1_024;
/** Maximum number of topics that a node opens within an hour. */
export const TOPICS_OPENED_PER_HOUR_MAX = 64;

/** Why a topic was not opened, in order of precedence. */
export const TOPIC_OPEN_STATUSES = [
  'topic_malformed',
  'topic_reserved',
  'topic_exists',
  'invitation_unknown',
  'topic_ambiguous',
  'readers_too_many',
  'topics_full',
  'topics_too_often',
] as const;
/** One of `TOPIC_OPEN_STATUSES`. */
export type TopicOpenStatus = (typeof TOPIC_OPEN_STATUSES)[number];
