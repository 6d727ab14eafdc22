import { describe, expect, it } from 'vitest';
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import {
  PROTOCOL,
  READS_DELTAS,
  type Digest,
  type DigestOnLink,
  type GossipMessage,
  type Message,
} from '#contracts/messages.ts';
import type { SessionEvent } from '#contracts/node.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import type { HelloFacts, Signer } from '#contracts/records.ts';
import type { CloseReason, Link, LinkEvents, SendStatus } from '#contracts/transport.ts';
import { readSettings } from '#reference/config.ts';
import { create as createFrames } from '#reference/layers/frames/frames.ts';
import { createDeltas, type Deltas } from '#reference/node/peers/deltas.ts';
import {
  createForeigners,
  FOREIGN_REPORT_SPACING_MS,
  FOREIGN_REPORTS_MAX,
  FOREIGNER_MS_MAX,
  FOREIGNERS_MAX,
} from '#reference/node/peers/foreigners.ts';
import { createHandshake, OWN_ADDRESS } from '#reference/node/peers/handshake.ts';
import { nonceAt } from '#reference/node/peers/nonces.ts';
import { createPeering, type Peering } from '#reference/node/peers/peering.ts';
import {
  createSession,
  CONTROL_MESSAGES_MAX,
  CONTROL_MESSAGE_SPACING_MS,
  MALFORMED_MESSAGE_SPACING_MS,
  MALFORMED_MESSAGES_MAX,
  type Session,
} from '#reference/node/peers/session.ts';
import { createSimulatedHost } from '#reference/sim/host.ts';
import { createNetwork, type SimulatedNetwork } from '#reference/sim/network/network.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createScheduler, type Scheduler } from '#reference/sim/scheduler.ts';
import { createDisk } from '#reference/sim/disk.ts';
import { NETWORK, content, nonceOf, records, signerOf } from '#test/support/village.ts';

const frames = createFrames({ content });
const [ann, ben, cem] = ['ann', 'ben', 'cem'].map(signerOf) as [Signer, Signer, Signer];
const settings = readSettings();

/** A link whose far end is the test: it sees what was sent and says what it likes. */
const createFakeLink = (given: Partial<Pick<Link, 'proven'>> = {}) => {
  const decoder = frames.decoder();
  const sent: Message[] = [];
  let events: LinkEvents | undefined;
  let over = false;
  const fake = {
    sent,
    bytes: 0,
    closing: false,
    status: 'accepted' as SendStatus,
    endsAtOnce: false,
    says: (...messages: readonly Message[]) => {
      for (const message of messages) events?.received(frames.encode(message));
    },
    saysBytes: (bytes: Uint8Array) => events?.received(bytes),
    drained: () => events?.drained(),
    end: (reason: CloseReason) => {
      if (over) return;
      over = true;
      events?.closed(reason);
    },
  };
  const link: Link = {
    side: 'listener',
    proven: given.proven,
    binding: 'the one link',
    remoteAddress: '10.0.0.9:7000',
    unsentBytes: 0,
    open(listener) {
      events = listener;
      if (fake.endsAtOnce) fake.end('lost');
    },
    send(frame) {
      if (over || fake.closing) return 'closed';
      if (fake.status === 'accepted') {
        fake.bytes += frame.length;
        for (const outcome of decoder.push(frame)) if (outcome.ok) sent.push(outcome.value);
      }
      return fake.status;
    },
    close() {
      fake.closing = true;
    },
  };
  return Object.assign(fake, { link });
};
type FakeLink = ReturnType<typeof createFakeLink>;

/** Ann's session over a fake link. */
const open = (fake: FakeLink, expected?: Did, deltas?: Deltas) => {
  const scheduler = createScheduler(0);
  const counted: SessionEvent[] = [];
  const received: GossipMessage[] = [];
  const established: Did[] = [];
  const ended: [CloseReason, Did | undefined][] = [];
  let nonces = 0;
  const session = createSession({
    link: fake.link,
    frames,
    records,
    signer: ann,
    network: NETWORK,
    host: {
      after: scheduler.after,
      monotonic: scheduler.now,
    },
    nonce: () => nonceOf(`ann ${nonces++}`),
    settings: settings.session,
    expected,
    deltas,
    onEstablished: (_, peer) => established.push(peer),
    onMessage: (_, message) => received.push(message),
    onEnded: (_, reason, peer) => ended.push([reason, peer]),
    count: (event) => counted.push(event),
  });
  return { session, scheduler, counted, received, established, ended };
};

const factsOf = (signer: Signer, nonce: string): HelloFacts => ({
  did: signer.did,
  network: NETWORK,
  protocol: PROTOCOL,
  nonce: nonceOf(nonce),
});

const helloOf = (facts: HelloFacts): Message => ({ type: 'hello', ...facts });

/** What the far end answers to Ann's Hello, as `mine`, over a link with this binding. */
const proofOf = (
  fake: FakeLink,
  signer: Signer,
  mine: HelloFacts,
  binding = 'the one link',
): Message => {
  const hello = fake.sent.find(({ type }) => type === 'hello') as Message & HelloFacts;
  const theirs = {
    did: hello.did,
    network: hello.network,
    protocol: hello.protocol,
    nonce: hello.nonce,
  };
  const signature = records.proveHello({ mine, theirs, binding }, signer);
  return { type: 'hello-proof', nonce: hello.nonce, signature };
};

/** Ann and Ben, over their Hellos. */
const meet = (deltas?: Deltas) => {
  const fake = createFakeLink();
  const meeting = open(fake, undefined, deltas);
  const facts = factsOf(ben, 'ben');
  fake.says(helloOf(facts), proofOf(fake, ben, facts));
  expect(meeting.established).toEqual([ben.did]);
  return { fake, facts, ...meeting };
};

const digest: GossipMessage = { type: 'subscribe', topics: ['ledger:hours'] };

describe('deltas on a link', () => {
  const whole: Digest = {
    type: 'digest',
    topic: 'ledger:hours',
    clock: { [ann.did]: 1, [ben.did]: 2 },
    count: 3,
    fingerprint: 'f'.repeat(64),
    nonce: nonceOf('whole'),
  };
  const stray: DigestOnLink = { ...whole, base: 'e'.repeat(64) };
  const asking = { type: 'ping', nonce: 'A'.repeat(14) + READS_DELTAS } as const;

  it('are sent after a Ping has asked for them, and not while the peer lacks the base', () => {
    const { fake, session } = meet(createDeltas(content));
    const isDeltaAfter = (message: Message): boolean => {
      fake.says(message);
      return session.shorten(whole).base !== undefined;
    };
    const plain = { type: 'ping', nonce: nonceOf('plain') } as const;
    const lacking = { ...asking, baseUnknown: whole.topic };
    const steps = [plain, whole, asking, lacking, asking, whole];
    expect(steps.map(isDeltaAfter)).toEqual([false, false, true, false, false, true]);
  });

  it('with an unknown base are dropped, counted and answered', () => {
    const { fake, counted, received } = meet(createDeltas(content));
    fake.says(stray);
    expect([counted, received, fake.closing]).toEqual([['digest_base_unknown'], [], false]);
    expect(fake.sent.at(-1)).toMatchObject({ type: 'ping', baseUnknown: whole.topic });
  });

  it('are bad frames for a session that has not asked for them', () => {
    const { fake, counted, received } = meet();
    for (let sent = 0; sent <= MALFORMED_MESSAGES_MAX; sent++) fake.says(stray);
    expect([new Set(counted), received, fake.closing]).toEqual([
      new Set(['frame_refused']),
      [],
      true,
    ]);
  });
});

describe('a Hello', () => {
  it('proves the peer, and what follows belongs to it', () => {
    const { fake, received, session } = meet();
    fake.says(digest);
    expect([session.peer, received]).toEqual([ben.did, [digest]]);
    expect(fake.sent.map(({ type }) => type)).toEqual(['hello', 'hello-proof']);
  });

  const elsewhere = 'e'.repeat(64) as NetworkId;
  const objections: {
    readonly [what: string]: () => { fake: FakeLink; hello: HelloFacts; expected?: Did };
  } = {
    'names another network': () => ({
      fake: createFakeLink(),
      hello: { ...factsOf(ben, 'ben'), network: elsewhere },
    }),
    'speaks another protocol': () => ({
      fake: createFakeLink(),
      hello: { ...factsOf(ben, 'ben'), protocol: 'icn/gossip/2' },
    }),
    'names us': () => ({ fake: createFakeLink(), hello: factsOf(ann, 'ann') }),
    'echoes our own nonce': () => ({
      fake: createFakeLink(),
      hello: { ...factsOf(ben, 'ben'), nonce: nonceOf('ann 0') },
    }),
    'names another DID than was dialled': () => ({
      fake: createFakeLink(),
      hello: factsOf(ben, 'ben'),
      expected: cem.did,
    }),
    'names another DID than the transport proved': () => ({
      fake: createFakeLink({ proven: cem.did }),
      hello: factsOf(ben, 'ben'),
    }),
  };
  for (const [what, make] of Object.entries(objections)) {
    it(`that ${what} ends the link, and a good one after it changes nothing`, () => {
      const { fake, hello, expected } = make();
      const { counted, established, received } = open(fake, expected);
      fake.says(helloOf(hello));
      expect([counted, fake.closing]).toEqual([['hello_refused'], true]);
      const good = factsOf(ben, 'good');
      fake.says(helloOf(good), proofOf(fake, ben, good), digest);
      expect([established, received, counted]).toEqual([[], [], ['hello_refused']]);
    });
  }

  it('whose proof was recorded on another link is refused', () => {
    const fake = createFakeLink();
    const { counted, established } = open(fake);
    const facts = factsOf(ben, 'ben');
    fake.says(helloOf(facts), proofOf(fake, ben, facts, 'another link'));
    expect([counted, established, fake.closing]).toEqual([['hello_refused'], [], true]);
  });

  it("whose proof is another's is refused", () => {
    const fake = createFakeLink();
    const { counted, established } = open(fake);
    const claimed = factsOf(ben, 'ben');
    const forged = proofOf(fake, cem, factsOf(cem, 'ben'));
    fake.says(helloOf(claimed), forged);
    expect([counted, established, fake.closing]).toEqual([['hello_refused'], [], true]);
  });

  it('whose proof came first is still welcome: proofs are repeated', () => {
    const fake = createFakeLink();
    const { counted, established } = open(fake);
    const facts = factsOf(ben, 'ben');
    const proof = proofOf(fake, ben, facts);
    fake.says(proof);
    expect([counted, established]).toEqual([['message_before_hello'], []]);
    fake.says(helloOf(facts), proof);
    expect(established).toEqual([ben.did]);
  });

  it('that differs from the first ends the link, even after the proof', () => {
    const { fake, counted } = meet();
    fake.says(helloOf(factsOf(ben, 'another nonce')));
    expect([counted, fake.closing]).toEqual([['hello_refused'], true]);
  });

  it('is answered as often as it is said, with the same proof', () => {
    const { fake, facts } = meet();
    for (let again = 0; again < 5; again++) fake.says(helloOf(facts));
    const proofs = fake.sent.filter(({ type }) => type === 'hello-proof');
    expect(proofs).toHaveLength(6);
    expect(new Set(proofs.map((proof) => JSON.stringify(proof))).size).toBe(1);
  });

  it('is repeated until it is answered, and then no more', () => {
    const fake = createFakeLink();
    const { scheduler } = open(fake);
    const hellos = (): number => fake.sent.filter(({ type }) => type === 'hello').length;
    scheduler.runUntil(3_500);
    expect(hellos()).toBe(4);
    const facts = factsOf(ben, 'ben');
    fake.says(helloOf(facts), proofOf(fake, ben, facts));
    scheduler.runUntil(5_500);
    expect(hellos()).toBe(4);
  });

  it('that does not come ends the link in time, whatever else is said', () => {
    const fake = createFakeLink();
    const { scheduler, counted, received } = open(fake);
    for (let at = 0; at < settings.session.helloTimeoutMs; at += 500) {
      fake.says(digest, { type: 'ping', nonce: nonceOf('x') });
      scheduler.runUntil(at + 500);
    }
    expect(fake.closing).toBe(true);
    expect(counted.filter((event) => event === 'hello_timed_out')).toHaveLength(1);
    expect(counted.filter((event) => event === 'message_before_hello')).toHaveLength(10);
    expect(received).toEqual([]);
  });
});

describe('a session', () => {
  it('answers pings at a rate, and Hellos out of the same bucket: each costs an answer', () => {
    const { fake, facts, counted, scheduler } = meet();
    const ping: Message = { type: 'ping', nonce: nonceOf('x') };
    const pongs = () => fake.sent.filter(({ type }) => type === 'pong').length;
    for (let time = 0; time < 1_000; time++) fake.says(ping);
    // The Hello and the proof were two.
    expect(pongs()).toBe(CONTROL_MESSAGES_MAX - 2);
    expect(new Set(counted)).toEqual(new Set(['session_too_often']));
    const sent = fake.sent.length;
    fake.says(helloOf(facts));
    expect(fake.sent).toHaveLength(sent);
    scheduler.runUntil(5 * CONTROL_MESSAGE_SPACING_MS);
    for (let time = 0; time < 1_000; time++) fake.says(ping);
    expect(pongs()).toBe(CONTROL_MESSAGES_MAX - 2 + 5);
  });

  it('pings a silent peer, ends a dead one, and leaves no timer behind', () => {
    const { fake, scheduler, counted, ended } = meet();
    scheduler.runUntil(5_900);
    expect(fake.sent.filter(({ type }) => type === 'ping')).toHaveLength(2);
    expect(fake.closing).toBe(false);
    scheduler.runUntil(6_100);
    expect([counted, fake.closing]).toEqual([['peer_silent'], true]);
    fake.end('local');
    expect(ended).toEqual([['local', ben.did]]);
    expect(scheduler.pending).toBe(0);
  });

  it('ends a link whose peer drips bytes of one frame, and keeps one that is only slow', () => {
    const frame = frames.encode({ type: 'ping', nonce: nonceOf('drip') });
    const dripping = meet();
    const slow = meet();
    for (let second = 1; second <= 40; second++) {
      dripping.scheduler.runUntil(second * 1_000);
      dripping.fake.saysBytes(frame.subarray(second - 1, second));
      slow.scheduler.runUntil(second * 1_000);
      // The slow peer sends a whole frame every ten seconds, in ten pieces.
      const piece = Math.ceil(frame.length / 10);
      const part = (second - 1) % 10;
      slow.fake.saysBytes(frame.subarray(part * piece, (part + 1) * piece));
    }
    expect([dripping.counted, dripping.fake.closing]).toEqual([['frame_stalled'], true]);
    expect([slow.counted, slow.fake.closing]).toEqual([[], false]);
  });

  it('keeps a peer that answers, and knows how far away it is', () => {
    const { fake, scheduler, session } = meet();
    for (let round = 1; round <= 20; round++) {
      scheduler.runUntil(round * 2_000 + 40);
      const ping = fake.sent.findLast(({ type }) => type === 'ping') as { readonly nonce: string };
      fake.says({ type: 'pong', nonce: ping.nonce });
    }
    expect([session.roundTripMs, fake.closing]).toEqual([40, false]);
  });

  it('over a link that had ended already ends at once and leaves no timer behind', () => {
    const fake = createFakeLink();
    fake.endsAtOnce = true;
    const { session, scheduler, ended } = open(fake);
    expect([session.ended, ended, scheduler.pending]).toEqual([true, [['lost', undefined]], 0]);
  });

  it('bounds what waits for a slow peer, and goes on when there is room again', () => {
    const { fake, session, counted } = meet();
    fake.status = 'full';
    const frame = frames.encode({ type: 'ping', nonce: nonceOf('big') });
    const fits = Math.floor(settings.session.queuedBytesMax / frame.length);
    for (let index = 0; index < fits + 100; index++) session.send(frame);
    expect(counted.filter((event) => event === 'send_dropped')).toHaveLength(100);
    fake.status = 'accepted';
    fake.bytes = 0;
    fake.drained();
    expect(fake.bytes).toBe(fits * frame.length);
    session.send(frame);
    expect(counted).toHaveLength(100);
  });

  it('drops what is no message and goes on; where the edges are lost it ends', () => {
    const { fake, counted, received } = meet();
    const nonsense = Buffer.from('\0\0\0\x02{}', 'latin1');
    fake.saysBytes(nonsense);
    fake.says(digest);
    expect([counted, received, fake.closing]).toEqual([['frame_refused'], [digest], false]);
    fake.saysBytes(Buffer.from([0xff, 0xff, 0xff, 0xff]));
    expect([counted.length, fake.closing]).toEqual([2, true]);
  });

  it('leaves whoever goes on saying what is no message, in one piece or over a minute', () => {
    const nonsense = Buffer.from('\0\0\0\x02{}', 'latin1');
    const fast = meet();
    fast.fake.saysBytes(Buffer.concat([...Array<Buffer>(10_000).fill(nonsense)]));
    expect([fast.counted.length, fast.fake.closing]).toEqual([MALFORMED_MESSAGES_MAX + 1, true]);
    fast.fake.says(digest);
    expect(fast.received).toEqual([]);
    // This peer is like one of another release: it sends malformed messages only as fast as they are forgiven.
    const slow = meet();
    for (let time = 1; time <= 100; time++) {
      slow.scheduler.runUntil(time * MALFORMED_MESSAGE_SPACING_MS);
      slow.fake.saysBytes(nonsense);
    }
    expect([slow.counted.length, slow.fake.closing]).toEqual([100, false]);
  });
});

// --- Peering ----------------------------------------------------------------------------------------

interface Spot {
  readonly signer: Signer;
  readonly address: string;
  readonly peering: Peering;
  readonly connected: Did[];
  readonly disconnected: Did[];
  readonly foreigners: Foreigner[];
  readonly unanswered: string[];
  /** Times at which it dialled. */
  readonly dials: number[];
  /** The delay after which it learns from the network that a dial has led to a link. */
  lateMs: number;
}

/** Peerings with real sessions over the simulated network, and no node above them. */
const createSpots = (
  seed: string,
  names: readonly string[],
  peeringSettings = settings.peering,
  isStranger = (_peer: Did): boolean => false,
  networkOf = (_name: string): NetworkId => NETWORK,
) => {
  const scheduler: Scheduler = createScheduler(0);
  const random = createRandom(seed);
  const network: SimulatedNetwork = createNetwork({ scheduler, random });
  const spots = names.map((name, index): Spot => {
    const signer = signerOf(name);
    const address = `10.0.0.${index + 1}:7000`;
    const transport = network.transport(address, signer.did);
    const dials: number[] = [];
    const host = createSimulatedHost({
      scheduler,
      random: random.fork(name),
      store: createDisk({ scheduler, random: random.fork(`disk ${name}`) }).open(),
      transport: {
        ...transport,
        dial(to, expected, done) {
          dials.push(scheduler.now());
          transport.dial(to, expected, (result) => {
            if (spot.lateMs === 0) done(result);
            else scheduler.after(spot.lateMs, () => done(result));
          });
        },
      },
    });
    const connected: Did[] = [];
    const disconnected: Did[] = [];
    const foreigners: Foreigner[] = [];
    const unanswered: string[] = [];
    const twins = { nonces: new Set<string>(), onDuplicateKey: () => {} };
    const peering: Peering = createPeering({
      self: signer.did,
      sessions: new Map(),
      host,
      settings: peeringSettings,
      isStranger,
      openSession: (link, expected): Session =>
        createSession({
          link,
          frames,
          records,
          signer,
          network: networkOf(name),
          host,
          nonce: () => nonceAt(host.now(), host.randomBytes(16)),
          settings: settings.session,
          expected,
          twins,
          onEstablished: (session, peer) => peering.onEstablished(session, peer),
          onMessage: () => {},
          onEnded(session, reason, peer) {
            if (session.foreigner) foreigners.push(session.foreigner);
            peering.onEnded(session, reason, peer);
          },
          count: () => {},
        }),
      onConnected: (peer) => connected.push(peer),
      onDisconnected: (peer) => disconnected.push(peer),
      onUnanswered: (to, reason) => unanswered.push(`${to}: ${reason}`),
    });
    void transport.listen(address, (link) => peering.accept(link));
    const spot: Spot = {
      signer,
      address,
      peering,
      connected,
      disconnected,
      foreigners,
      unanswered,
      dials,
      lateMs: 0,
    };
    return spot;
  });
  const know = (from: Spot, to: Spot): void =>
    from.peering.add({ address: to.address, did: to.signer.did });
  return { scheduler, network, spots, know };
};

const linkOf = (from: Spot, to: Spot) =>
  from.peering.peers().find(({ did }) => did === to.signer.did);

/** One link, seen alike from both ends, and as often connected as it must be. */
const expectOneLink = (left: Spot, right: Spot): void => {
  const sides = new Set([linkOf(left, right)?.side, linkOf(right, left)?.side]);
  expect(sides).toEqual(new Set(['dialler', 'listener']));
  for (const { connected, disconnected } of [left, right]) {
    expect(connected.length - disconnected.length).toBe(1);
  }
};

describe('the key of this node', () => {
  it.each([
    ['in this network stops it', NETWORK, 1],
    ['in another network does no harm', 'ab'.repeat(32), 0],
  ])('on another node %s', (_name, network, times) => {
    let met = 0;
    const handshake = createHandshake(
      {
        link: { proven: ann.did, binding: 'the one link' },
        records,
        signer: ann,
        network: NETWORK,
        expected: undefined,
        twins: { nonces: new Set(), onDuplicateKey: () => (met += 1) },
      },
      nonceOf('here'),
    );
    const hello = { type: 'hello', ...factsOf(ann, 'there'), network } as const;
    expect(handshake.answer(hello).ok).toBe(false);
    expect(met).toBe(times);
  });
});

describe('nodes of other networks', () => {
  const strange = (name: string, more: Partial<Foreigner> = {}): Foreigner => ({
    did: signerOf(name).did,
    proven: true,
    address: '10.0.0.9:50000',
    side: 'listener',
    network: 'ab'.repeat(32) as NetworkId,
    ...more,
  });

  const meetAll = () => {
    let now = 0;
    const met: Foreigner[] = [];
    const foreigners = createForeigners({
      self: ann.did,
      monotonic: () => now,
      onNewForeigner: (foreigner) => met.push(foreigner),
    });
    return { met, foreigners, wait: (milliseconds: number) => void (now += milliseconds) };
  };

  it('are reported once each, and listed until they are gone or link', () => {
    const { met, foreigners, wait } = meetAll();
    const dialled = strange('ben', { side: 'dialler', address: '10.0.0.9:7001' });
    for (const each of [strange('ann'), strange('ben'), dialled, strange('ben'), strange('cem')]) {
      foreigners.meet(each);
    }
    expect(met).toEqual([strange('ben'), strange('cem')]);
    expect(foreigners.list()).toEqual([strange('cem'), dialled]);
    foreigners.forget(cem.did);
    expect(foreigners.list()).toEqual([dialled]);
    wait(FOREIGNER_MS_MAX);
    expect(foreigners.list()).toEqual([]);
    foreigners.meet(strange('ben'));
    expect(met).toHaveLength(2);
  });

  it('with a new key each time fill neither the terminal nor the memory', () => {
    const { met, foreigners, wait } = meetAll();
    const crowd = Array.from({ length: 500 }, (_, index) =>
      strange('ben', { did: `did:key:z6Mk${index}` as Did }),
    );
    for (const each of crowd) foreigners.meet(each);
    expect(met).toHaveLength(FOREIGN_REPORTS_MAX);
    expect(foreigners.list()).toHaveLength(FOREIGNERS_MAX);
    wait(FOREIGN_REPORT_SPACING_MS);
    for (const each of crowd) foreigners.meet(each);
    expect(met).toHaveLength(FOREIGN_REPORTS_MAX + 1);
  });
});

describe('peering', () => {
  it('ends with one link on both sides when both dial at once, whatever the delays and losses', () => {
    for (let seed = 0; seed < 40; seed++) {
      const { scheduler, network, spots, know } = createSpots(`both ${seed}`, ['ann', 'ben']);
      const [left, right] = spots as [Spot, Spot];
      network.set({ delayMsMax: 150, dropRate: seed % 2 === 0 ? 0 : 0.3 });
      // The larger DID waits a little before it dials; here it is late by just that.
      const [small, large] = left.signer.did < right.signer.did ? [left, right] : [right, left];
      know(large, small);
      scheduler.runUntil(250);
      know(small, large);
      scheduler.runUntil(20_000);
      network.set({ dropRate: 0 });
      scheduler.runUntil(40_000);
      expectOneLink(left, right);
      // Where nothing is lost nobody has to try again: both keep the same one of two.
      if (seed % 2 === 0) expect(left.dials.length + right.dials.length).toBeLessThanOrEqual(2);
      const dials = left.dials.length + right.dials.length;
      scheduler.runUntil(100_000);
      expect(left.dials.length + right.dials.length).toBe(dials);
    }
  });

  it('keeps a link that the peer has made while a dial of its own took long', () => {
    const { scheduler, spots, know } = createSpots('late', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    left.lateMs = 2_000;
    know(left, right);
    scheduler.runUntil(600);
    know(right, left);
    scheduler.runUntil(60_000);
    expectOneLink(left, right);
    expect([left.disconnected, right.disconnected]).toEqual([[], []]);
    expect(linkOf(left, right)?.side).toBe('listener');
  });

  it('dials again with a pause that doubles up to its limit, and at once after an end', () => {
    const { scheduler, network, spots, know } = createSpots('back-off', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    network.crash(right.address);
    know(left, right);
    scheduler.runUntil(120_000);
    const pauses = left.dials.slice(1).map((atMs, index) => atMs - left.dials[index]! - 5_000);
    const bases = [250, 500, 1_000, 2_000, 4_000, 5_000, 5_000, 5_000];
    bases.forEach((base, index) => {
      expect(pauses[index]).toBeGreaterThanOrEqual(base * 0.75);
      expect(pauses[index]).toBeLessThanOrEqual(base * 1.25);
    });
    const later = left.dials.length;
    scheduler.runUntil(240_000);
    expect(left.dials.length - later).toBeGreaterThan(9);
  });

  it('dials again after a link that had ended before anything was said on it', () => {
    const scheduler = createScheduler(0);
    const random = createRandom('ended already');
    const { link } = createFakeLink();
    let dials = 0;
    const host = createSimulatedHost({
      scheduler,
      random,
      store: createDisk({ scheduler, random }).open(),
      transport: {
        ...createNetwork({ scheduler, random }).transport('10.0.0.1:7000', ann.did),
        dial(_to, _expected, done) {
          dials += 1;
          done({ status: 'open', link });
        },
      },
    });
    const peering: Peering = createPeering({
      self: ann.did,
      sessions: new Map(),
      host,
      settings: settings.peering,
      openSession(given) {
        const session = { link: given, openedAt: 0, ended: true } as Session;
        peering.onEnded(session, 'lost', undefined);
        return session;
      },
      onConnected: () => {},
      onDisconnected: () => {},
    });
    peering.add({ address: '10.0.0.2:7000', did: ben.did });
    scheduler.runUntil(60_000);
    expect(dials).toBeGreaterThan(9);
  });

  it('learns on both sides who belongs to another network, and seldom dials what that one announces', () => {
    const other = 'ab'.repeat(32) as NetworkId;
    const names = ['ann', 'ben'];
    const { scheduler, spots, know } = createSpots(
      'two networks',
      names,
      settings.peering,
      () => false,
      (name) => (name === 'ben' ? other : NETWORK),
    );
    const [left, right] = spots as [Spot, Spot];
    know(left, right);
    scheduler.runUntil(3_000);
    const [his, hers] = [left.foreigners[0], right.foreigners[0]];
    expect(his).toMatchObject({ did: ben.did, proven: true, side: 'dialler', network: other });
    expect(hers).toMatchObject({ did: ann.did, proven: true, side: 'listener', network: NETWORK });
    scheduler.runUntil(600_000);
    expect(left.dials.length).toBeLessThan(15);
    // A person who gives the same address waits for a result, also while the other side changes its network.
    const before = left.dials.length;
    left.peering.add({ address: right.address, did: undefined });
    expect(left.dials.length).toBe(before + 1);
    scheduler.runUntil(660_000);
    expect(left.dials.length).toBeGreaterThan(before + 9);
    expect(left.peering.dials()).toMatchObject([{ peer: undefined, foreigner: { did: ben.did } }]);
    expect(left.unanswered).toEqual([]);
  });

  it('seldom dials a name that leads to itself, and never an address that was taken back', () => {
    const { scheduler, spots } = createSpots('itself', ['ann']);
    const [only] = spots as [Spot];
    only.peering.add({ address: only.address, did: undefined });
    scheduler.runUntil(200_000);
    expect(only.dials.length).toBeGreaterThan(2);
    expect(only.dials.length).toBeLessThan(7);
    expect(only.peering.dials()).toMatchObject([{ reason: OWN_ADDRESS }]);
    only.peering.drop(undefined, only.address);
    const before = only.dials.length;
    scheduler.runUntil(600_000);
    expect(only.dials).toHaveLength(before);
    expect(only.peering.dials()).toEqual([]);
  });

  it('reports once that an address which a person gave does not answer, and links when it does', () => {
    const { scheduler, network, spots, know } = createSpots('nobody yet', ['ann', 'ben', 'cem']);
    const [left, right, third] = spots as [Spot, Spot, Spot];
    network.crash(right.address);
    network.crash(third.address);
    left.peering.add({ address: right.address, did: undefined });
    know(left, third);
    expect(left.peering.dials()).toMatchObject([{ peer: undefined, reason: undefined }]);
    scheduler.runUntil(120_000);
    expect(left.unanswered).toHaveLength(1);
    expect(left.unanswered[0]).toContain(right.address);
    const [dial] = left.peering.dials();
    expect(dial).toMatchObject({ address: right.address, peer: undefined });
    expect(`${right.address}: ${dial?.reason}`).toBe(left.unanswered[0]);
    void network
      .transport(right.address, right.signer.did)
      .listen(right.address, (link) => right.peering.accept(link));
    scheduler.runUntil(130_000);
    expectOneLink(left, right);
    expect(left.peering.dials()).toMatchObject([{ peer: ben.did, reason: undefined }]);
  });

  it('keeps a cut peer away, from both sides, until it is healed', () => {
    const { scheduler, spots, know } = createSpots('cut', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    know(left, right);
    know(right, left);
    scheduler.runUntil(3_000);
    expectOneLink(left, right);
    left.peering.cut([right.signer.did]);
    scheduler.runUntil(60_000);
    expect([left.peering.peers(), right.peering.peers()]).toEqual([[], []]);
    left.peering.heal();
    scheduler.runUntil(62_000);
    expectOneLink(left, right);
  });

  it('finds the peer again after a partition and after its crash', () => {
    const { scheduler, network, spots, know } = createSpots('heal', ['ann', 'ben', 'cem']);
    const [left, right] = spots as [Spot, Spot];
    know(left, right);
    know(right, left);
    scheduler.runUntil(3_000);
    const heal = network.partition([left.address], [right.address]);
    scheduler.runUntil(33_000);
    expect([left.peering.peers(), right.peering.peers()]).toEqual([[], []]);
    heal();
    scheduler.runUntil(50_000);
    expectOneLink(left, right);
  });

  it('never dials an address again that another one replaced', () => {
    const { scheduler, network, spots } = createSpots('moved', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    network.crash(right.address);
    left.peering.add({ address: right.address, did: right.signer.did });
    scheduler.runUntil(100);
    // While the first dial is under way, somebody else announces that address; later nobody does.
    left.peering.add({ address: right.address, did: cem.did });
    left.peering.drop(cem.did);
    scheduler.runUntil(10_000);
    const dials = left.dials.length;
    scheduler.runUntil(100_000);
    expect(left.dials.length).toBe(dials);
  });

  it('links with a peer although a liar announces it at another address', () => {
    const { scheduler, spots, know } = createSpots('liar', ['ann', 'ben', 'cem']);
    const [left, right, liar] = spots as [Spot, Spot, Spot];
    left.peering.add({ address: liar.address, did: right.signer.did });
    know(left, right);
    left.peering.add({ address: '10.0.0.66:7000', did: right.signer.did });
    scheduler.runUntil(3_000);
    expectOneLink(left, right);
    // The network lost the link, and discovery a false address.
    left.peering.drop(right.signer.did, '10.0.0.66:7000');
    left.peering.cut([right.signer.did]);
    scheduler.runUntil(6_000);
    expect(linkOf(left, right)).toBeUndefined();
    left.peering.heal();
    scheduler.runUntil(60_000);
    expectOneLink(left, right);
  });

  it('asks nothing more of the world once it has stopped', () => {
    const { scheduler, spots, know } = createSpots('stop', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    know(left, right);
    scheduler.runUntil(3_000);
    left.peering.stop();
    right.peering.stop();
    scheduler.runUntil(3_100);
    expect([scheduler.pending, left.peering.peers(), right.peering.peers()]).toEqual([0, [], []]);
  });

  it('refuses links beyond its limit and keeps those it has', () => {
    const { scheduler, network, spots, know } = createSpots('full', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    know(left, right);
    scheduler.runUntil(3_000);
    const stranger = network.transport('10.0.0.99:7000', cem.did);
    for (let index = 0; index < settings.peering.linksMax + 20; index++) {
      stranger.dial(right.address, undefined, () => {});
    }
    scheduler.runUntil(4_000);
    expectOneLink(left, right);
    // Strangers who never say Hello leave again.
    scheduler.runUntil(20_000);
    expectOneLink(left, right);
    expect(scheduler.pending).toBeLessThan(10);
  });

  it('keeps a quarter of its places from strangers, however many they are', () => {
    const names = Array.from({ length: 10 }, (_, index) => `stranger ${index}`);
    const { scheduler, spots, know } = createSpots(
      'strangers',
      ['ann', 'ben', ...names],
      { ...settings.peering, linksMax: 8 },
      (peer) => peer !== ann.did && peer !== ben.did,
    );
    const [left, friend, ...strangers] = spots as [Spot, Spot, ...Spot[]];
    for (const stranger of strangers) know(stranger, left);
    scheduler.runUntil(10_000);
    expect(left.peering.peers()).toHaveLength(6);
    know(friend, left);
    scheduler.runUntil(12_000);
    expect(linkOf(left, friend)).toBeDefined();
    // Nor does it dial them beyond that, if they announce themselves.
    for (const stranger of strangers) know(left, stranger);
    scheduler.runUntil(60_000);
    expect(left.peering.peers()).toHaveLength(7);
    expect(linkOf(left, friend)).toBeDefined();
    expect(friend.disconnected).toEqual([]);
  });

  it('takes who comes where all places are held by links that prove nothing', () => {
    const { scheduler, network, spots, know } = createSpots('silent crowd', ['ann', 'ben'], {
      ...settings.peering,
      linksMax: 8,
    });
    const [left, right] = spots as [Spot, Spot];
    const stranger = network.transport('10.0.0.99:7000', cem.did);
    let links = 0;
    // The stranger dials again and again, so that no place is free when a silent link is cut.
    for (let atMs = 0; atMs < 30_000; atMs += 500) {
      scheduler.after(atMs, () =>
        stranger.dial(left.address, undefined, (result) => {
          if (result.status !== 'open') return;
          links += 1;
          result.link.open({ received: () => {}, drained: () => {}, closed: () => (links -= 1) });
        }),
      );
    }
    scheduler.runUntil(10_000);
    expect(links).toBeGreaterThanOrEqual(7);
    know(right, left);
    scheduler.runUntil(11_000);
    expectOneLink(left, right);
    scheduler.runUntil(30_000);
    expectOneLink(left, right);
    expect(right.disconnected).toEqual([]);
  });

  it('dials nobody beyond its limit, and again when there is room', () => {
    const names = ['ann', 'ben', 'cem', 'dee'];
    const { scheduler, spots, know } = createSpots('room', names, {
      ...settings.peering,
      linksMax: 2,
    });
    const [left, ...others] = spots as [Spot, ...Spot[]];
    for (const other of others) know(left, other);
    scheduler.runUntil(10_000);
    expect(left.peering.peers()).toHaveLength(2);
    const outside = others.find((other) => linkOf(left, other) === undefined)!;
    const inside = others.find((other) => other !== outside)!;
    left.peering.cut([inside.signer.did]);
    scheduler.runUntil(20_000);
    expect(linkOf(left, outside)).toBeDefined();
    expect(left.peering.peers()).toHaveLength(2);
  });

  it('takes whoever is at an address that was given without a name, were it somebody new', () => {
    const { scheduler, network, spots } = createSpots('moved in', ['ann', 'ben']);
    const [left, right] = spots as [Spot, Spot];
    left.peering.add({ address: right.address, did: undefined });
    scheduler.runUntil(3_000);
    expectOneLink(left, right);
    network.crash(right.address);
    const newcomers: (Did | undefined)[] = [];
    void network.transport(right.address, cem.did).listen(right.address, ({ proven }) => {
      newcomers.push(proven);
    });
    scheduler.runUntil(60_000);
    expect(newcomers).toContain(left.signer.did);
  });
});
