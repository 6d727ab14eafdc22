/**
 * Runs the private topics of a node, which only their readers can find. People use a name such as `board:a`, and nodes
 * use a hash (`rule.ts`).
 *
 * A registry holds the known private topics (`registry.ts`). When it changes, the node opens and closes the topics
 * behind each name. The reader lists in a message are processed before gossip gets the message. So a message may
 * contain both a new list and records by an author on that list.
 *
 * In all other respects a private topic works like any topic. A peer that is not a reader gets the same answers as for
 * a topic that does not exist. `named.ts` handles the operations that people call by name.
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
  readonly trust: Pick<TrustLayer, 'classOf' | 'score' | 'trusted' | 'mayRead'>;
  readonly policies: Policies;
  readonly gossips: Gossips;
  readonly topicPeers: Pick<TopicPeers, 'review' | 'subscribers'>;
  /** Opens and closes the topics for all members, and starts and ends the gossip of private ones. */
  readonly openTopics: OpenTopics;
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly send: (peers: readonly Did[], message: Announce) => void;
  /** Commits writes, and resolves when they are durable. */
  readonly write: (writes: readonly Write[]) => Promise<void>;
  /** Signs a note in a topic. `before` runs first, in the same step. */
  readonly note: (topic: Topic, text: string, before: () => void) => ReturnType<Node['publish']>;
  readonly read: (id: RecordId) => SignedRecord | undefined;
  readonly emit: (event: NodeEvent) => void;
}

export interface PrivateTopics {
  /** Signs a note in a private topic, after it has removed the readers who are not trusted enough. */
  note: Node['publish'];
  /** Opens a private topic with this node as its opener. The readers are invited when their list is signed. */
  openOwn(channel: Omit<Channel, 'opener'>): void;
  /** Accepts an invitation: uses another opener's topic under its name. */
  accept(topic: PrivateTopic, retention: Retention | undefined): void;
  /** Stops using a name. Returns false if it was not in use. */
  leave(name: Topic): boolean;
  /**
   * Records that a topic for all members was opened by its name alone. The operator may have meant an invitation that
   * has not arrived. If it arrives while that topic is empty, it replaces the topic.
   */
  onOpenedByName(name: Topic): void;
  /** Records that the operator has chosen the open topic of this name, so that no invitation replaces it by itself. */
  onChosen(name: Topic): void;
  /** Adds a name to `PrivateStorage.withheld`, and saves that. No invitation replaces its topic by itself. */
  withhold(name: Topic): void;
  /** Undoes `withhold`. */
  release(name: Topic): void;
  /**
   * Replaces each of this node's own topics that has a reader who is not trusted enough any more, with a new topic
   * without that reader. The caller must call this when trust may have changed, and before a note is signed.
   */
  removeDistrusted(): void;

  /**
   * Processes the invitations (reader lists) in a peer's message. Returns true if the message needs no further
   * handling. The caller must call this before it passes the message to gossip.
   */
  takeInvitations(peer: Did, message: GossipMessage): boolean;
  onConnected(peer: Did): void;
  onDisconnected(peer: Did): void;
  /** Signs, sends and saves whatever is due. The caller must call this periodically. */
  review(): void;
  /** Resolves when all changes up to now are durable. */
  saved(): Promise<void>;
}

export const createPrivateTopics = (options: PrivateTopicsOptions): PrivateTopics => {
  const { self, host, privateStorage, records, trust, policies, gossips, topicPeers } = options;
  const { openTopics, peers } = options;
  const { registry, rules, signing, withheld } = privateStorage;
  const inviting = createInviting();
  /** The open private topics, by the name that people use. */
  const running = new Map<Topic, readonly Topic[]>();
  for (const { name } of registry.channels()) {
    running.set(
      name,
      registry.behind(name).map(({ topic }) => topic),
    );
  }
  /** The topics for all members that an invitation may still replace. */
  const undecided = new Set<Topic>();
  let saving = Promise.resolve();

  const isStranger = (did: Did): boolean => trust.classOf(did) === 'Isolated';

  /** Sends the reader lists of every topic in use to the connected readers for whom they are due. */
  const invite = (): void => {
    for (const topic of registry.channels().flatMap(({ name }) => registry.behind(name))) {
      const due = peers().filter(
        (peer) => trust.mayRead(topic.topic, peer) && inviting.isDue(host.monotonic(), peer, topic),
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

  /** Signs a new reader list for one of this node's own topics, if a wanted reader is on no list. */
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
      // A Fault means that the node has stopped. It signs the list when it runs again.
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

  const accept = ({ name, opener }: PrivateTopic, retention: Retention | undefined): void => {
    undecided.delete(name);
    registry.use({ name, opener, ...(retention && { retention }) });
    follow(name);
  };

  /**
   * Accepts an invitation in place of the members' topic of the same name, if that topic is empty and in `undecided`,
   * and the opener is no stranger.
   */
  const replaceUndecided = (topic: PrivateTopic): void => {
    const { name, opener } = topic;
    const policy = undecided.has(name) ? policies.of(name) : undefined;
    if (!policy || gossips.get(name)?.knowledge.count !== 0 || isStranger(opener)) return;
    openTopics.close(name);
    accept(topic, policy.retention);
  };

  /**
   * Adds a record to the registry if it is a reader list. Returns true if it is a list with this node as a reader or as
   * the opener. The caller must have verified the record.
   */
  const learn = (record: SignedRecord): boolean => {
    const rule = rules.read(asJson(record));
    if (!rule) return false;
    const { name, opener } = rule;
    const isFirst = !registry.of(opener, name);
    if (registry.addList(rule, record)) {
      const topic = registry.of(opener, name)!;
      if (registry.behind(name).includes(topic)) follow(name);
      else replaceUndecided(topic);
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

  /** Whether an unverified record is anything other than a known reader list or one of this node's own lists. */
  const isNews = (claim: Json): boolean => {
    const rule = rules.read(claim);
    return !rule || (rule.opener !== self && !registry.isKnown(rule));
  };

  /**
   * Verifies a record from a message and passes it to `learn`, if it is an unknown reader list. Returns true if it is a
   * known list, or a valid one for this node.
   */
  const learnFrom = (claim: Json): boolean => {
    const rule = rules.read(claim);
    if (!rule || registry.isKnown(rule)) return rule !== undefined;
    const record = records.open(claim);
    return record.ok && learn(record.value);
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
    onOpenedByName: (name) => void undecided.add(name),
    onChosen: (name) => void undecided.delete(name),
    withhold(name) {
      undecided.delete(name);
      withheld.add(name);
      save(name);
    },
    release(name) {
      if (withheld.delete(name)) save(name);
    },
    removeDistrusted,
    takeInvitations(peer, message) {
      if (!('records' in message) || !isPrivate(message.topic)) return false;
      const { type, topic, records: claims } = message;
      // If the topic is open here, gossip gets the message too, unless it contains only known or own lists.
      const isForGossip = gossips.has(topic) && claims.some(isNews);
      const areLists = claims.length > 0 && claims.map(learnFrom).every(Boolean);
      const known = registry.byTopic(topic);
      // If the peer is not a reader, the message is passed on, and is answered as if the topic did not exist.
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
