/**
 * The storage of private topics: keeps their registry between two runs.
 *
 *   private/board:a    the opener, the readers whom the operator wants, and the signed lists
 *
 * Private topics are not in the snapshot. An earlier program would open them from there as public ones, and give them
 * to everybody. If such a program has left private topics in a snapshot, they are moved here, and this node becomes
 * their opener.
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

/** What stands under a key: a name in use, or an own topic that may be opened again. */
interface Stored {
  readonly channel?: Channel;
  readonly topics: readonly (Origin & { readonly lists: readonly Json[] })[];
}

/** Whether a policy is one of a private topic: peers have it too, and not all of them may read it. */
export const isForSome = ({ access, scope }: TopicPolicy): boolean =>
  scope === 'network' && isRestricted(access);

/** Allowed readers are sorted wherever a rule is made. */
export const isSameAccess = (
  left: TopicAccess | undefined,
  right: TopicAccess | undefined,
): boolean => JSON.stringify(left) === JSON.stringify(right);

type ReaderTrust = Pick<TrustLayer, 'classOf' | 'score' | 'trusted'>;

/** A lower score can be Known too, by a grant. A grant opens no topic. */
const KNOWN_SCORE_MIN = 0.1;

/** Whether the owner wants somebody else as a reader. */
const isWanted = (access: TopicAccess | undefined, did: Did, trust: ReaderTrust): boolean => {
  if (access?.access === 'Private') return access.allowed.includes(did);
  if (access?.access !== 'TrustGated') return false;
  const { minTrust } = access;
  const score = trust.score(did);
  const isStated = minTrust === 'Known' ? score >= KNOWN_SCORE_MIN : score > 0;
  return isStated && TRUST_CLASSES.indexOf(trust.classOf(did)) >= TRUST_CLASSES.indexOf(minTrust);
};

/** The readers whom the owner wants for an own topic, without this node. The most trusted comes first. */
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

  const restore = ({ channel, topics }: Stored): void => {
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

  /** What an earlier program left in a snapshot, until it is kept here. */
  const adopted = new Map<Topic, TopicPolicy>();

  /** Own topics whose next list is being signed, and who will be on it. */
  const signing = new Map<Topic, readonly Did[]>();

  /** Whether the owner still wants everybody who is listed, or about to be. */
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
    async load(): Promise<void> {
      for await (const [key, text] of host.store.load(KEY)) {
        try {
          restore(JSON.parse(text) as Stored);
        } catch (error) {
          host.log('error', 'private_topic_damaged', { key, reason: messageOf(error) });
        }
      }
    },

    /** What keeps a name as it is now. */
    write(name: Topic): Write {
      const channel = registry.channel(name);
      const own = registry.of(self, name);
      const topics = [...new Set([...registry.behind(name), ...(own ? [own] : [])])].map(toStored);
      const stored: Stored = { ...(channel && { channel }), topics };
      return {
        key: `${KEY}${name}`,
        value: channel || own ? JSON.stringify(stored) : undefined,
      };
    },

    /**
     * Opens a name for those whom its owner wants. It is the topic that it was last time if everybody listed
     * there may still read; else a new one. Its number is the time: a home that was restored from a backup
     * would count on to a number whose readers it has forgotten.
     */
    openOwn,
    isForAllReaders,

    /**
     * Takes over what a snapshot holds, and gives what is left of it: topics for everybody and local ones.
     * A name that is in use here already keeps its meaning, unless its owner has opened it for others since.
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
        const open = commandLines.openTopic(topic, policy.scope === 'local' ? 'local' : 'public');
        const reason =
          `${topic} is the name of a private topic on this node, so another topic of that name stays closed. ` +
          `To open the other topic: "${close}", then "${open}"`;
        host.log('warn', 'topic_name_taken', { topic, reason });
        return false;
      });
    },

    /** What a snapshot has to keep still. */
    unsaved: (): readonly TopicPolicy[] => [...adopted.values()],
    saved: (name: Topic): void => void adopted.delete(name),

    policyOf,
    /** Of every topic in use. */
    policies: (): readonly TopicPolicy[] =>
      registry.channels().flatMap(({ name }) => registry.behind(name).map(policyOf)),
  };
};
