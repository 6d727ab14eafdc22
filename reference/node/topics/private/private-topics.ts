/**
 * Private topics: only their readers can find them. People use a name such as `board:a`, and nodes use a hash
 * (`rule.ts`).
 *
 * What the node knows about them is in a registry (`registry.ts`). When the registry changes, the node opens and closes
 * the topics behind each name. Lists of readers are taken out of each message before gossip gets it. So a message may
 * contain both a new list and records by an author on that list.
 *
 * All other rules are those of every topic. If a peer is no reader, it gets the same answers as for a topic that does
 * not exist. What people ask by name is answered in `named.ts`.
 */
import { Fault } from '#contracts/faults.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Announce, GossipMessage } from '#contracts/messages.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { asJson, type Records, type SignedRecord } from '#contracts/records.ts';
import { isPrivate, READERS_MAX, type Retention } from '#contracts/topics.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { OpenTopics } from '../open-topics.ts';
import type { Policies } from '../policies.ts';
import type { Gossips } from '../gossips.ts';
import type { TopicPeers } from '../topic-peers.ts';
import type { Channel, PrivateTopic } from './registry.ts';
import { createInviting } from './inviting.ts';
import { readersFor, type PrivateStorage } from './storage.ts';

export interface PrivateTopicsOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'monotonic' | 'log'>;
  readonly privateStorage: PrivateStorage;
  readonly records: Pick<Records, 'open'>;
  readonly trust: Pick<TrustLayer, 'classOf' | 'score' | 'trusted'>;
  readonly policies: Policies;
  readonly gossips: Gossips;
  readonly topicPeers: Pick<TopicPeers, 'review' | 'subscribers'>;
  /** Public topics, and the gossip of every topic. */
  readonly openTopics: OpenTopics;
  /** Linked now. */
  readonly peers: () => readonly Did[];
  readonly send: (peers: readonly Did[], message: Announce) => void;
  /** Resolves when it is durable. */
  readonly write: (writes: readonly Write[]) => Promise<void>;
  /** Signs a note in a topic. `before` runs first, in the same step. */
  readonly note: (topic: Topic, text: string, before: () => void) => ReturnType<Node['publish']>;
  readonly read: (id: RecordId) => SignedRecord | undefined;
  readonly emit: (event: NodeEvent) => void;
}

export interface PrivateTopics {
  /** Signs a note in a private topic, after readers without enough trust were removed. */
  note: Node['publish'];
  /** Opens a name of this node for some readers. They are invited when their list is signed. */
  openOwn(channel: Omit<Channel, 'opener'>): void;
  /** Accepts an invitation: uses the topic of somebody else under its name. */
  accept(topic: PrivateTopic, retention: Retention | undefined): void;
  /** Stops using a name. False if it was not in use. */
  leave(name: Topic): boolean;
  /**
   * A public topic was opened. The operator may have meant an invitation that has not arrived. If it arrives while the
   * public topic is empty, it replaces that topic.
   */
  onPublicOpened(name: Topic): void;
  isOutdated(peer: Did): boolean;
  /**
   * If a reader of an own name is not trusted enough any more, a new topic without that reader takes its place. Call
   * this when trust may have changed, and before a note is signed.
   */
  removeDistrusted(): void;

  /** Takes the invitations out of a message of a peer. True if there is nothing else in it. */
  takeInvitations(peer: Did, message: GossipMessage): boolean;
  onConnected(peer: Did): void;
  onDisconnected(peer: Did): void;
  /** Called from time to time: signs, sends and saves what is due. */
  review(): void;
  /** Resolves when all changes up to now are durable. */
  saved(): Promise<void>;
}

export const createPrivateTopics = (options: PrivateTopicsOptions): PrivateTopics => {
  const { self, host, privateStorage, records, trust, policies, gossips, topicPeers } = options;
  const { openTopics, peers } = options;
  const { registry, rules, signing } = privateStorage;
  const inviting = createInviting();
  /** Open private topics, by the name that people use. */
  const running = new Map<Topic, readonly Topic[]>();
  for (const { name } of registry.channels()) {
    running.set(
      name,
      registry.behind(name).map(({ topic }) => topic),
    );
  }
  /** Public topics that an invitation may still replace. */
  const undecided = new Set<Topic>();
  let saving = Promise.resolve();

  const isStranger = (did: Did): boolean => trust.classOf(did) === 'Isolated';

  /** Sends the lists of every topic in use to its linked readers. */
  const invite = (): void => {
    for (const topic of registry.channels().flatMap(({ name }) => registry.behind(name))) {
      const due = peers().filter(
        (peer) => topic.readers.has(peer) && inviting.isDue(host.monotonic(), peer, topic),
      );
      const lists = topic.lists.map(({ record }) => asJson(record));
      if (due.length > 0) {
        options.send(due, { type: 'announce', topic: topic.topic, records: lists, ids: [] });
      }
    }
  };

  const save = (name: Topic): void => {
    saving = options.write([privateStorage.write(name)]);
    saving.then(
      () => privateStorage.saved(name),
      () => undefined, // The store failed, which ends the node. `saved` rejects too.
    );
  };

  /** Opens and closes the topics behind a name, so that they match the registry. */
  const follow = (name: Topic): void => {
    const behind = registry.behind(name);
    const wanted = behind.map(({ topic }) => topic);
    for (const topic of running.get(name) ?? []) if (!wanted.includes(topic)) openTopics.end(topic);
    for (const topic of behind) {
      const policy = privateStorage.policyOf(topic);
      if (gossips.has(topic.topic)) policies.put(policy);
      else openTopics.begin(policy);
    }
    if (wanted.length > 0) running.set(name, wanted);
    else running.delete(name);
    save(name);
    topicPeers.review();
    invite();
  };

  /** Signs a new list of readers for an own topic, if a reader is on no list. */
  const sign = async ({ name, access }: Channel): Promise<void> => {
    const home = registry.of(self, name);
    if (!home || signing.has(home.topic)) return;
    const added = readersFor(access, self, trust)
      .filter((did) => !home.readers.has(did))
      .slice(0, READERS_MAX - home.readers.size);
    if (added.length === 0) return;
    const readers = [...home.readers, ...added].filter((did) => did !== self).sort();
    signing.set(home.topic, readers);
    try {
      const outcome = await note(home.topic, rules.textOf({ ...home, readers }));
      const record = outcome.ok ? options.read(outcome.value) : undefined;
      if (record) learn(record);
    } catch (error) {
      // The node has stopped: it signs the list when it runs again.
      if (!(error instanceof Fault)) throw error;
    } finally {
      signing.delete(home.topic);
    }
  };

  const note: PrivateTopics['note'] = (topic, text) => options.note(topic, text, removeDistrusted);

  const ownChannels = (): readonly Channel[] =>
    registry.channels().filter(({ opener }) => opener === self);

  const removeDistrusted: PrivateTopics['removeDistrusted'] = () => {
    for (const channel of ownChannels()) {
      if (privateStorage.isForAllReaders(channel)) continue;
      privateStorage.openOwn(channel);
      follow(channel.name);
      void sign(channel);
    }
  };

  /** Uses the topic of somebody else under its name. */
  const accept = ({ name, opener }: PrivateTopic, retention: Retention | undefined): void => {
    undecided.delete(name);
    registry.use({ name, opener, ...(retention && { retention }) });
    follow(name);
  };

  /** An invitation takes the place of a public topic in which nothing was published. */
  const replacePublic = (topic: PrivateTopic): void => {
    const { name, opener } = topic;
    const policy = undecided.has(name) ? policies.of(name) : undefined;
    if (!policy || gossips.get(name)?.knowledge.count !== 0 || isStranger(opener)) return;
    openTopics.close(name);
    accept(topic, policy.retention);
  };

  /** A genuine record that may be a list. True if it is one for this node. */
  const learn = (record: SignedRecord): boolean => {
    const rule = rules.read(asJson(record));
    if (!rule) return false;
    const { name, opener } = rule;
    const isFirst = !registry.of(opener, name);
    if (registry.addList(rule, record)) {
      const topic = registry.of(opener, name)!;
      if (registry.behind(name).includes(topic)) follow(name);
      else replacePublic(topic);
      if (isFirst && !registry.channel(name)) {
        host.log('info', 'invited', { name, opener });
        options.emit({
          event: 'invited',
          invitation: { name, opener, readers: [...topic.readers] },
        });
      }
    }
    return rule.readers.includes(self) || opener === self;
  };

  /** Whether a claim is more than a known list, or an own one. */
  const isNews = (claim: Json): boolean => {
    const rule = rules.read(claim);
    return !rule || (rule.opener !== self && !registry.isKnown(rule));
  };

  /** Takes a list out of a message. True if it is one for this node. */
  const learnFrom = (claim: Json): boolean => {
    const rule = rules.read(claim);
    if (!rule || registry.isKnown(rule)) return rule !== undefined;
    const record = records.open(claim);
    return record.ok && learn(record.value);
  };

  /** A peer has answered that it has no such topic. If it is a reader, its program is too old for private topics. */
  const onDeclined = (peer: Did, topic: Topic): void => {
    if (!gossips.has(topic) || topicPeers.subscribers(topic).includes(peer)) return;
    if (!isPrivate(topic) || !inviting.onDeclined(peer, topic)) return;
    host.log('warn', 'reader_outdated', { peer, topic: registry.byTopic(topic)?.name });
  };

  const openOwn: PrivateTopics['openOwn'] = (channel) => {
    privateStorage.openOwn(channel);
    follow(channel.name);
    void sign({ ...channel, opener: self });
  };

  return {
    note,
    openOwn,
    accept,
    leave(name) {
      undecided.delete(name);
      const isInUse = registry.channel(name) !== undefined;
      registry.leave(name);
      if (isInUse) follow(name);
      return isInUse;
    },
    onPublicOpened: (name) => void undecided.add(name),
    removeDistrusted,
    isOutdated: inviting.isOutdated,
    takeInvitations(peer, message) {
      if (message.type === 'subscribe' && message.topics.some(isPrivate))
        inviting.onSubscribed(peer);
      if (message.type === 'unsubscribe')
        message.topics.forEach((topic) => onDeclined(peer, topic));
      if (!('records' in message) || !isPrivate(message.topic)) return false;
      const { type, topic, records: claims } = message;
      // If the topic is open here, gossip gets the message too, unless all lists in it are known.
      const isForGossip = gossips.has(topic) && claims.some(isNews);
      const areLists = claims.length > 0 && claims.map(learnFrom).every(Boolean);
      const known = registry.byTopic(topic);
      // If the peer is no reader, the message goes on, and gets the same answer as for a topic that does not exist.
      if (type !== 'announce' || isForGossip || known?.readers.has(peer) === false) return false;
      return areLists || (known !== undefined && !gossips.has(topic));
    },
    onConnected: invite,
    onDisconnected: inviting.forget,
    review() {
      for (const name of privateStorage.unsaved().map(({ topic }) => topic)) save(name);
      removeDistrusted();
      for (const channel of ownChannels()) void sign(channel);
      invite();
    },
    saved: () => saving,
  };
};
