/**
 * The shell of discovery: announces this node on the local networks, and finds others.
 *
 *   interfaces.ts        the networks of this computer
 *   active-networks.ts   those on which we speak, as they come and go
 *   schedule.ts          when to announce, to answer and to ask on one of them
 *   service.ts           our records, and what those of others say
 *   read-response.ts     what of that is worth a dial
 *   record-cache.ts      when we have to ask for it again
 *   multicast.ts         the socket
 *
 * This file puts them together. What is heard goes as sightings into the core it is given; what the core says goes to
 * `report`. Where no network works, `unavailable` says why. The node goes on with its bootstrap addresses, and finds peers
 * as soon as there is a network.
 *
 * Rejected: bonjour-service (leaves out loopback addresses, so nodes of one machine miss each other there) and
 * ciao (announces, cannot browse). Not done: probing for a name conflict (our names are keys).
 */
import type { QueryPacket, ResponsePacket } from 'multicast-dns';
import type { Discovery, DiscoveryEvent } from '#contracts/discovery.ts';
import { messageOf } from '#contracts/faults.ts';
import type { Cancel } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Search } from '#contracts/surroundings.ts';
import { createActiveNetworks } from './active-networks.ts';
import { hostOf } from '#reference/layers/discovery/dialable.ts';
import { listNetworks, type Network } from './interfaces.ts';
import { openMulticast, type Multicast } from './multicast.ts';
import { createReader } from './read-response.ts';
import { createRecordCache } from './record-cache.ts';
import { createSchedule } from './schedule.ts';
import { SERVICE, isAskedFor, kindRecord, pointerTo, recordsOf, type Answer } from './service.ts';

/** What is announced, and to whom what is heard goes. */
export interface MdnsOptions {
  readonly self: Did;
  /** Protocol version, for TXT. */
  readonly version: string;
  /** Where our transport listens: `host:port`. 0.0.0.0 and [::] announce on each network our address there. */
  readonly address: string;
  /** Where the transport knows us by a certificate: its hash, which changes while we run. */
  readonly certificate?: () => string | undefined;
  /** The core that remembers. */
  readonly discovery: Discovery;
  readonly report: (event: DiscoveryEvent) => void;
  /** Where we look for peers: at the start, and then each second, also if that has not changed. */
  readonly searching?: (search: Search) => void;
  /** Somebody announces our own DID at another address: a claim, as all of this is. */
  readonly doubled?: (address: string) => void;
  /** Whether it is better not to be found for now: asked before each announcement. */
  readonly isHiding?: () => boolean;
  /** A peer announces itself that speaks another transport. Called at each of its announcements. */
  readonly unlike?: (peer: Did, address: string) => void;
  /** Whether we are linked with this peer. Then it need not answer our questions. */
  readonly isLinked?: (peer: Did) => boolean;
  /** Called once when the socket is gone without our closing it: nothing is announced or heard any more. */
  readonly died?: (reason: string) => void;
  /** Milliseconds that never go back; performance.now unless told. */
  readonly now?: () => number;
  /** Milliseconds that go on while the computer sleeps; Date.now unless told. */
  readonly clock?: () => number;
  readonly after?: (delayMs: number, run: () => void) => Cancel;
  /** IPv4 address of the one interface to use; the one we listen at unless told, or else all. */
  readonly interface?: string;
  /** UDP port; 5353 unless told. */
  readonly port?: number;
  /** How long others may believe an announcement; 120 unless told. */
  readonly ttlSeconds?: number;
}

/** An announcement that stands until it is closed. */
export interface Mdns {
  /** undefined: it worked at the start. Otherwise why not, for people; it begins as soon as it can. */
  readonly unavailable: string | undefined;
  /** Datagrams that were no DNS, and sends that failed. */
  readonly warningCount: number;
  /** Says goodbye and closes the socket. Safe to call twice. */
  close(): Promise<void>;
}

/** A look at the networks takes less than a millisecond. */
const LOOK_MS = 1_000;
/** Our own packets come back within a millisecond where multicast works. */
const PROBE_MS = 500;
const GOODBYE_MS = 200;
/** So many fit into one packet beside the question. */
const KNOWN_ANSWERS_MAX = 12;
/** The TC bit: what the asker knows is too much for one packet, and the rest comes without a question. */
const TRUNCATED = 0x0200;
const QUESTION = { name: SERVICE, type: 'PTR' } as const;

const timer = (delayMs: number, run: () => void): Cancel => {
  const handle = setTimeout(run, delayMs);
  return () => clearTimeout(handle);
};

/** Where the transport listens, without a host if that is everywhere. undefined if no A record can tell it. */
const homeOf = (address: string) => {
  const match = /^(?:([0-9.]+)|\[::\]):([0-9]+)(?:\/.+)?$/.exec(address);
  if (match === null) return undefined;
  const [, host, port] = match;
  return { host: host === '0.0.0.0' ? undefined : host, port: Number(port) };
};

/** Starts to announce and to browse. Never rejects: where it cannot work, `unavailable` says why. */
export const startMdns = async (options: MdnsOptions): Promise<Mdns> => {
  const { self, version, discovery } = options;
  const now = options.now ?? (() => performance.now());
  const after = options.after ?? timer;
  const ttl = options.ttlSeconds ?? 120;
  const certificate = (): string | undefined => options.certificate?.();
  const isHiding = (): boolean => options.isHiding?.() ?? false;
  const home = homeOf(options.address);
  if (home === undefined)
    return {
      unavailable: `mDNS announces IPv4 addresses, and this node listens at ${options.address}`,
      warningCount: 0,
      close: async () => undefined,
    };

  const cache = createRecordCache(Math.random);
  let multicast: Multicast | undefined;
  let warningCount = 0;
  /** Why we speak on no network. */
  let obstacle: string | undefined;
  let isOver = false;

  const recordsAt = ({ address }: Network, ttlSeconds: number): Answer[] => {
    const { host = address, port } = home;
    return recordsOf({ did: self, version, host, port, certificate: certificate() }, ttlSeconds);
  };
  const tell = (network: Network): void => {
    if (!isHiding())
      void multicast?.respond(network.address, [...recordsAt(network, ttl), kindRecord(ttl)]);
  };
  const ask = (network: Network): void => {
    const known = cache
      .known(now(), (address) => network.includes(hostOf(address)))
      .filter(({ did }) => options.isLinked?.(did) ?? false)
      .slice(0, KNOWN_ANSWERS_MAX - 1)
      .map(({ did, ttlSeconds }) => pointerTo(did, ttlSeconds));
    // The question comes back to us too. We know ourselves, so we do not answer it.
    const answers = [pointerTo(self, ttl), ...known];
    void multicast?.query(network.address, { questions: [QUESTION], answers });
  };

  const report = (events: readonly DiscoveryEvent[]): void => {
    for (const event of events) options.report(event);
  };
  const active = createActiveNetworks({
    host: home.host,
    interface: options.interface,
    clock: options.clock ?? Date.now,
    scheduleFor: (network) =>
      createSchedule({
        now,
        after,
        random: Math.random,
        tell: () => tell(network),
        ask: () => ask(network),
      }),
    left(isAway) {
      cache.forget((address) => isAway(hostOf(address)));
      for (const { did, address } of discovery.candidates())
        if (isAway(hostOf(address)))
          report(discovery.sighted(now(), { did, version, address, ttlSeconds: 0 }));
    },
  });

  const read = createReader({
    self,
    discovery,
    isHere: active.include,
    isOwn: (host, port) =>
      port === home.port &&
      (host === home.host || active.all.some(({ network }) => network.address === host)),
    isCertified: () => certificate() !== undefined,
    doubled: options.doubled ?? (() => undefined),
    unlike(sighting) {
      // So that it is asked again, like a peer, and known to be there.
      cache.take(now(), sighting);
      options.unlike?.(sighting.did, sighting.address);
    },
  });
  /** Called at each packet, while the start waits for the first ones. */
  let packetCame = (): void => undefined;
  const heard = (source: string): void => {
    active.heard(source);
    packetCame();
  };
  const answered = (packet: ResponsePacket, source: string): void => {
    heard(source);
    for (const sighting of read(packet, source)) {
      cache.take(now(), sighting);
      report(discovery.sighted(now(), sighting));
    }
  };
  const asked = (packet: QueryPacket, source: string): void => {
    heard(source);
    const { questions = [], answers = [], flags = 0 } = packet;
    for (const { network, schedule } of active.all) {
      if (!network.includes(source)) continue;
      const records = [...recordsAt(network, ttl), kindRecord(ttl)];
      if (isAskedFor(records, questions, answers))
        schedule.asked(source, (flags & TRUNCATED) !== 0);
      else if (questions.length === 0 && !isAskedFor(records, [QUESTION], answers))
        schedule.satisfied(source);
    }
  };

  let stopLooking: Cancel = () => undefined;
  const end = (): void => {
    isOver = true;
    stopLooking();
    for (const { schedule } of active.all) schedule.stop();
  };
  const open = (): Promise<Multicast | undefined> =>
    openMulticast({
      port: options.port,
      asked,
      answered,
      garbled: () => void (warningCount += 1),
      failed(address, error) {
        warningCount += 1;
        active.failed(address, messageOf(error));
      },
      died(reason) {
        end();
        multicast = undefined;
        options.died?.(reason);
      },
    }).catch((error: unknown) => {
      obstacle = `mDNS cannot open its port: ${messageOf(error)}`;
      return undefined;
    });

  /** What others have to know of us, apart from the address. */
  const stateNow = (): string => (isHiding() ? 'hidden' : `certificate ${certificate()}`);
  let announced = stateNow();
  const look = async (): Promise<void> => {
    multicast ??= await open();
    if (multicast === undefined) return;
    const present = await listNetworks().catch((error: unknown) => {
      obstacle = `the system does not tell the networks of this computer: ${messageOf(error)}`;
    });
    if (present === undefined || isOver) return;
    obstacle = undefined;
    active.look(present, multicast);
    report(discovery.tick(now()));
    const hosts = cache.due(now()).map(hostOf);
    const hasChanged = announced !== stateNow();
    announced = stateNow();
    for (const { network, schedule } of active.all) {
      if (hasChanged) schedule.announce();
      if (hosts.some(network.includes)) schedule.refresh();
    }
  };

  // While a look fails, we go on where we speak already.
  const searchNow = (): Search =>
    obstacle !== undefined && active.all.length === 0
      ? { places: [], reason: obstacle }
      : active.search();
  const lookAgain = async (): Promise<void> => {
    // A network that came at the last look has been heard by now, so its change is told once.
    options.searching?.(searchNow());
    await look();
    goOn();
  };
  /** The last look that has begun. */
  let looking = Promise.resolve();
  const goOn = (): void => {
    if (!isOver) stopLooking = after(LOOK_MS, () => void (looking = lookAgain()));
  };

  const ownPackets = (): Promise<void> =>
    new Promise((resolve) => {
      // What came while a busy machine kept this process waiting is read first.
      const cancel = after(PROBE_MS, () => setImmediate(resolve));
      packetCame = () => {
        if (!active.all.every(({ isHeard }) => isHeard)) return;
        cancel();
        resolve();
      };
      packetCame();
    });

  await look();
  await ownPackets();
  const isHeard = active.all.some((each) => each.isHeard);
  const unavailable = isHeard ? undefined : searchNow().reason;
  options.searching?.(searchNow());
  goOn();

  const goodbye = (from: Multicast): Promise<void> =>
    new Promise((resolve) => {
      // What a busy machine has kept waiting is sent first.
      const cancel = after(GOODBYE_MS, () => setImmediate(resolve));
      const sent = active.all.map(({ network }) =>
        from.respond(network.address, recordsAt(network, 0)),
      );
      void Promise.all(sent).then(() => {
        cancel();
        resolve();
      });
    });
  const close = async (): Promise<void> => {
    end();
    await looking;
    const open = multicast;
    if (open) await goodbye(open).then(open.close);
  };
  let closing: Promise<void> | undefined;
  return {
    unavailable,
    get warningCount() {
      return warningCount;
    },
    close: () => (closing ??= close()),
  };
};
