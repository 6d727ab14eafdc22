/** The moves of a script: what the peers of ben can do, one input of his gossip at a time. */
import type { Json } from '#contracts/identifiers.ts';
import type { Digest, PullRequest, TopicMessage } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { nonce } from '#given';
import { inventedId, signerOf, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import type { World } from '#labs/harness/gossip-world/world.ts';
import { createRandom } from '#reference/sim/random.ts';
import { isFlawed, partsOf, recordOf, signCast, type Item } from './cast.ts';

export const PEERS = ['ann', 'cleo', 'mallory'] as const;

/** What each move says, after the name of its node. `...` stands for its records. */
const WORDS = {
  join: 'joins',
  leave: 'leaves',
  announce: 'announces ...',
  'announce ids': 'announces ... by id',
  'announce both': 'announces ..., the first of them by id',
  request: 'requests ...',
  respond: 'responds with ...',
  lack: 'reports ... as missing',
  digest: 'sends a digest that ends with ...',
  pull: 'pulls the ranges that begin with ...',
  serve: 'answers the last pull with ... (truncated, done)',
  'serve a piece': 'answers the last pull with ... (not done)',
  'serve the first': "answers with ... under the nonce of ben's first pull",
  import: 'imports ...',
  write: 'writes',
  restart: 'restarts from his store, and ann joins again',
  'be alone': 'has no listener for 30 s, and ann joins again',
  'import alone': 'has no listener for 30 s, imports ... in that time, and ann joins again',
  wait: 'waits 1.2 s',
  help: 'is answered by all peers for two minutes',
  'catch up': 'gets a digest of all right entries from ann, who answers his pulls',
  rest: 'is answered by all peers for up to 14 minutes',
} as const;

export type Verb = keyof typeof WORDS;
export type Move = readonly [who: string, verb: Verb, ...items: Item[]];

export const moveText = ([who, verb, ...items]: Move): string =>
  `${who} ${WORDS[verb].replace('...', items.join(', ') || 'nothing')}`;

/** The steps that a run has at the end of the three moves in which the peers answer. */
export const HELPED = 'the peers have answered for two minutes';
export const CAUGHT_UP = 'ann has answered the pulls for two minutes';
export const RESTED = 'the peers have answered for a long time';

/** The counters of the right entries, which every peer stores. */
export const FULL = { ann: 4, cleo: 2, dora: 2 } as const;

/** A node may ask a few times before it gives up: so many times two minutes. */
const REST_ROUNDS_MAX = 7;

/** A node that asks for less never gets an answer in pieces. */
const PIECES_BYTES_MIN = 10_000;

const topic = TOPIC;

/**
 * Plays the moves. ann listens from the beginning. Outside of the last three kinds of moves, no peer answers by itself.
 *
 * @param sendsFlawed whether a peer that answers also sends the entries that can never enter, or reports them as missing.
 */
export const playMoves = (world: World, moves: readonly Move[], sendsFlawed: boolean): void => {
  const random = createRandom('moves').next;
  const cast = signCast(world);
  const offered = [...cast].flatMap(([entry, each]) =>
    sendsFlawed || !isFlawed(entry) ? [each] : [],
  );
  const listeners = new Set<string>();
  const pulls: (PullRequest & { readonly peer: string })[] = [];
  let isAnswering = false;
  let questions = 0;

  const json = (records: readonly (SignedRecord | null)[]) => records as unknown as Json[];
  const idOf = (item: Item) => cast.get(item)?.id ?? inventedId(item);

  const digestOf = (counters: readonly (readonly [string, number])[], base = {}): Digest => {
    const clock: { [did: string]: number } = { ...base };
    for (const [author, count] of counters) {
      const { did } = signerOf(author);
      clock[did] = Math.max(count, clock[did] ?? 0);
    }
    const count = Object.values(clock).reduce((sum, each) => sum + each, 0);
    return {
      type: 'digest',
      topic,
      clock,
      count,
      fingerprint: 'f'.repeat(64),
      nonce: nonce(random),
    };
  };

  const isIn = ({ ranges }: PullRequest, { author, sequence }: SignedRecord): boolean =>
    ranges.some(
      (range) => range.author === author && range.from <= sequence && sequence <= range.to,
    );

  const answerTo = (message: TopicMessage): TopicMessage | undefined => {
    if (message.type === 'digest') {
      const counters = Object.entries(FULL);
      const isBehind = counters.some(
        ([name, count]) => (message.clock[signerOf(name).did] ?? 0) < count,
      );
      return isBehind ? digestOf(counters, message.clock) : undefined;
    }
    if (message.type === 'request') {
      const records = offered.filter(({ id }) => message.ids.includes(id));
      const missing = message.ids.filter((id) => !records.some((record) => record.id === id));
      return { type: 'response', topic, records: json(records), missing };
    }
    if (message.type !== 'pull-request') return undefined;
    const records = json(offered.filter((record) => isIn(message, record)));
    return {
      type: 'pull-response',
      topic,
      nonce: message.nonce,
      records,
      truncated: false,
      done: true,
    };
  };

  const join = (peer: string): void => {
    if (listeners.has(peer)) return;
    listeners.add(peer);
    world.mark(`${peer} joins`);
    world.visit(peer, 'ben');
  };

  const leave = (peer: string): void => {
    listeners.delete(peer);
    world.mark(`${peer} leaves`);
    world.leave(peer, 'ben');
  };

  /** The peers answer for two minutes. Returns whether ben has asked for anything. */
  const help = (begin?: () => void): boolean => {
    const before = questions;
    isAnswering = true;
    begin?.();
    world.play('wait 120');
    isAnswering = false;
    return questions > before;
  };

  const play = ([who, verb, ...items]: Move): void => {
    const send = (message: TopicMessage): void => world.inject(who, 'ben', message);
    const claims = items.map((item) => recordOf(cast, item));
    const [records, ids] = [json(claims), items.map(idOf)];
    const serve = (pull: (typeof pulls)[number] | undefined, done: boolean): void => {
      if (!done && pull && pull.maxBytes < PIECES_BYTES_MIN) return;
      const asked = pull?.nonce ?? nonce(random);
      send({ type: 'pull-response', topic, nonce: asked, records, truncated: done, done });
    };
    switch (verb) {
      case 'join':
        return join(who);
      case 'leave':
        return leave(who);
      case 'announce':
        return send({ type: 'announce', topic, records, ids: [] });
      case 'announce ids':
        return send({ type: 'announce', topic, records: [], ids });
      case 'announce both':
        return send({ type: 'announce', topic, records: records.slice(1), ids: ids.slice(0, 1) });
      case 'request':
        return send({ type: 'request', topic, ids });
      case 'respond':
        return send({ type: 'response', topic, records, missing: [] });
      case 'lack':
        return send({ type: 'response', topic, records: [], missing: ids });
      case 'digest':
        return send(digestOf(items.map(partsOf)));
      case 'pull': {
        const ranges = [...new Map(items.map(partsOf))].map(([author, from]) => ({
          author: signerOf(author).did,
          from,
          to: from + 1,
        }));
        return send({
          type: 'pull-request',
          topic,
          ranges,
          maxBytes: 100_000,
          nonce: nonce(random),
        });
      }
      case 'serve':
      case 'serve a piece':
        return serve(
          pulls.findLast(({ peer }) => peer === who),
          verb === 'serve',
        );
      case 'serve the first':
        return serve(pulls[0], true);
      case 'import':
        return world.import(
          'ben',
          claims.filter((claim) => claim !== null),
        );
      case 'write':
        return void world.play('write ben');
      case 'restart':
        for (const step of ['stop ben', 'start ben']) world.play(step);
        listeners.clear();
        return join('ann');
      case 'be alone':
      case 'import alone':
        for (const peer of listeners) leave(peer);
        if (items.length > 0) play([who, 'import', ...items]);
        world.play('wait 30');
        return join('ann');
      case 'wait':
        return void world.play('wait 1.2');
      case 'help':
        help();
        return world.mark(HELPED);
      case 'catch up':
        help(() => world.inject('ann', 'ben', digestOf(Object.entries(FULL))));
        return world.mark(CAUGHT_UP);
      case 'rest':
        for (let round = 0; round < REST_ROUNDS_MAX; round++) {
          if (!help() && world.run().end['ben']!.waiting === 0) break;
        }
        return world.mark(RESTED);
    }
  };

  for (const peer of PEERS) {
    world.answerAs(peer, (message) => {
      if (message.type === 'pull-request') pulls.push({ ...message, peer });
      if (message.type === 'pull-request' || message.type === 'request') questions += 1;
      return isAnswering ? answerTo(message) : undefined;
    });
  }
  join('ann');
  for (const move of moves) play(move);
};
