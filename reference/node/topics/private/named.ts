/**
 * Private topics by their names: what people ask about `board:a` is answered from the topics behind that name.
 *
 * A note is published in the home of the name. All topics behind the name are read as one.
 */
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Node, TopicView } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import {
  isPrivate,
  READERS_MAX,
  type TopicOpenStatus,
  type TopicPolicy,
} from '#contracts/topics.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { OpenTopics } from '../open-topics.ts';
import type { Policies } from '../policies.ts';
import type { Channel, PrivateTopic } from './registry.ts';
import type { PrivateTopics } from './private-topics.ts';
import { isForSome, isSameAccess, type PrivateStorage } from './storage.ts';

export interface NamedOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'monotonic'>;
  readonly trust: Pick<TrustLayer, 'classOf'>;
  readonly policies: Pick<Policies, 'of' | 'objection' | 'admit'>;
  readonly privateStorage: Pick<PrivateStorage, 'registry' | 'rules'>;
  readonly privateTopics: PrivateTopics;
  readonly openTopics: Pick<OpenTopics, 'open' | 'close'>;
  /** These two take a topic as nodes name it: a private one by its hash. */
  readonly publishNote: Node['publish'];
  readonly queries: Pick<Node, 'said' | 'topics' | 'knowledge'>;
}

/** What a node is asked about topics. */
export type NamedTopics = Pick<
  Node,
  'open' | 'close' | 'publish' | 'said' | 'topics' | 'knowledge' | 'invitations' | 'topicName'
>;

/** Records of several topics as one list: by time, and in each topic still causes first. */
const merged = (topics: readonly (readonly SignedRecord[])[]): SignedRecord[] =>
  topics
    .flatMap((records) => {
      let latest = 0;
      return records.map((record) => {
        latest = Math.max(latest, record.timestamp);
        return { record, at: latest };
      });
    })
    .sort((left, right) => left.at - right.at)
    .map(({ record }) => record);

export const createNamed = (options: NamedOptions): NamedTopics => {
  const { self, host, trust, policies, privateTopics, openTopics, publishNote, queries } = options;
  const { registry, rules } = options.privateStorage;

  /** Which invitation is meant by a name, if any. */
  const invitationTo = (
    name: Topic,
    whose: Did | undefined,
  ): Outcome<PrivateTopic | undefined, 'invitation_unknown' | 'topic_ambiguous'> => {
    const all = registry.invitations().filter((each) => each.name === name);
    if (whose !== undefined) {
      const found = all.find(({ opener }) => opener === whose);
      return found
        ? accepted(found)
        : refused('invitation_unknown', `${whose} has not opened ${name} for this node`);
    }
    const likely = all.filter(({ opener }) => trust.classOf(opener) !== 'Isolated');
    // People who opened it for each other are read together, whichever is the home.
    const isOneGroup = likely.every(({ readers }) =>
      likely.every(({ opener }) => readers.has(opener)),
    );
    const [first] = likely.toSorted((left, right) => (left.opener < right.opener ? -1 : 1));
    return isOneGroup
      ? accepted(first)
      : refused('topic_ambiguous', `several people opened ${name} for this node`);
  };

  /** Opens a name for some, or changes who they are. */
  const openForSome = (policy: TopicPolicy): Outcome<void, TopicOpenStatus> => {
    const { topic: name, access, retention } = policy;
    if (access.access === 'Private' && new Set([self, ...access.allowed]).size > READERS_MAX) {
      return refused('readers_too_many', `a private topic has at most ${READERS_MAX} readers`);
    }
    const admitted = policies.admit(host.monotonic());
    if (admitted.ok) privateTopics.openOwn({ name, access, ...(retention && { retention }) });
    return admitted;
  };

  /** Opens what a name without a rule means: an invitation if there is one, else the public topic. */
  const openAsMeant = (
    policy: TopicPolicy,
    whose: Did | undefined,
  ): Outcome<void, TopicOpenStatus> => {
    const { topic: name, retention } = policy;
    const meant = invitationTo(name, whose);
    if (!meant.ok) return meant;
    if (!meant.value) {
      const outcome = openTopics.open(policy);
      if (outcome.ok) privateTopics.onPublicOpened(name);
      return outcome;
    }
    const admitted = policies.admit(host.monotonic());
    if (!admitted.ok) return admitted;
    openTopics.close(name);
    privateTopics.accept(meant.value, retention);
    return admitted;
  };

  const open: Node['open'] = (policy, whose) => {
    const { topic: name, access, scope } = policy;
    const isOwn = isForSome(policy);
    const isByName = !isOwn && scope === 'network' && whose !== 'everybody';
    const objection = policies.objection(policy);
    // If the operator names an opener, the invitation replaces the public topic.
    const isReplaced = isByName && whose !== undefined && policies.of(name)?.scope === 'network';
    if (objection && !(isReplaced && objection.status === 'topic_exists')) return objection;
    const channel = registry.channel(name);
    const isChange = isOwn && channel?.opener === self && !isSameAccess(channel.access, access);
    if (channel && !isChange) return refused('topic_exists', `${name} is open already`);
    if (isOwn) return openForSome(policy);
    return isByName ? openAsMeant(policy, whose) : openTopics.open(policy);
  };

  /** What operators see of the topics behind a name. */
  const viewsOf = (views: readonly TopicView[], { name, access }: Channel): readonly TopicView[] =>
    registry.behind(name).flatMap(({ topic, opener, readers }) => {
      const view = views.find((each) => each.topic === topic);
      const isOwn = opener === self && access !== undefined;
      const outdated = [...readers].filter(privateTopics.isOutdated);
      return view ? [{ ...view, topic: name, opener, outdated, ...(isOwn && { access }) }] : [];
    });

  const publish: Node['publish'] = async (name, text) => {
    const channel = registry.channel(name);
    const [home] = registry.behind(name);
    if (!channel || !home) return publishNote(name, text);
    const outcome = await privateTopics.note(home.topic, text);
    const next = registry.channel(name);
    // The topic may have begun anew while the note waited: it follows, if it is for the same people still.
    const isMoved =
      !outcome.ok &&
      next?.opener === channel.opener &&
      isSameAccess(channel.access, next.access) &&
      registry.behind(name)[0]?.topic !== home.topic;
    return isMoved ? publish(name, text) : outcome;
  };

  return {
    open,
    close: (name) => privateTopics.leave(name) || openTopics.close(name),
    publish,
    said(name) {
      const behind = registry.behind(name);
      if (behind.length === 0) return queries.said(name);
      const isList = (record: SignedRecord): boolean => rules.read(asJson(record)) !== undefined;
      return merged(behind.map(({ topic }) => queries.said(topic))).filter((each) => !isList(each));
    },
    knowledge: (name) => queries.knowledge(registry.behind(name)[0]?.topic ?? name),
    topics() {
      const views = queries.topics();
      const others = views.filter(({ topic }) => !isPrivate(topic) && topic !== ADDRESS_TOPIC);
      return [...others, ...registry.channels().flatMap((channel) => viewsOf(views, channel))];
    },
    invitations: () =>
      registry
        .invitations()
        .map(({ name, opener, readers }) => ({ name, opener, readers: [...readers] })),
    topicName: (topic) => registry.byTopic(topic)?.name ?? topic,
  };
};
