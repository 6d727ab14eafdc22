/**
 * Implements peer exchange (`contracts/peer-exchange.ts`), in which members publish their addresses in notes. Once a
 * second, it updates this node's note if necessary, and dials members at the addresses in their notes.
 *
 *   own-note.ts      when this node writes a note
 *   dialable.ts      which addresses in a note may be dialled
 *   neighbours.ts    which members are dialled, and how often
 */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import {
  ADDRESS_POLICY,
  ADDRESS_TOPIC,
  FORGOTTEN_MAX,
  MEMBER_ADDRESSES_MAX,
  type OwnAddresses,
  type PeerExchange,
} from '#contracts/peer-exchange.ts';
import type { Trust } from '#contracts/trust.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { RecordStore } from '../durable/record-store.ts';
import type { Peering } from '../peers/peering.ts';
import { gossipOf, type Gossips } from '../topics/gossips.ts';
import type { OpenTopics } from '../topics/open-topics.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';
import { isDialable } from './dialable.ts';
import { createNeighbours } from './neighbours.ts';
import { createOwnNote, type OwnNoteOptions } from './own-note.ts';

/**
 * The interval between rounds. The first round also waits this long, so that addresses that a person gave are dialled
 * first.
 */
const ROUND_MS = 1_000;
/** The node looks up its own addresses once in this many rounds. */
const ROUNDS_PER_LOOK = 5;
/**
 * The key in the store of the forgotten addresses: those that the operator has excluded from dialling. They are
 * separated by spaces, the oldest first.
 */
const FORGOTTEN = 'peers/forgotten';

export interface PeerExchangeOptions extends Pick<OwnNoteOptions, 'author' | 'publish'> {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'random' | 'store'>;
  readonly trust: Pick<Trust, 'mayPublish'>;
  readonly gossips: Gossips;
  readonly store: Pick<RecordStore, 'read' | 'ownTip'>;
  readonly openTopics: Pick<OpenTopics, 'begin'>;
  readonly topicPeers: Pick<TopicPeers, 'subscribers' | 'isConnected'>;
  readonly peering: Pick<Peering, 'dialOnce' | 'dials' | 'cutPeers'>;
  /** The peers that are currently connected. */
  readonly peers: () => readonly Did[];
  /** The address at which the node listens; undefined before its start. */
  readonly listening: () => string | undefined;
  readonly write: EffectRunner['write'];
}

/** An address without the hash of its TLS certificate, because that hash changes from time to time. */
const hostAndPortOf = (address: string): string => address.replace(/\/.*/, '');

export const createPeerExchange = (
  options: PeerExchangeOptions,
): PeerExchange & { stop(): void } => {
  const { self, host, trust, gossips, store, topicPeers, peering, peers, listening } = options;
  let forgotten = host.store.get(FORGOTTEN)?.split(' ') ?? [];
  let isDialling = false;
  let isStopped = false;
  let timer: Cancel | undefined;

  const open = (): void => {
    if (!gossips.has(ADDRESS_TOPIC)) options.openTopics.begin(ADDRESS_POLICY);
  };

  const authors = (): readonly Did[] =>
    [...(gossips.get(ADDRESS_TOPIC)?.knowledge.clock().keys() ?? [])].filter((did) => did !== self);

  /**
   * The addresses in the author's current note: the one with the highest sequence number, and in a tie the smallest id.
   */
  const notedBy = (author: Did): readonly string[] => {
    const { knowledge } = gossipOf(gossips, ADDRESS_TOPIC);
    const last = knowledge.run(author, 1, Infinity).at(-1);
    if (last === undefined) return [];
    const { sequence } = store.read(last)!;
    const body = store.read(knowledge.run(author, sequence, sequence).toSorted()[0]!)?.body;
    return body && 'text' in body && body.text ? body.text.split(' ', MEMBER_ADDRESSES_MAX) : [];
  };

  /** Whether an address is forgotten. It stays forgotten unless a person has given it again. */
  const isForgotten = (address: string): boolean => {
    const place = hostAndPortOf(address);
    return (
      forgotten.includes(place) &&
      !peering.dials().some((given) => hostAndPortOf(given.address) === place)
    );
  };

  const addressesOf = (member: Did, own = listening()!): readonly string[] =>
    trust.mayPublish(ADDRESS_TOPIC, member) && !peering.cutPeers.includes(member)
      ? notedBy(member).filter((each) => isDialable(each, own) && !isForgotten(each))
      : [];

  const allAddresses = (own: string): ReadonlyMap<Did, readonly string[]> =>
    new Map(
      authors()
        .map((did) => [did, addressesOf(did, own)] as const)
        .filter(([, addresses]) => addresses.length > 0),
    );

  const neighbours = createNeighbours({
    host,
    authors,
    addressesOf,
    peers,
    dial: peering.dialOnce,
  });
  const ownNote = createOwnNote({
    published: () => notedBy(self),
    hasReader: () => topicPeers.subscribers(ADDRESS_TOPIC).some(topicPeers.isConnected),
    author: options.author,
    publish: options.publish,
  });

  const look = async (ownAddresses: OwnAddresses): Promise<void> => {
    const dialable = (await ownAddresses()).filter((each) => isDialable(each, listening()!));
    if (ownNote.set(dialable.slice(0, MEMBER_ADDRESSES_MAX))) neighbours.reset();
  };

  const run = (ownAddresses: OwnAddresses | undefined, round = 0): void => {
    if (isStopped) return;
    open();
    if (ownAddresses && round % ROUNDS_PER_LOOK === 0) void look(ownAddresses);
    timer = host.after(ROUND_MS, () => {
      ownNote.review();
      if (isDialling) neighbours.round();
      run(ownAddresses, round + 1);
    });
  };

  return {
    start(ownAddresses) {
      isDialling = true;
      run(ownAddresses);
    },
    withdraw() {
      if (store.ownTip(ADDRESS_TOPIC)) run(() => Promise.resolve([]));
    },
    addresses: () => (isDialling ? allAddresses(listening()!) : new Map()),
    storedAddresses(own) {
      open();
      return allAddresses(own);
    },
    hasLearned(address) {
      // A node that is not running opens the topic only to read the stored notes.
      if (listening() === undefined) open();
      const noted = authors().flatMap(notedBy).map(hostAndPortOf);
      return noted.includes(hostAndPortOf(address)) && !isForgotten(address);
    },
    forget(address) {
      const place = hostAndPortOf(address);
      forgotten = [...forgotten.filter((each) => each !== place), place].slice(-FORGOTTEN_MAX);
      return options.write([{ key: FORGOTTEN, value: forgotten.join(' ') }]);
    },
    stop() {
      isStopped = true;
      timer?.();
    },
  };
};
