/**
 * The pages on records and protocols agree with the code. Their examples are computed here from their own descriptions,
 * with node:crypto, as another implementation would compute them. Then they are compared with the reference.
 */
import { createHash, createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type * as z from 'zod';
import * as certificates from '#contracts/certificates.ts';
import { PROVIDED_PER_LIMIT_UNIT, type Genesis } from '#contracts/genesis.ts';
import type { Did, Json, NetworkId, RecordId } from '#contracts/identifiers.ts';
import * as messages from '#contracts/messages.ts';
import { isObjection, meaningOf } from '#contracts/objections.ts';
import { epochOf, STEPS } from '#contracts/ordering.ts';
import * as recordContract from '#contracts/records.ts';
import type { Decision, Draft, RecordBodies, SignedRecord } from '#contracts/records.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { checkpointOf } from '#reference/layers/council/checkpoint.ts';
import { currencyKind } from '#reference/layers/council/currencies.ts';
import { givenName, namingKind } from '#reference/layers/council/names.ts';
import { NOTICE_HEADS_MAX, noticeIn } from '#reference/layers/council/notices.ts';
import { replacementKind } from '#reference/layers/council/replacements.ts';
import { recordsOf } from '#reference/host/mdns/service.ts';
import { schemas } from '#reference/layers/frames/schemas.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import { GAP_MS_MAX } from '#reference/layers/gossip/retention/window.ts';
import { referenceLayers as layers } from '#reference/layers/layers.ts';
import { createAddedCurrencyRules } from '#reference/layers/council/added-currencies.ts';
import { readNetwork } from '#reference/node/genesis.ts';
import { createRules } from '#reference/node/topics/private/rule.ts';
import { fill, FILTER_IDS_MAX } from '#reference/layers/reconciliation/filter.ts';
import { createIdTree } from '#reference/layers/reconciliation/id-tree.ts';
import { claimsAt, leafClaims } from '#reference/layers/reconciliation/ranges.ts';
import { cursorOf } from '#reference/layers/reconciliation/serving.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { blake3 } from '#reference/layers/swarm/hash.ts';
import { merkle } from '#reference/layers/swarm/merkle.ts';
import { bindDialled } from '#reference/host/transport/binding.ts';
import { createLinkSet } from '#reference/host/transport/parts.ts';
import { QUIC_SETTINGS } from '#reference/host/transport/quic/settings.ts';
import type { ByteStream } from '#reference/host/transport/stream-link.ts';
import { CERTIFICATE_MS_MAX } from '#reference/host/transport/webtransport/certificate.ts';
import { createContext } from '#reference/host/transport/webtransport/context.ts';
import { PATH } from '#reference/host/transport/webtransport/library.ts';
import { WEBTRANSPORT_SETTINGS } from '#reference/host/transport/webtransport/settings.ts';
import { textOf } from '#test/support/text.ts';
import { codesIn, fenced, hasTables, namesUnder, pageOf, sectionOf, tablesIn } from './page.ts';

// --- Another implementation, from the page ---------------------------------------------------------

type Part = string | Uint8Array;

const joined = (...parts: readonly Part[]): Buffer =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));
const hash = (...parts: readonly Part[]): string =>
  createHash('sha256')
    .update(joined(...parts))
    .digest('hex');
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytesOf = (digits: string): Buffer => Buffer.from(digits, 'hex');

const canonical = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );

const base58 = (number: bigint): string =>
  number === 0n
    ? ''
    : base58(number / 58n) +
      '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'.charAt(Number(number % 58n));

const person = (byte: number) => {
  const seed = Buffer.alloc(32, byte);
  const der = joined(bytesOf('302e020100300506032b657004220420'), seed);
  const secret = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const key = createPublicKey(secret).export({ format: 'der', type: 'spki' }).subarray(-32);
  return {
    seed,
    key,
    did: `did:key:z${base58(BigInt(`0xed01${hex(key)}`))}` as Did,
    sign: (text: string): string => sign(null, Buffer.from(text), secret).toString('base64url'),
  };
};
const [alice, bob] = [person(1), person(2)];

const signedByBob = (draft: object): SignedRecord => {
  const id = hash(canonical(draft));
  return { ...draft, id, signature: bob.sign(`icn/v1/record:${id}`) } as SignedRecord;
};

const frameOf = (body: Uint8Array): Buffer =>
  joined(bytesOf(body.length.toString(16).padStart(8, '0')), body);

/** The root of a Merkle tree, as in RFC 6962, section 2.1. */
const rootOf = (leaves: readonly Part[]): Uint8Array => {
  if (leaves.length === 1) return blake3(joined('\0', leaves[0]!));
  const half = 2 ** Math.ceil(Math.log2(leaves.length) - 1);
  return blake3(joined('\x01', rootOf(leaves.slice(0, half)), rootOf(leaves.slice(half))));
};

/** HalfSipHash-2-4 with 64 bits of output, of the first 16 bytes. */
const salted = (salt: string, id: string): readonly [first: number, second: number] => {
  const [key, input] = [Buffer.from(salt, 'base64url'), bytesOf(id)];
  const [k0, k1] = [key.readInt32LE(0), key.readInt32LE(4)];
  let [a, b, c, d] = [k0, k1 ^ 0xee, k0 ^ 0x6c796765, k1 ^ 0x74656462];
  const left = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));
  const rounds = (count: number): number => {
    for (let round = 0; round < count; round++) {
      [a, c] = [(a + b) | 0, (c + d) | 0];
      [a, b, d] = [left(a, 16), left(b, 5) ^ a, left(d, 8) ^ c];
      [a, c] = [(a + d) | 0, (c + b) | 0];
      [b, c, d] = [left(b, 13) ^ c, left(c, 16), left(d, 7) ^ a];
    }
    return (b ^ d) >>> 0;
  };
  for (const word of [...[0, 4, 8, 12].map((at) => input.readInt32LE(at)), 16 << 24]) {
    d ^= word;
    rounds(2);
    a ^= word;
  }
  c ^= 0xee;
  const first = rounds(4);
  b ^= 0xdd;
  return [first, rounds(4)];
};

const SALT = bytesOf('0102030405060708').toString('base64url');

const placesOf = (id: string, bits: number, hashes: number): number[] => {
  const [first, second] = salted(SALT, id);
  return Array.from({ length: hashes }, (_, i) => (first + i * ((second | 1) >>> 0)) % bits);
};

const filterOf = (ids: readonly string[]): messages.Filter => {
  const count = ids.length;
  const bits = Math.max(64, 2 ** Math.ceil(Math.log2(8 * count)));
  const hashes = Math.min(16, Math.round((bits / count) * Math.LN2));
  const data = Buffer.alloc(bits / 8);
  for (const place of ids.flatMap((id) => placesOf(id, bits, hashes))) {
    data[Math.floor(place / 8)]! |= 1 << (place % 8);
  }
  return { salt: SALT, bits, hashes, count, data: data.toString('base64url') };
};

const DIGITS = Array.from('0123456789abcdef');

const rangeHash = (all: readonly string[], prefix: string): string => {
  const ids = all.filter((id) => id.startsWith(prefix)).sort();
  if (ids.length === 0) return '';
  if (ids.length <= 32) return hash('leaf ', ...ids);
  return hash('branch ', DIGITS.map((digit) => rangeHash(ids, prefix + digit)).join(' '));
};

const packedNumbers = (numbers: readonly number[], bytes: number): string =>
  bytesOf(numbers.map((each) => each.toString(16).padStart(2 * bytes, '0')).join('')).toString(
    'base64url',
  );

const branchOf = (ids: readonly string[]): string =>
  packedNumbers(
    DIGITS.map((digit) => rangeHash(ids, digit)).map((each) =>
      each === '' ? 0 : salted(SALT, each)[0] || 1,
    ),
    4,
  );

const leafOf = (ids: readonly string[]): string =>
  packedNumbers(
    ids.toSorted().map((id) => salted(SALT, id)[0] >>> 8),
    3,
  );

const fingerprintOf = (tips: readonly SignedRecord[]): string =>
  hash(...tips.map(({ author, sequence, id }) => `${author} ${sequence} ${id}\n`));

// --- The examples ----------------------------------------------------------------------------------

const TOPIC = 'ledger:hours';
const UNTIDY = '{ "b": 1.50, "a": [1e3, -0, "\\u00f6"] }';

const grant = {
  account: bob.did,
  currency: 'hours',
  baseline: 10_000,
  cap: 100_000,
  untilSequence: 1_000,
};
const genesis: Genesis = {
  kind: 'icn/genesis/1',
  name: 'corner-coop',
  stewards: [alice.did],
  quorum: 1,
  currencies: [{ name: 'hours', decimals: 2 }],
  grants: [grant],
  trust: [{ from: alice.did, to: bob.did, score: 0.6 }],
  names: { alice: alice.did, bob: bob.did },
};
const network = hash(canonical(genesis)) as NetworkId;

const linesOf = (amount: string) => [
  { account: alice.did, debit: amount },
  { account: bob.did, credit: amount },
];
const draft: Draft<'icn/entry/1'> = {
  kind: 'icn/entry/1',
  network,
  topic: TOPIC,
  author: bob.did,
  sequence: 1,
  previous: null,
  parents: [],
  timestamp: 1_800_000_000_000,
  body: { accounts: linesOf('1000'), memo: 'roof repair' },
};
const entry = signedByBob(draft);

const balanceLeaves = [`${TOPIC} ${alice.did} 1000`, `${TOPIC} ${bob.did} -1000`].sort();
const checkpoint: certificates.Checkpoint = {
  kind: 'checkpoint',
  heads: [entry.id],
  count: 1,
  entriesRoot: hex(rootOf([bytesOf(entry.id)])),
  balancesRoot: hex(rootOf(balanceLeaves)),
};

const origin = { name: 'board:a', number: 1, opener: bob.did };
const readerList = canonical({ ...origin, readers: [alice.did] });
const privateTopic = `trust:${bytesOf(hash(canonical({ ...origin, network })))
  .subarray(0, 24)
  .toString('base64url')}`;

const nonceOf = (byte: number): string => Buffer.alloc(16, byte).toString('base64url');
const ping = { type: 'ping', nonce: nonceOf(0) } as const;
const pingBody = canonical({ ...ping, version: 1 });

const tokens = [Buffer.alloc(16, 0xaa), Buffer.alloc(16, 0xbb)] as const;
const CERTIFICATE_HASH = Buffer.alloc(32, 0xcc).toString('base64url');
const quicBinding = hash('icn/link/1', alice.key, bob.key, ...tokens);
const webBinding = hash('icn/link/webtransport/1', CERTIFICATE_HASH, ...tokens);

const hello = {
  binding: quicBinding,
  network,
  peer: bob.did,
  peerNonce: nonceOf(2),
  protocol: 'icn/gossip/1',
  purpose: 'icn/v1/hello',
  signer: alice.did,
  signerNonce: nonceOf(1),
};
const proof = alice.sign(canonical(hello));

const summary = {
  topic: TOPIC,
  clock: { [bob.did]: 1 },
  count: 1,
  fingerprint: fingerprintOf([entry]),
};

const credit = { baseline: 10_000, cap: 100_000 };
const notices = {
  names: {
    credit: { ...credit, currency: 'hours' },
    names: [{ account: bob.did, look: 'jorg', name: 'Jörg' }],
  },
  currency: {
    credit: { ...credit, currency: 'eur' },
    currency: { decimals: 2, name: 'eur', shown: '€' },
  },
  replaced: { account: alice.did, replaces: bob.did },
  decision: { currency: 'eur', decision: checkpoint },
};

const json = (value: unknown): string => fenced('json', JSON.stringify(value, null, 2));
const labelled = (values: { readonly [label: string]: string | number }): string => {
  const width = Math.max(...Object.keys(values).map(({ length }) => length)) + 2;
  const lines = Object.entries(values).map(([label, value]) => `${label.padEnd(width)}${value}`);
  return fenced('text', ...lines);
};
const both = (...blocks: readonly string[]): string => blocks.join('\n\n');

const announced = (certificate?: string) =>
  recordsOf(
    { did: alice.did, version: messages.PROTOCOL, host: '192.0.2.7', port: 7001, certificate },
    120,
  ).map((record) => {
    const { data } = record as { data: string | string[] | { port: number; target: string } };
    const parts = typeof data === 'string' ? [data] : Object.values(data);
    const line = `${record.name.padEnd(record.name.startsWith('z') ? 64 : 19)}  ${record.type.padEnd(3)}  ${parts.join(' ')}`;
    return line.replaceAll(alice.did.slice('did:key:'.length), 'KEY');
  });

const ofRecords = {
  'canonical JSON': () => labelled({ input: UNTIDY, canonical: canonical(JSON.parse(UNTIDY)) }),
  DIDs: () =>
    labelled({ "Alice's key": hex(alice.key), "Alice's DID": alice.did, "Bob's DID": bob.did }),
  'founding document': () => both(json(genesis), labelled({ 'network id': network })),
  record: () => json(entry),
  checkpoint: () => both(json(checkpoint), 'Its balance leaves:', fenced('text', ...balanceLeaves)),
  notices: () =>
    fenced(
      'text',
      canonical(notices.names).replace(`"${bob.did}"`, 'DID'),
      canonical(notices.currency),
      canonical(notices.replaced).replace(`"${alice.did}"`, 'NEW').replace(`"${bob.did}"`, 'OLD'),
      canonical(notices.decision).replace(canonical(checkpoint), '{...}'),
    ),
  'private topic': () => labelled({ text: readerList, topic: privateTopic }),
};

const ofWire = {
  frame: () =>
    labelled({
      length: hex(frameOf(Buffer.from(pingBody)).subarray(0, 4)).replace(/..(?!$)/g, '$& '),
      body: pingBody,
    }),
  'Hello proof': () => both(json(hello), labelled({ signature: proof })),
  bindings: () => labelled({ QUIC: quicBinding, HASH: CERTIFICATE_HASH, WebTransport: webBinding }),
  mDNS: () => fenced('text', ...announced()),
};

const ofPulls = {
  filter() {
    const [filter, [first, second]] = [filterOf([entry.id]), salted(SALT, entry.id)];
    const places = placesOf(entry.id, filter.bits, filter.hashes).join(' ');
    return labelled({ id: entry.id, first, second, places, filter: canonical(filter) });
  },
  ranges: () =>
    labelled({ 'branch of ""': branchOf([entry.id]), 'leaf of ""': leafOf([entry.id]) }),
};

describe.each([
  ['records', ofRecords],
  ['protocol', ofWire],
  ['pull-protocol', ofPulls],
])('%s', (page, examples) => {
  hasTables(page, examples);
});

// --- The reference ---------------------------------------------------------------------------------

const content = layers.content();
const records = layers.records({ content, network });
const opens = (record: object): boolean => records.open(record as Json).ok;

describe('the reference computes the same', () => {
  it('canonical JSON, DIDs, network id and record', () => {
    const value: unknown = JSON.parse(UNTIDY);
    expect(content.canonicalize(value)).toMatchObject({ value: canonical(value) });
    expect(createSigner(alice.seed).did).toBe(alice.did);
    const file = Buffer.from(JSON.stringify(genesis, null, 2));
    expect(readNetwork(file, content, (did) => records.publicKey(did)).id).toBe(network);
    expect(records.sign(draft, createSigner(bob.seed))).toEqual(entry);
  });

  it('checkpoint', () => {
    const ledger = layers.ledger({ genesis });
    ledger.add(entry);
    const cut = ledger.cut([entry.id]);
    expect(cut.ok && checkpointOf(merkle, [entry.id], cut.value)).toEqual(checkpoint);
  });

  it('credit check', () => {
    const ledger = layers.ledger({ genesis });
    ledger.add(entry);
    // Alice has no grant, and may spend what she provided. That raises the limit of Bob.
    const accounts = [
      { account: bob.did, debit: '419' },
      { account: alice.did, credit: '419' },
    ];
    const back = records.sign(
      { ...draft, author: alice.did, parents: [entry.id], body: { accounts } },
      createSigner(alice.seed),
    );
    ledger.add(back);
    const most = -1_000 + 419 + Math.min(grant.cap, grant.baseline + Math.floor(419 / 20));
    const next = { ...draft, sequence: 2, previous: entry.id, parents: [back.id] };
    const verdictOf = (amount: number) =>
      ledger.judge(signedByBob({ ...next, body: { accounts: linesOf(String(amount)) } })).status;
    expect([verdictOf(most), verdictOf(most + 1)]).toEqual(['accepted', 'over_limit']);
    expect(sectionOf('records', 'The credit check')).toContain(`at most ${most} more`);
  });

  it('private topic', () => {
    const note = { ...draft, kind: 'icn/note/1', topic: privateTopic, body: { text: readerList } };
    const rule = createRules(content, network).read(recordContract.asJson(signedByBob(note)));
    expect(rule).toEqual({ ...origin, readers: [alice.did] });
  });

  it('frames, plain and packed', () => {
    const frames = layers.frames({ content });
    expect(hex(frames.encode(ping))).toBe(hex(frameOf(Buffer.from(pingBody))));
    const packed = frameOf(joined('\x01', deflateRawSync(pingBody)));
    expect(frames.decoder().push(packed)).toMatchObject([{ ok: true, value: ping }]);
    const body = Buffer.from(JSON.stringify([entry, entry, entry]));
    const [atLimit, above] = [1_024, 1_025].map((bytes) =>
      frames.pack!(frameOf(body.subarray(0, bytes))),
    );
    expect([atLimit![4], above![4]]).toEqual([body[0], 1]);
    expect(inflateRawSync(above!.subarray(5))).toEqual(body.subarray(0, 1_025));
  });

  it('Hello proof', () => {
    const facts = { network, protocol: messages.PROTOCOL };
    const mine = { ...facts, did: alice.did, nonce: hello.signerNonce };
    const theirs = { ...facts, did: bob.did, nonce: hello.peerNonce };
    const transcript = { mine, theirs, binding: quicBinding };
    expect(records.proveHello(transcript, createSigner(alice.seed))).toBe(proof);
  });

  it('bindings', async () => {
    let own: Uint8Array = new Uint8Array();
    const stream = {
      write: async (bytes: Uint8Array) => void (own = bytes),
      read: async () => tokens[1],
    } as unknown as ByteStream;
    const { proves } = createContext(WEBTRANSPORT_SETTINGS, () => false, createLinkSet());
    const binding = await bindDialled(stream, proves(CERTIFICATE_HASH));
    expect(own).toHaveLength(16);
    expect(binding).toBe(hash('icn/link/webtransport/1', CERTIFICATE_HASH, own, tokens[1]));
    expect(textOf('reference/host/transport/quic/dial.ts')).toContain(
      "bindDialled(stream, ['icn/link/1', context.ownKey, remoteKey])",
    );
  });

  it('digest, also of a fork', () => {
    const log = createLog(TOPIC);
    const reconciliation = layers.reconciliation({ content });
    log.add(entry);
    expect(reconciliation.summarise(log)).toEqual(summary);
    const rival = signedByBob({ ...draft, timestamp: 1 });
    log.add(rival);
    const tips = [entry, rival].sort((a, b) => (a.id < b.id ? -1 : 1));
    expect(reconciliation.summarise(log).fingerprint).toBe(fingerprintOf(tips));
    expect(cursorOf({ depth: log.depth(entry.id), id: entry.id })).toBe(`0 ${entry.id}`);
  });

  // With 520 ids, some ranges have more than 32 ids and some have fewer.
  const many = Array.from({ length: 520 }, (_, index) => hash(String(index)) as RecordId);

  it('filters', () => {
    for (const ids of [[entry.id], many]) expect(fill(ids, SALT)).toEqual(filterOf(ids));
  });

  it('branches and leaves', () => {
    const [index, knowledge] = [createIdTree(content), { depth: () => 0 }];
    for (const id of many) index.add(id);
    expect(claimsAt(knowledge, index, [''], SALT).branches).toEqual({ '': branchOf(many) });
    expect(leafClaims(knowledge, index, [''], SALT).leaves).toEqual({ '': leafOf(many) });
  });
});

describe('notices', () => {
  const ruling = (body: object): certificates.Ruling => ({
    kind: 'ruling',
    topic: TOPIC,
    dispute: '0'.repeat(64) as RecordId,
    accounts: [
      { account: bob.did, debit: '1' },
      { account: bob.did, credit: '1' },
    ],
    reason: `icn/notice/1 ${canonical(body)}`,
  });
  const read = (body: object) => noticeIn(content, ruling(body))!;
  const isDid = (text: string): boolean => records.publicKey(text).ok;
  const swarm = layers.swarm();
  const rules = createAddedCurrencyRules({ self: bob.did, genesis, content, swarm, isDid }, []);

  it('are read in all four forms', () => {
    expect(namingKind(isDid).read(read(notices.names))).toEqual(notices.names);
    expect([givenName({ account: bob.did, name: 'Jörg' })]).toEqual(notices.names.names);
    expect(currencyKind.read(read(notices.currency))).toEqual(notices.currency);
    expect(replacementKind(isDid).read(read(notices.replaced))).toEqual(notices.replaced);
    const carried = rules.carriedBy(ruling(notices.decision));
    expect(carried).toEqual({ topic: 'ledger:eur', decision: checkpoint });
  });

  it('carry rulings of at most 20 lines', () => {
    const accounts = Array.from({ length: 11 }, () => linesOf('1')).flat();
    expect(rules.noticeOf({ topic: TOPIC, decision: { ...ruling({}), accounts } })).toMatchObject({
      reason: expect.stringContaining('at most 20'),
    });
  });

  it('have their special reasons of disputes', () => {
    const [about, ...others] = namesUnder('records', 'The verdict of a dispute');
    const disputeOf = (reason: string) => ({ entry: network as string as RecordId, reason });
    expect(meaningOf(disputeOf(about!.replace('ID', entry.id)))).toEqual({
      entry: entry.id,
      reason: 'TEXT',
    });
    expect(others.map((reason) => isObjection(disputeOf(reason)))).toEqual([false, false]);
  });
});

describe('the tables of fields', () => {
  /** The names in the second column, by the name in the first. */
  const fieldsUnder = (heading: string, page = 'records') =>
    Object.fromEntries(
      tablesIn(sectionOf(page, heading))[0]!.map(([name = '', fields = '']) => [
        codesIn(name)[0]!,
        codesIn(fields),
      ]),
    );

  /** The fields of a valid value. One has a `?` if the value is valid without it. */
  const fieldsOf = (whole: object, isValid: (value: object) => boolean): string[] => {
    expect(isValid(whole)).toBe(true);
    expect(isValid({ ...whole, unknown: 1 })).toBe(false);
    const without = (name: string) =>
      Object.fromEntries(Object.entries(whole).filter(([key]) => key !== name));
    return Object.keys(whole).map((name) => (isValid(without(name)) ? `${name}?` : name));
  };

  // The types make sure that no kind and no field is left out.
  const place = { epoch: 0, number: 1 };
  /** @typeTest */
  const bodies: { readonly [Kind in keyof RecordBodies]: Required<RecordBodies[Kind]> } = {
    'icn/entry/1': { accounts: [], memo: '', contract: network, refunds: entry.id },
    'icn/dispute/1': { entry: entry.id, reason: '' },
    'icn/trust/1': { subject: alice.did, score: 1, expiresAt: 0 },
    'icn/note/1': { text: '' },
    'icn/proposal/1': { ...place, certificate: null, decision: checkpoint },
    'icn/vote/1': { ...place, proposal: entry.id },
  };
  /** @typeTest */
  const decisions: { readonly [Each in Decision as Each['kind']]: Required<Each> } = {
    checkpoint,
    grant: { kind: 'grant', grants: [grant] },
    ruling: { kind: 'ruling', topic: TOPIC, dispute: entry.id, accounts: [], reason: '' },
    stewards: { kind: 'stewards', stewards: [], quorum: 1 },
  };
  const topics = Object.entries(fieldsUnder('Topics')).map(([name, kinds]) => ({
    topic: { 'trust:HASH': privateTopic, 'PREFIX:NAME': 'garden:plans' }[name] ?? name,
    kinds,
  }));
  const isRecord = (kind: string, body: object, topic?: string): boolean => {
    const usual = topics.find(({ kinds }) => kinds.includes(kind))?.topic;
    return opens(signedByBob({ ...draft, kind, topic: topic ?? usual, body }));
  };

  it('of messages', () => {
    const fields = Object.entries(schemas).map(([type, schema]) => [
      type,
      Object.entries((schema as unknown as z.ZodObject<{ [name: string]: z.ZodType }>).shape)
        .filter(([name]) => name !== 'type')
        .map(([name, field]) => (field.def.type === 'optional' ? `${name}?` : name)),
    ]);
    const [digest, request, response] = tablesIn(sectionOf('pull-protocol', 'Messages')).map(
      (rows) => rows.flatMap(([names = '']) => codesIn(names)),
    );
    expect({
      ...fieldsUnder('Messages', 'protocol'),
      digest,
      'pull-request': request,
      'pull-response': response,
    }).toEqual(Object.fromEntries(fields));
    expect(namesUnder('pull-protocol', 'The Bloom filter')).toEqual(Object.keys(fill([], SALT)));
  });

  it('of the founding document', () => {
    expect(namesUnder('records', 'The founding document')).toEqual(Object.keys(genesis));
  });

  it('of a record', () => {
    const whole: Required<Draft> = { ...draft, floor: 1, certificate: entry.id };
    const fields = [...fieldsOf(whole, (each) => opens(signedByBob(each))), 'id', 'signature'];
    expect(namesUnder('records', 'Fields of a record').sort()).toEqual(fields.sort());
  });

  it('of bodies', () => {
    const fields = Object.entries(bodies).map(([kind, body]) => [
      kind,
      fieldsOf(body, (each) => isRecord(kind, each)),
    ]);
    expect(fieldsUnder('Kinds of records')).toEqual(Object.fromEntries(fields));
  });

  it('of decisions', () => {
    const isDecision = (decision: object): boolean =>
      isRecord('icn/proposal/1', { ...bodies['icn/proposal/1'], decision });
    const fields = Object.values(decisions).map((decision) => [
      decision.kind,
      fieldsOf(decision, isDecision).slice(1),
    ]);
    expect(fieldsUnder('Certificates')).toEqual(Object.fromEntries(fields));
  });

  it('of topics', () => {
    for (const { topic, kinds } of topics) {
      const carried = Object.entries(bodies).filter(([kind, body]) => isRecord(kind, body, topic));
      expect(carried.map(([kind]) => kind)).toEqual(kinds);
    }
  });
});

it('has the numbers and formulas of the code in its sentences', () => {
  const inSource = (path: string, pattern: RegExp): number =>
    Number(pattern.exec(textOf(`reference/${path}.ts`))![1]!.replaceAll('_', ''));
  const page = ['records', 'protocol', 'pull-protocol']
    .map(pageOf)
    .join('')
    .replaceAll(/\s+/g, ' ');
  const claims = [
    `floor(provided / ${PROVIDED_PER_LIMIT_UNIT})`,
    `at most ${certificates.NAMES_MAX} names`,
    `checkpoint of at most ${NOTICE_HEADS_MAX} heads, or a ruling of at most 20 lines`,
    `waits ${GAP_MS_MAX / 1_000} s`,
    `more than ${inSource('layers/gossip/retention/window', /AHEAD_MS_MAX = (\w+)/) / 60_000} minutes ahead`,
    'above 1 KiB',
    `\`protocol\` \`${messages.PROTOCOL}\``,
    '"icn/v1/record:" + id',
    "QUIC: \"icn/link/1\" + dialler's key + listener's key + dialler's token + listener's token",
    '"icn/link/webtransport/1" + HASH + dialler\'s token + listener\'s token',
    `within ${inSource('node/peers/peering', /SIMULTANEOUS_MS = (\w+)/)} ms`,
    `is above ${grouped(FILTER_IDS_MAX)}`,
    `at most ${grouped(messages.CLOCK_COMPONENTS_MAX)} DIDs`,
    `from 64 to ${grouped(messages.FILTER_BITS_MAX)}`,
    `for each id, 1 to ${messages.FILTER_HASHES_MAX}`,
    `at most ${grouped(messages.PREFIXES_MAX)} prefixes`,
    `2 * _n_ + ${inSource('layers/reconciliation/filter', /COUNT_SLACK = (\w+)/)}`,
    `1 to ${inSource('layers/reconciliation/id-tree', /LEAF_IDS_MAX = (\w+)/)} ids`,
    `after ${QUIC_SETTINGS.idleTimeoutMs} ms`,
    `every ${QUIC_SETTINGS.keepAliveMs} ms`,
    `path \`${PATH}\``,
    `more than ${CERTIFICATE_MS_MAX / 86_400_000} days`,
    `pieces of ${WEBTRANSPORT_SETTINGS.writeBytesMax / 2 ** 10} KiB`,
    `The TTL is ${inSource('host/mdns/mdns', /ttlSeconds = (\w+)/)} s`,
    `\`addr\` is \`${/addr=(\S+) cert=HASH/.exec(announced('HASH').join('\n'))![1]}\``,
  ];
  expect(claims.filter((claim) => !page.includes(claim))).toEqual([]);
});

it('has the epoch of each step of ordering', () => {
  const section = sectionOf('ordering', 'Records of ordering');
  const factor = Number(/`STEP \* (\d+) \+ INDEX`/.exec(section)![1]);
  const rows = [...section.matchAll(/^\| (\d) \| `(\w+)` \|/gm)];
  expect(rows.map(([, step, name]) => [name, Number(step) * factor + 7])).toEqual(
    STEPS.map((step) => [step, epochOf({ step, index: 7 })]),
  );
});
