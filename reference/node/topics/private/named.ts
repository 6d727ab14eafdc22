/**
 * Translates the topic names that people use, such as `board:a`, into the private topics behind them, and runs the
 * node's operations on those topics.
 *
 * Several people can open a private topic with the same name. A note is published in one of these topics, the *home* of
 * the name (`registry.ts`). All topics behind the name are read as one.
 */
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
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
  readonly policies: Pick<Policies, 'of' | 'objection' | 'admit' | 'mayClose'>;
  readonly privateStorage: Pick<PrivateStorage, 'registry' | 'rules' | 'withheld'>;
  readonly privateTopics: PrivateTopics;
  readonly openTopics: Pick<OpenTopics, 'open' | 'change' | 'close'>;
  /** `publishNote` and `queries` take the name that nodes use for a topic. For a private topic, that name is a hash. */
  readonly publishNote: Node['publish'];
  readonly queries: Pick<Node, 'said' | 'topics' | 'knowledge'>;
}

/** The operations of a node that take or return the name of a topic. */
export type NamedTopics = Pick<
  Node,
  | 'open'
  | 'close'
  | 'withhold'
  | 'publish'
  | 'said'
  | 'topics'
  | 'knowledge'
  | 'invitations'
  | 'topicName'
>;

/** Merges the records of several topics into one list by time, and keeps the causal order within each topic. */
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
  const { registry, rules, withheld } = options.privateStorage;

  /**
   * The invitation that a name refers to, if any. `whose` selects the opener. If `whose` is undefined, invitations by
   * strangers (the lowest trust class) are ignored.
   */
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
    // If all openers have invited each other, their topics are read together, so any of them can be the home.
    const isOneGroup = likely.every(({ readers }) =>
      likely.every(({ opener }) => readers.has(opener)),
    );
    const [first] = likely.toSorted((left, right) => (left.opener < right.opener ? -1 : 1));
    return isOneGroup
      ? accepted(first)
      : refused('topic_ambiguous', `several people opened ${name} for this node`);
  };

  /** Opens a private topic of this node under a name, or changes its readers. */
  const openForSome = (policy: TopicPolicy): Outcome<void, TopicOpenStatus> => {
    const { topic: name, access, retention } = policy;
    if (access.access === 'Private' && new Set([self, ...access.allowed]).size > READERS_MAX) {
      return refused('readers_too_many', `a private topic has at most ${READERS_MAX} readers`);
    }
    const admitted = policies.admit(host.monotonic());
    if (admitted.ok) privateTopics.openOwn({ name, access, ...(retention && { retention }) });
    return admitted;
  };

  /**
   * Opens a name that was given without an access rule: accepts an invitation if there is one, and otherwise opens the
   * topic for all members. With `whose`, it accepts that opener's invitation or refuses.
   */
  const openAsMeant = (
    policy: TopicPolicy,
    whose: Did | undefined,
  ): Outcome<void, TopicOpenStatus> => {
    const { topic: name, retention } = policy;
    const meant = invitationTo(name, whose);
    if (!meant.ok) return meant;
    if (!meant.value) {
      const outcome = openTopics.open(policy);
      if (outcome.ok) privateTopics.onOpenedByName(name);
      return outcome;
    }
    const admitted = policies.admit(host.monotonic());
    if (!admitted.ok) return admitted;
    openTopics.close(name);
    privateTopics.accept(meant.value, retention);
    return admitted;
  };

  /** Whether a name is open for all members, or for the public. */
  const isOpenForAll = (name: Topic): boolean => policies.of(name)?.scope === 'network';

  /** Whether the operator has opened a topic of this name that other nodes read. */
  const isShared = (name: Topic): boolean =>
    registry.channel(name) !== undefined || (isOpenForAll(name) && policies.mayClose(name));

  /** Makes an open topic public or takes that back, and lets it take notes again. Returns false if nothing changes. */
  const reopen = (policy: TopicPolicy): boolean => {
    const { topic: name, isPublic } = policy;
    privateTopics.onChosen(name);
    if (policies.of(name)?.isPublic === isPublic && !withheld.has(name)) return false;
    openTopics.change(policy);
    return true;
  };

  const tryOpen: Node['open'] = (policy, whose) => {
    const { topic: name, access, isPublic, scope } = policy;
    if (isPublic && name === WAITING_TOPIC) {
      return refused('topic_reserved', `${name} has the requests to join, and cannot be public`);
    }
    const isOwn = isForSome(policy);
    const isForAll = !isOwn && scope === 'network';
    const isByName = isForAll && whose !== 'everybody' && !isPublic;
    const objection = policies.objection(policy);
    const isTaken = objection?.status === 'topic_exists' && isForAll && isOpenForAll(name);
    if (isTaken && !isByName && reopen(policy)) return accepted(undefined);
    // If the operator names an opener, the invitation replaces the open topic.
    const isReplaced = isTaken && isByName && whose !== undefined;
    if (objection && !isReplaced) return objection;
    const channel = registry.channel(name);
    if (channel && channel.opener === whose && withheld.has(name)) return accepted(undefined);
    const isChange = isOwn && channel?.opener === self && !isSameAccess(channel.access, access);
    if (channel && !isChange) return refused('topic_exists', `${name} is open already`);
    if (isOwn) return openForSome(policy);
    return isByName ? openAsMeant(policy, whose) : openTopics.open(policy);
  };

  /** The operator's views of the topics behind a name. */
  const viewsOf = (views: readonly TopicView[], { name, access }: Channel): readonly TopicView[] =>
    registry.behind(name).flatMap(({ topic, opener }) => {
      const view = views.find((each) => each.topic === topic);
      const isOwn = opener === self && access !== undefined;
      return view ? [{ ...view, topic: name, opener, ...(isOwn && { access }) }] : [];
    });

  const publish: Node['publish'] = async (name, text) => {
    if (withheld.has(name) && isShared(name)) {
      return refused(
        'topic_undecided',
        `you asked for a private ${name}, but another topic of that name is open here`,
      );
    }
    const channel = registry.channel(name);
    const [home] = registry.behind(name);
    if (!channel || !home) return publishNote(name, text);
    const outcome = await privateTopics.note(home.topic, text);
    const next = registry.channel(name);
    // A new topic may have replaced the home while the note waited. If the opener and the access rule are the same, the
    // note is published there.
    const isMoved =
      !outcome.ok &&
      next?.opener === channel.opener &&
      isSameAccess(channel.access, next.access) &&
      registry.behind(name)[0]?.topic !== home.topic;
    return isMoved ? publish(name, text) : outcome;
  };

  return {
    open(policy, whose) {
      const outcome = tryOpen(policy, whose);
      if (outcome.ok) privateTopics.release(policy.topic);
      return outcome;
    },
    close(name) {
      privateTopics.release(name);
      return privateTopics.leave(name) || openTopics.close(name);
    },
    withhold(name) {
      if (isShared(name)) privateTopics.withhold(name);
    },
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
