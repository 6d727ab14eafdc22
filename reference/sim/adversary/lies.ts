/**
 * The Byzantine behaviours ("lies") that the simulator can inject. In each, a member with a real key and no node (a
 * liar, see `liar.ts`) breaks the gossip protocol in one way, until it is stopped. No lie may make an honest node
 * violate a checked property: it may only cost that node a bounded amount of work.
 */
import type { Cancel } from '#contracts/host.ts';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import type { Digest, GossipMessage, TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { TOPIC } from '../cluster.ts';
import type { Random } from '../random.ts';
import type { Liar } from './liar.ts';

export interface Lie {
  readonly summary: string;
  tell(liar: Liar): Cancel;
}

type Claim = { readonly [key: string]: Json };

/** The unverified records in a received message. */
const claimsIn = (message: GossipMessage): Claim[] =>
  'records' in message
    ? message.records.filter(
        (claim): claim is Claim =>
          typeof claim === 'object' && claim !== null && !Array.isArray(claim),
      )
    : [];

const announce = (
  records: readonly Json[],
  ids: readonly RecordId[] = [],
): Extract<TopicMessage, { type: 'announce' }> => ({
  type: 'announce',
  topic: TOPIC,
  records,
  ids,
});

const toAll = (liar: Liar, message: GossipMessage): void => {
  for (const peer of liar.peers()) liar.say(peer, message);
};

const base64url = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url');
const nonceFrom = (random: Random): string => base64url(random.bytes(16));
const idFrom = (random: Random): RecordId =>
  Buffer.from(random.bytes(32)).toString('hex') as RecordId;

const flipped = (signature: Json): string => {
  const bytes = Buffer.from(String(signature), 'base64url');
  if (bytes.length > 0) bytes[0] = bytes[0]! ^ 1;
  return bytes.toString('base64url');
};

/** Forged variants of a genuine record. */
const forgeries = (liar: Liar, genuine: Claim, other: Claim): Claim[] => {
  const later = { ...genuine, timestamp: Number(genuine['timestamp']) + 1 };
  return [
    later, // The id is the hash of other content.
    { ...later, id: liar.idOf(later) }, // The signature covers another id.
    { ...genuine, id: liar.idOf(later) }, // The id is the hash of content that no node has.
    { ...genuine, signature: flipped(genuine['signature']!) },
    { ...genuine, author: liar.did },
    { ...other, id: genuine['id']!, signature: genuine['signature']! },
  ];
};

/** Answers received records with forgeries of them, sent to all peers before the genuine record has spread. */
const forge = (liar: Liar): Cancel => {
  let last: Claim | undefined;
  return liar.onHeard(({ message }) => {
    for (const genuine of claimsIn(message).slice(0, 4)) {
      toAll(liar, announce(forgeries(liar, genuine, last ?? genuine)));
      last = genuine;
    }
  });
};

/** Sends received messages again, to random peers: records, digests, requests and responses. */
const replay = (liar: Liar): Cancel =>
  liar.every(200, () => {
    const peers = liar.peers();
    if (peers.length === 0 || liar.heard.length === 0) return;
    for (let count = 0; count < 3; count++) {
      liar.say(liar.random.pick(peers), liar.random.pick(liar.heard).message);
    }
  });

/** The liar forks its chain at most this often, with two records each time. */
const FORKS_MAX = 5;

/** Repeatedly signs two children of one record, and sends each child to a different half of the peers. */
const equivocate = (liar: Liar): Cancel => {
  const signed: SignedRecord[] = [];
  return liar.every(1_500, () => {
    const peers = liar.random.shuffle(liar.peers());
    if (peers.length < 2 || signed.length >= FORKS_MAX * 2) return;
    const after = signed.length === 0 ? undefined : liar.random.pick(signed);
    const half = Math.ceil(peers.length / 2);
    for (const [index, side] of [peers.slice(0, half), peers.slice(half)].entries()) {
      const to = liar.others[(signed.length + index) % liar.others.length]!;
      const record = liar.sign({ after, to, amount: 100 + index, memo: `${signed.length}` });
      signed.push(record);
      for (const peer of side) liar.say(peer, announce([asJson(record)]));
    }
  });
};

/** A digest with an invented version vector. Its count and fingerprint may or may not match that vector. */
const wrongDigest = ({ random, others, did }: Liar): Digest => {
  const all = (value: () => number): { readonly [author: Did]: number } =>
    Object.fromEntries([...others, did].map((author) => [author, value()]));
  return {
    type: 'digest',
    topic: TOPIC,
    clock: random.pick([
      () => all(() => Number.MAX_SAFE_INTEGER),
      () => all(() => 1 + random.integer(1_000_000)),
      () => ({}),
      () => all(() => 1),
    ])(),
    count: random.pick([0, 1, 1_000, Number.MAX_SAFE_INTEGER]),
    fingerprint: random.pick(['0'.repeat(64), 'f'.repeat(64), idFrom(random)]),
    nonce: nonceFrom(random),
  };
};

/** Sends digests that claim too many records or too few. Its responses to pull requests have no records. */
const digest = (liar: Liar): Cancel => {
  const stopTalking = liar.every(1_200, () => {
    for (const peer of liar.peers()) liar.say(peer, wrongDigest(liar));
  });
  const stopAnswering = liar.onHeard(({ peer, message }) => {
    // One pull request in three is not answered at all.
    if (message.type !== 'pull-request' || liar.random.integer(3) === 0) return;
    const { nonce } = message;
    const rest = { records: [], done: true, truncated: liar.random.next() < 0.5 };
    liar.say(peer, { type: 'pull-response', topic: TOPIC, nonce, ...rest });
  });
  return () => {
    stopTalking();
    stopAnswering();
  };
};

/** The messages of a flood: random ids, requests, wrong digests and malformed records. */
const floods: readonly ((liar: Liar) => GossipMessage)[] = [
  ({ random }) =>
    announce(
      [],
      Array.from({ length: 64 }, () => idFrom(random)),
    ),
  ({ random }) => ({
    type: 'request',
    topic: TOPIC,
    ids: Array.from({ length: 64 }, () => idFrom(random)),
  }),
  (liar) => wrongDigest(liar),
  ({ random, others }) => ({
    type: 'pull-request',
    topic: TOPIC,
    ranges: others.map((author) => ({ author, from: 1, to: Number.MAX_SAFE_INTEGER })),
    maxBytes: 8_388_608,
    nonce: nonceFrom(random),
  }),
  ({ random }) => announce([{ id: idFrom(random), kind: 'icn/entry/1' }, [], 7, null, 'x']),
];

const flood = (liar: Liar): Cancel =>
  liar.every(100, () => {
    for (const peer of liar.peers()) liar.say(peer, liar.random.pick(floods)(liar));
  });

/** Sends responses that no peer requested, with genuine records and with nonces that match no request. */
const unsolicited = (liar: Liar): Cancel =>
  liar.every(500, () => {
    const known = liar.heard.flatMap(({ message }) => claimsIn(message)).slice(-4);
    toAll(liar, {
      type: 'response',
      topic: TOPIC,
      records: known,
      missing: [idFrom(liar.random)],
    });
    toAll(liar, {
      type: 'pull-response',
      topic: TOPIC,
      records: known,
      done: liar.random.next() < 0.5,
      truncated: true,
      nonce: nonceFrom(liar.random),
    });
  });

/** Sends one long frame, a byte at a time, so that the link is never idle but never delivers a message. */
const drip = (liar: Liar): Cancel => {
  const frame = liar.frame(announce(['x'.repeat(100_000)]));
  let at = 0;
  return liar.every(500, () => {
    const byte = frame.subarray(at, at + 1);
    at = Math.min(at + 1, frame.length - 2);
    for (const peer of liar.peers()) liar.spill(peer, byte);
  });
};

/** Every lie, by its name as a nemesis. */
export const LIES: { readonly [name: string]: Lie } = {
  forge: { summary: 'a liar sends changed copies of real records', tell: forge },
  replay: { summary: 'a liar sends old messages again', tell: replay },
  equivocate: { summary: 'a liar signs a fork: two records after the same one', tell: equivocate },
  digest: { summary: 'a liar claims clocks and counts that nobody has', tell: digest },
  flood: { summary: 'a liar sends far too many messages', tell: flood },
  unsolicited: { summary: 'a liar sends answers without a request', tell: unsolicited },
  drip: { summary: 'a liar sends one frame slowly, byte by byte', tell: drip },
};
