/**
 * The registry of private topics: which ones this node knows, who may read them, and the name under which it uses each.
 *
 * The *opener* of a topic signs its reader lists. A list only adds readers, so the order of lists does not matter. To
 * remove a reader, the opener opens the name again with a higher number, and the other readers switch to that topic.
 *
 * The operator publishes in the topic of one opener, the *home* of the name. Another reader of the home may have opened
 * the same name for this node too. Then that topic is read as well. So people who open `board:a` for each other see
 * each other's notes, and each note goes only to readers whom its author has chosen.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import {
  INVITATIONS_BY_ONE_MAX,
  INVITATIONS_MAX,
  READER_LISTS_MAX,
  READERS_MAX,
  type Retention,
  type TopicAccess,
} from '#contracts/topics.ts';
import type { Origin, Rule } from './rule.ts';

/** A signed list of readers. */
export interface ReaderList {
  readonly record: SignedRecord;
  readonly readers: readonly Did[];
}

/** A private topic, as far as this node has received its reader lists. */
export interface PrivateTopic extends Origin {
  readonly topic: Topic;
  /** The signed reader lists. Each of them adds at least one reader. */
  readonly lists: readonly ReaderList[];
  /** The opener and everybody listed. */
  readonly readers: ReadonlySet<Did>;
}

/** A name that this node uses for private topics. */
export interface Channel {
  readonly name: Topic;
  /** The opener whose topic is the home of the name. */
  readonly opener: Did;
  /** The rule for who should read the topic. It is set only if this node is the opener. */
  readonly access?: TopicAccess;
  readonly retention?: Retention;
}

export interface Registry {
  channels(): readonly Channel[];
  channel(name: Topic): Channel | undefined;
  use(channel: Channel): void;
  /**
   * Stops using a name. The topics of other openers become invitations again, and this node's own topic is kept for the
   * next time that the name is opened.
   */
  leave(name: Topic): void;
  /** The newest topic of this name by this opener. */
  of(opener: Did, name: Topic): PrivateTopic | undefined;
  byTopic(topic: Topic): PrivateTopic | undefined;
  /** Registers a new topic with this node as its opener, and with no other reader. */
  begin(origin: Origin, topic: Topic): void;
  /** Whether all readers in a list are already listed for its topic. */
  isKnown(rule: Rule): boolean;
  /**
   * Adds a signed list. Returns false if the list adds no reader, is outdated, is not for this node, or exceeds a
   * limit. The caller must have verified `record`, and must have read `rule` from it.
   */
  addList(rule: Rule, record: SignedRecord): boolean;
  /** The topics behind a name in use, its home first. */
  behind(name: Topic): readonly PrivateTopic[];
  /** The topics of other openers that this node does not use. */
  invitations(): readonly PrivateTopic[];
}

const keyOf = ({ opener, name }: Pick<Origin, 'opener' | 'name'>): string => `${opener} ${name}`;

const covers = (readers: ReadonlySet<Did>, list: readonly Did[]): boolean =>
  list.every((did) => readers.has(did));

/**
 * Makes an empty registry. If there are too many invitations, one by a stranger (`isStranger`) is evicted to make room
 * for one whose opener is no stranger.
 */
export const createRegistry = (self: Did, isStranger: (opener: Did) => boolean): Registry => {
  /** The newest topic for each opener and name, in the order of their first arrival. */
  const topics = new Map<string, PrivateTopic>();
  const channels = new Map<Topic, Channel>();

  const of: Registry['of'] = (opener, name) => topics.get(keyOf({ opener, name }));

  const isKnown: Registry['isKnown'] = ({ opener, name, number, readers }) => {
    const known = of(opener, name);
    return known?.number === number && known.lists.length > 0 && covers(known.readers, readers);
  };

  const behind: Registry['behind'] = (name) => {
    const channel = channels.get(name);
    const home = channel && of(channel.opener, name);
    if (!home) return [];
    const others = [...home.readers].filter((did) => did !== home.opener && did !== self);
    return [home, ...others.flatMap((opener) => of(opener, name) ?? [])];
  };

  const invitations = (): readonly PrivateTopic[] => {
    const used = new Set([...channels.keys()].flatMap(behind));
    return [...topics.values()].filter((each) => each.opener !== self && !used.has(each));
  };

  /** Makes room for one more invitation by this opener. Returns false if that is not possible. */
  const hasRoom = (opener: Did): boolean => {
    const all = invitations();
    if (all.filter((each) => each.opener === opener).length >= INVITATIONS_BY_ONE_MAX) return false;
    if (all.length < INVITATIONS_MAX) return true;
    const leaver = isStranger(opener) ? undefined : all.find((each) => isStranger(each.opener));
    return leaver !== undefined && topics.delete(keyOf(leaver));
  };

  return {
    channels: () => [...channels.values()],
    channel: (name) => channels.get(name),
    use: (channel) => void channels.set(channel.name, channel),
    leave: (name) => void channels.delete(name),
    of,
    byTopic: (topic) => [...topics.values()].find((each) => each.topic === topic),
    begin(origin, topic) {
      const { opener, name, number } = origin;
      const readers = new Set([opener]);
      topics.set(keyOf(origin), { opener, name, number, topic, lists: [], readers });
    },
    isKnown,
    addList(rule, record) {
      const { opener, name, number, readers } = rule;
      const key = keyOf(rule);
      const known = topics.get(key);
      if (isKnown(rule) || (known && number < known.number)) return false;
      const list: ReaderList = { record, readers };
      if (known?.number === number) {
        const all = new Set([...known.readers, ...readers]);
        const added = new Set(readers);
        const lists = [...known.lists.filter((each) => !covers(added, each.readers)), list];
        if (all.size > READERS_MAX || lists.length > READER_LISTS_MAX) return false;
        topics.set(key, { ...known, lists, readers: all });
        return true;
      }
      if (opener !== self && !readers.includes(self)) return false;
      if (!known && opener !== self && !hasRoom(opener)) return false;
      const all = new Set([opener, ...readers]);
      if (all.size > READERS_MAX) return false;
      topics.set(key, { opener, name, number, topic: record.topic, lists: [list], readers: all });
      return true;
    },
    behind,
    invitations,
  };
};
