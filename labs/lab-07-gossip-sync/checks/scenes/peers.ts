/**
 * The scripted peers for the scenes of lab 07 (gossip sync). With them, a check signs entries and sends messages to a
 * node under test, which is ben by default.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { PullRequest, TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { nonce } from '#given';
import { signerOf, TOPIC, type Author } from '#labs/harness/gossip-world/entries.ts';
import type { Name } from '#labs/harness/gossip-world/step.ts';
import type { Answer, World } from '#labs/harness/gossip-world/world.ts';
import { createRandom } from '#reference/sim/random.ts';

/** One peer of one node. It sends nothing by itself, unless it has joined with an `answer`. */
export interface Peer {
  join(answer?: Answer): Peer;
  leave(): void;
  send(message: TopicMessage): void;
  announce(...records: readonly (SignedRecord | Json)[]): void;
  request(records: readonly SignedRecord[]): void;
  /** Sends a digest that shows `count` entries of this peer. Returns the pull that the node sends at once, if any. */
  digest(count: number): PullRequest | undefined;
  /** Pulls a range of the entries of this peer. */
  pull(from: number, to: number, maxBytes: number): void;
  /** Answers a pull, if there was one. */
  serve(
    pull: Pick<PullRequest, 'nonce'> | undefined,
    records: readonly SignedRecord[],
    done?: boolean,
  ): void;
}

export interface Peers {
  readonly world: World;
  peer(name: string, of?: Name): Peer;
  /** Signs the entry after `previous`, or the first one of the author. */
  entry(author: Author, previous?: SignedRecord, ...parents: readonly SignedRecord[]): SignedRecord;
  /** Signs the first entries of an author. */
  chain(author: Author, length: number): readonly SignedRecord[];
}

/** The length of the longest chain in a scene. It exposes code that has a limit of 64. */
export const LONG = 66;

/** The entries `author#1` to `author#length`, as a trace calls them. */
export const numbered = (author: string, length: number): readonly string[] =>
  Array.from({ length }, (_, index) => `${author}#${index + 1}`);

/** A copy with other content under the same id. */
export const altered = (record: SignedRecord): SignedRecord => ({ ...record, timestamp: 77 });

export const createPeers = (world: World): Peers => {
  const random = createRandom('peers').next;
  const topic = TOPIC;

  const entry: Peers['entry'] = (author, previous, ...parents) =>
    world.note(author, {
      sequence: (previous?.sequence ?? 0) + 1,
      previous: previous?.id ?? null,
      parents: parents.map(({ id }) => id),
    });

  const createPeer = (name: string, node: Name = 'ben'): Peer => {
    const { did } = signerOf(name);
    const received: TopicMessage[] = [];
    const send: Peer['send'] = (message) => world.inject(name, node, message);
    const peer: Peer = {
      join(answer) {
        world.visit(name, node, (message) => {
          received.push(message);
          return answer?.(message);
        });
        return peer;
      },
      leave: () => world.leave(name, node),
      send,
      announce: (...records) =>
        send({ type: 'announce', topic, records: records as Json[], ids: [] }),
      request: (records) => send({ type: 'request', topic, ids: records.map(({ id }) => id) }),
      digest(count) {
        received.length = 0;
        const summary = { topic, clock: { [did]: count }, count, fingerprint: 'f'.repeat(64) };
        send({ type: 'digest', ...summary, nonce: nonce(random) });
        return received.findLast((message) => message.type === 'pull-request');
      },
      pull(from, to, maxBytes) {
        const ranges = [{ author: did, from, to }];
        send({ type: 'pull-request', topic, ranges, maxBytes, nonce: nonce(random) });
      },
      serve(pull, records, done = true) {
        if (!pull) return;
        const answer = {
          topic,
          nonce: pull.nonce,
          records: records.map(asJson),
          truncated: false,
          done,
        };
        send({ type: 'pull-response', ...answer });
      },
    };
    return peer;
  };

  return {
    world,
    peer: createPeer,
    entry,
    chain(author, length) {
      const chain: SignedRecord[] = [];
      while (chain.length < length) chain.push(entry(author, chain.at(-1)));
      return chain;
    },
  };
};
