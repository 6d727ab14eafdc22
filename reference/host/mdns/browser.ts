/** The browser of mDNS: it queries for other nodes, and passes their responses to the discovery layer. */
import type { QueryOutgoingPacket, ResponsePacket } from 'multicast-dns';
import type { Discovery, DiscoveryEvent } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';
import { hostOf } from '#reference/layers/discovery/dialable.ts';
import type { ActiveNetworks } from './active-networks.ts';
import type { Subnet } from './interfaces.ts';
import { createReader } from './read-response.ts';
import { createRecordCache } from './record-cache.ts';
import type { ListenAddress, ResponderOptions } from './responder.ts';
import { QUESTION, pointerTo } from './service.ts';

/** This many known answers fit into one packet beside the question. */
const KNOWN_ANSWERS_MAX = 12;

/** The options of the browser, with the callbacks for the nodes that it finds. */
export interface BrowserOptions extends Pick<ResponderOptions, 'self' | 'version' | 'certificate'> {
  /** The layer that keeps the table of peers. */
  readonly discovery: Discovery;
  readonly report: (event: DiscoveryEvent) => void;
  /** Somebody announces our own DID at another address. Like every announcement, it is not verified. */
  readonly doubled?: (address: string) => void;
  /** A peer uses another transport. It is called at each of the peer's announcements. */
  readonly unlike?: (peer: Did, address: string) => void;
  /** Whether we have a link with this peer. Then it need not answer our queries. */
  readonly isLinked?: (peer: Did) => boolean;
}

/** Where and when the browser works. */
export interface BrowserContext {
  readonly active: ActiveNetworks;
  readonly listening: ListenAddress;
  /** The TTL of this node's own records. */
  readonly ttlSeconds: number;
  readonly now: () => number;
}

export interface Browser {
  /** The query for a network. It lists the linked peers as known answers (RFC 6762 section 7.1). */
  query(network: Subnet): QueryOutgoingPacket;
  onResponse(packet: ResponsePacket, source: string): void;
  /** Forgets the peers whose hosts belong to none of the remaining networks. */
  onNetworkLeft(isAway: (host: string) => boolean): void;
  /** Lets the discovery layer drop the peers whose records have expired. */
  expire(): void;
  /** Schedules a query on each network where a record expires soon. */
  refresh(): void;
}

export const createBrowser = (options: BrowserOptions, context: BrowserContext): Browser => {
  const { self, version, discovery } = options;
  const { active, listening, now } = context;
  const cache = createRecordCache(Math.random);

  const report = (events: readonly DiscoveryEvent[]): void => {
    for (const event of events) options.report(event);
  };
  const sightingsIn = createReader({
    self,
    discovery,
    isHere: active.include,
    isOwn: (host, port) =>
      port === listening.port &&
      (host === listening.host || active.all.some(({ network }) => network.address === host)),
    isCertified: () => options.certificate?.() !== undefined,
    doubled: (address) => options.doubled?.(address),
    unlike(sighting) {
      // It is cached like a peer, so that we query again and learn whether it is still there.
      cache.take(now(), sighting);
      options.unlike?.(sighting.did, sighting.address);
    },
  });

  return {
    query(network) {
      const known = cache
        .known(now(), (address) => network.includes(hostOf(address)))
        .filter(({ did }) => options.isLinked?.(did) ?? false)
        .slice(0, KNOWN_ANSWERS_MAX - 1)
        .map(({ did, ttlSeconds }) => pointerTo(did, ttlSeconds));
      // The query comes back to us too. We list ourselves, so that we do not answer it.
      return { questions: [QUESTION], answers: [pointerTo(self, context.ttlSeconds), ...known] };
    },
    onResponse(packet, source) {
      for (const sighting of sightingsIn(packet, source)) {
        cache.take(now(), sighting);
        report(discovery.sighted(now(), sighting));
      }
    },
    onNetworkLeft(isAway) {
      cache.forget((address) => isAway(hostOf(address)));
      for (const { did, address } of discovery.candidates())
        if (isAway(hostOf(address)))
          report(discovery.sighted(now(), { did, version, address, ttlSeconds: 0 }));
    },
    expire: () => report(discovery.tick(now())),
    refresh() {
      const hosts = cache.due(now()).map(hostOf);
      for (const { network, schedule } of active.all)
        if (hosts.some(network.includes)) schedule.refresh();
    },
  };
};
