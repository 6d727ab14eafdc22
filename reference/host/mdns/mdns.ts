/**
 * Runs mDNS for the discovery layer: announces this node on the local networks, and finds others.
 *
 *   responder.ts         our records, and the queries that they answer
 *   browser.ts           our queries, and the responses of others
 *   poller.ts            opens the socket, and lists the networks once a second
 *   active-networks.ts   the networks in use, as they come and go
 *   schedule.ts          when to announce, to respond and to query on one of them
 *   service.ts           the form of the records
 *   read-response.ts     which of the announced addresses are worth a dial
 *   record-cache.ts      when we have to query for them again
 *   interfaces.ts        the networks of this computer
 *   multicast.ts         the socket
 *
 * This file puts them together. If no network works, `unavailable` has the reason. The node then goes on with its
 * bootstrap addresses, and finds peers as soon as there is a network.
 *
 * Two libraries do not suit: bonjour-service leaves out loopback addresses, so nodes of one machine miss each other
 * there, and ciao announces, but cannot browse. There is no probing for a name conflict, because our names are keys.
 */
import { messageOf } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { Search } from '#contracts/surroundings.ts';
import { createActiveNetworks, type ActiveNetworks } from './active-networks.ts';
import { createBrowser, type Browser, type BrowserOptions } from './browser.ts';
import type { Subnet } from './interfaces.ts';
import { openMulticast, type MulticastOptions } from './multicast.ts';
import { createPoller, type Poller } from './poller.ts';
import {
  createResponder,
  type ListenAddress,
  type Responder,
  type ResponderOptions,
} from './responder.ts';
import { createSchedule, type Schedule } from './schedule.ts';

/** What is announced, on which networks, and who learns of the nodes that are found. */
export interface MdnsOptions extends ResponderOptions, BrowserOptions {
  /** Where our transport listens: `host:port`. 0.0.0.0 and [::] announce on each network our address there. */
  readonly address: string;
  /** Reports where we look for peers: at the start, and then each second, also if that has not changed. */
  readonly searching?: (search: Search) => void;
  /** It is called once if the socket is gone without `close`. Nothing is sent or received after that. */
  readonly died?: (reason: string) => void;
  /** A monotonic clock in milliseconds. The default is performance.now. */
  readonly now?: () => number;
  /** A clock in milliseconds that goes on while the computer sleeps. The default is Date.now. */
  readonly clock?: () => number;
  readonly after?: Host['after'];
  /** The IPv4 address of the only interface to use. The default is the one that we listen at, or else all. */
  readonly interface?: string;
  /** The UDP port. The default is 5353. */
  readonly port?: number;
  /** How long others may cache an announcement. The default is 120. */
  readonly ttlSeconds?: number;
}

/** A running mDNS service. It announces this node until it is closed. */
export interface Mdns {
  /** Why mDNS did not work at the start, for people; undefined if it did. It begins as soon as it can. */
  readonly unavailable: string | undefined;
  /** The number of datagrams that were not valid DNS, plus the sends that failed. */
  readonly warningCount: number;
  /** Withdraws our records and closes the socket. It is safe to call twice. */
  close(): Promise<void>;
}

/** Our own packets come back within a millisecond where multicast works. */
const LOOPBACK_TIMEOUT_MS = 500;
const GOODBYE_TIMEOUT_MS = 200;

/** Starts to announce and to browse. It never rejects: where mDNS cannot work, `unavailable` has the reason. */
export const startMdns = async (options: MdnsOptions): Promise<Mdns> => {
  const listening = parseListenAddress(options.address);
  if (listening === undefined)
    return {
      unavailable: `mDNS announces IPv4 addresses, and this node listens at ${options.address}`,
      warningCount: 0,
      close: async () => undefined,
    };

  const parts = createParts(options, listening);
  const { active, poller, packets } = parts;
  await poller.poll();
  await waitForLoopback(parts);
  const unavailable = active.all.some(({ isHeard }) => isHeard)
    ? undefined
    : poller.search().reason;
  poller.start();

  let closing: Promise<void> | undefined;
  return {
    unavailable,
    get warningCount() {
      return packets.warningCount;
    },
    close: () => (closing ??= close(parts)),
  };
};

/** Returns undefined for an address that no A record can hold. */
const parseListenAddress = (address: string): ListenAddress | undefined => {
  const match = /^(?:([0-9.]+)|\[::\]):([0-9]+)(?:\/.+)?$/.exec(address);
  if (match === null) return undefined;
  const [, host, port] = match;
  return { host: host === '0.0.0.0' ? undefined : host, port: Number(port) };
};

interface Parts {
  readonly after: Host['after'];
  readonly active: ActiveNetworks;
  readonly responder: Responder;
  readonly browser: Browser;
  readonly poller: Poller;
  readonly packets: {
    warningCount: number;
    /** It is called at each packet. The start sets it, to wait for the first ones. */
    onPacket?: () => void;
  };
}

const timer = (delayMs: number, run: () => void): Cancel => {
  const handle = setTimeout(run, delayMs);
  return () => clearTimeout(handle);
};

/** Connects the parts. Nothing is sent or received before the first poll. */
const createParts = (options: MdnsOptions, listening: ListenAddress): Parts => {
  const { now = () => performance.now(), after = timer, ttlSeconds = 120 } = options;

  const scheduleFor = (network: Subnet): Schedule =>
    createSchedule({
      now,
      after,
      random: Math.random,
      sendRecords() {
        const records = responder.announcement(network);
        if (records) void poller.multicast?.respond(network.address, records);
      },
      sendQuery: () => void poller.multicast?.query(network.address, browser.query(network)),
    });
  const active = createActiveNetworks({
    host: listening.host,
    interface: options.interface,
    clock: options.clock ?? Date.now,
    scheduleFor,
    left: (isAway) => browser.onNetworkLeft(isAway),
  });
  const responder = createResponder(options, listening, ttlSeconds);
  const browser = createBrowser(options, { active, listening, ttlSeconds, now });
  const poller = createPoller({
    active,
    after,
    open: () => openMulticast(socketHandlers(options, parts)),
    polled() {
      browser.expire();
      if (responder.hasChanged()) for (const { schedule } of active.all) schedule.announce();
      browser.refresh();
    },
    searching: (search) => options.searching?.(search),
  });
  const parts: Parts = { after, active, responder, browser, poller, packets: { warningCount: 0 } };
  return parts;
};

/** Passes each event of the socket to the part that handles it. */
const socketHandlers = (
  options: Pick<MdnsOptions, 'port' | 'died'>,
  { active, responder, browser, poller, packets }: Parts,
): MulticastOptions => {
  const onPacket = (source: string): void => {
    active.heard(source);
    packets.onPacket?.();
  };
  return {
    port: options.port,
    asked(packet, source) {
      onPacket(source);
      responder.onQuery(packet, source, active.all);
    },
    answered(packet, source) {
      onPacket(source);
      browser.onResponse(packet, source);
    },
    garbled: () => void (packets.warningCount += 1),
    failed(address, error) {
      packets.warningCount += 1;
      active.failed(address, messageOf(error));
    },
    died(reason) {
      poller.onSocketDied();
      options.died?.(reason);
    },
  };
};

/** Resolves when our own packets have come back on every network, which shows that multicast works, or at a timeout. */
const waitForLoopback = ({ after, active, packets }: Parts): Promise<void> =>
  new Promise((resolve) => {
    // On a busy machine, packets that have come in the meantime are read first.
    const cancel = after(LOOPBACK_TIMEOUT_MS, () => setImmediate(resolve));
    packets.onPacket = () => {
      if (!active.all.every(({ isHeard }) => isHeard)) return;
      cancel();
      resolve();
    };
    packets.onPacket();
  });

/** Stops the timers, withdraws our records on every network, and closes the socket. */
const close = async ({ after, active, responder, poller }: Parts): Promise<void> => {
  await poller.stop();
  const { multicast } = poller;
  if (multicast === undefined) return;
  await new Promise<void>((resolve) => {
    // On a busy machine, packets that are still waiting are sent first.
    const cancel = after(GOODBYE_TIMEOUT_MS, () => setImmediate(resolve));
    const sent = active.all.map(({ network }) =>
      multicast.respond(network.address, responder.goodbye(network)),
    );
    void Promise.all(sent).then(() => {
      cancel();
      resolve();
    });
  });
  await multicast.close();
};
