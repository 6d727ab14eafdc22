/**
 * Saves the registry of private topics (`registry.ts`) in the node's store, and loads it at the next start. There is
 * one key for each name:
 *
 *   private/board:a    the opener, the readers whom the operator wants, and the signed lists
 *
 * Private topics are not in the snapshot, because an earlier version would open them from there as public ones, and
 * send their records to everybody. If such a version has left private topics in a snapshot, they are moved here, and
 * this node becomes their opener.
 */
import type { Content } from '#contracts/content.ts';
import { messageOf } from '#contracts/faults.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { Did, Json, NetworkId, Topic } from '#contracts/identifiers.ts';
import { asJson, type Records } from '#contracts/records.ts';
import { isRestricted, type TopicAccess, type TopicPolicy } from '#contracts/topics.ts';
import { TRUST_CLASSES, type TrustLayer } from '#contracts/trust.ts';
import type { CommandLines } from '../../command-lines.ts';
import { createRegistry, type Channel, type PrivateTopic } from './registry.ts';
import { createRules, type Origin } from './rule.ts';

const KEY = 'private/';

/** The value under one key: a name that is in use or withheld, or a topic of this node that may be opened again. */
interface Stored {
  readonly channel?: Channel;
  readonly isWithheld?: true;
  readonly topics: readonly (Origin & { readonly lists: readonly Json[] })[];
}

/** Whether a policy describes a private topic: it is shared with peers, but not all of them may read it. */
export const isForSome = ({ access, scope }: TopicPolicy): boolean =>
  scope === 'network' && isRestricted(access);

/** Whether two access rules are equal. It compares their JSON, so the caller must have sorted the allowed readers. */
export const isSameAccess = (
  left: TopicAccess | undefined,
  right: TopicAccess | undefined,
): boolean => JSON.stringify(left) === JSON.stringify(right);

type ReaderTrust = Pick<TrustLayer, 'classOf' | 'score' | 'trusted'>;

/**
 * The lowest trust score for a reader of a topic that requires the class Known. A grant of credit can make a peer with
 * a lower score Known too, but a grant gives no access to a topic.
 */
const KNOWN_SCORE_MIN = 0.1;

/** Whether the opener's access rule admits this DID as a reader. */
const isWanted = (access: TopicAccess | undefined, did: Did, trust: ReaderTrust): boolean => {
  if (access?.access === 'Private') return access.allowed.includes(did);
  if (access?.access !== 'TrustGated') return false;
  const { minTrust } = access;
  const score = trust.score(did);
  const isStated = minTrust === 'Known' ? score >= KNOWN_SCORE_MIN : score > 0;
  return isStated && TRUST_CLASSES.indexOf(trust.classOf(did)) >= TRUST_CLASSES.indexOf(minTrust);
};

/**
 * The readers that the access rule of an own topic admits, without this node. For a rule based on trust, the most
 * trusted comes first.
 */
export const readersFor = (
  access: TopicAccess | undefined,
  self: Did,
  trust: ReaderTrust,
): readonly Did[] => {
  const candidates = access?.access === 'Private' ? access.allowed : trust.trusted();
  return candidates.filter((did) => did !== self && isWanted(access, did, trust));
};

export interface PrivateStorageOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'log' | 'now' | 'store'>;
  readonly content: Content;
  readonly network: NetworkId;
  readonly records: Pick<Records, 'open'>;
  readonly trust: ReaderTrust;
  readonly commandLines: Pick<CommandLines, 'openTopic' | 'closeTopic'>;
}

export type PrivateStorage = ReturnType<typeof createPrivateStorage>;

export const createPrivateStorage = (options: PrivateStorageOptions) => {
  const { self, host, records, trust, commandLines } = options;
  const rules = createRules(options.content, options.network);
  const registry = createRegistry(self, (opener) => trust.classOf(opener) === 'Isolated');

  /** The names whose open topic takes no notes, because the operator asked for a private one: see `Node.withhold`. */
  const withheld = new Set<Topic>();

  const restore = (key: string, { channel, isWithheld, topics }: Stored): void => {
    if (isWithheld) withheld.add(key.slice(KEY.length));
    if (channel) registry.use(channel);
    for (const { opener, name, number, lists } of topics) {
      const origin = { opener, name, number };
      if (opener === self) registry.begin(origin, rules.topicOf(origin));
      for (const claim of lists) {
        const rule = rules.read(claim);
        const record = records.open(claim);
        if (rule && record.ok) registry.addList(rule, record.value);
      }
    }
  };

  const toStored = ({ opener, name, number, lists }: PrivateTopic): Stored['topics'][number] => ({
    opener,
    name,
    number,
    lists: lists.map(({ record }) => asJson(record)),
  });

  /** The private topics that an earlier version left in a snapshot, until they are saved here. */
  const adopted = new Map<Topic, TopicPolicy>();

  /** This node's own topics whose next list is being signed, with the readers on that list. */
  const signing = new Map<Topic, readonly Did[]>();

  /** Whether the access rule still admits every reader who is on a list, or on the list that is being signed. */
  const isForAllReaders = ({ name, access }: Omit<Channel, 'opener'>): boolean => {
    const last = registry.of(self, name);
    const listed = last ? [...last.readers, ...(signing.get(last.topic) ?? [])] : [];
    return listed.every((did) => did === self || isWanted(access, did, trust));
  };

  const openOwn = (channel: Omit<Channel, 'opener'>): void => {
    const { name } = channel;
    const last = registry.of(self, name);
    if (!last || !isForAllReaders(channel)) {
      const number = Math.max(Math.floor(host.now()), (last?.number ?? 0) + 1);
      const origin = { opener: self, name, number };
      registry.begin(origin, rules.topicOf(origin));
    }
    registry.use({ ...channel, opener: self });
  };

  const policyOf = ({ topic, name, readers }: PrivateTopic): TopicPolicy => {
    const retention = registry.channel(name)?.retention;
    const access: TopicAccess = { access: 'Private', allowed: [...readers].sort() };
    return { topic, access, scope: 'network', ...(retention && { retention }) };
  };

  return {
    rules,
    registry,
    signing,
    withheld,
    async load(): Promise<void> {
      for await (const [key, text] of host.store.load(KEY)) {
        try {
          restore(key, JSON.parse(text) as Stored);
        } catch (error) {
          host.log('error', 'private_topic_damaged', { key, reason: messageOf(error) });
        }
      }
    },

    /** The write that stores the current state of a name. The caller must commit it, and then call `saved`. */
    write(name: Topic): Write {
      const channel = registry.channel(name);
      const own = registry.of(self, name);
      const topics = [...new Set([...registry.behind(name), ...(own ? [own] : [])])].map(toStored);
      const isWithheld = withheld.has(name);
      const stored: Stored = {
        ...(channel && { channel }),
        ...(isWithheld && { isWithheld }),
        topics,
      };
      return {
        key: `${KEY}${name}`,
        value: channel || own || isWithheld ? JSON.stringify(stored) : undefined,
      };
    },

    /**
     * Opens a name with this node as its opener. The previous topic is reused if all its listed readers may still read,
     * and otherwise a new topic begins. The number of a new topic is the current time: with a counter, a node that was
     * restored from a backup could reuse a number whose readers it has forgotten.
     */
    openOwn,
    isForAllReaders,

    /**
     * Moves the private topics of a snapshot into the registry, and returns the other policies. If a name is already
     * in use for a private topic, another kind of topic of that name stays closed. A private one in the snapshot takes
     * over the name if its access rule is different.
     */
    adopt(policies: readonly TopicPolicy[]): readonly TopicPolicy[] {
      for (const policy of policies.filter(isForSome)) {
        const { topic: name, access, retention } = policy;
        if (isSameAccess(registry.channel(name)?.access, access)) continue;
        openOwn({ name, access, ...(retention && { retention }) });
        adopted.set(name, policy);
      }
      return policies.filter((policy) => {
        const { topic } = policy;
        if (isForSome(policy)) return false;
        if (!registry.channel(topic)) return true;
        const close = commandLines.closeTopic(topic);
        const shared = policy.isPublic ? 'public' : 'members';
        const open = commandLines.openTopic(topic, policy.scope === 'local' ? 'local' : shared);
        const reason =
          `${topic} is the name of a private topic on this node, so another topic of that name stays closed. ` +
          `To open the other topic: "${close}", then "${open}"`;
        host.log('warn', 'topic_name_taken', { topic, reason });
        return false;
      });
    },

    /** The adopted policies that are not saved here, so that the next snapshot must keep them. */
    unsaved: (): readonly TopicPolicy[] => [...adopted.values()],
    saved: (name: Topic): void => void adopted.delete(name),

    policyOf,
    /** The policies of all private topics in use. */
    policies: (): readonly TopicPolicy[] =>
      registry.channels().flatMap(({ name }) => registry.behind(name).map(policyOf)),
  };
};
