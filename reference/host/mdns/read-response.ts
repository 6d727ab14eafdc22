/**
 * Turns the mDNS responses of other nodes into announcements (`Sighting`) for the discovery layer, and drops those that
 * no dial could use.
 *
 * An address is useful only if it belongs to a network of this computer. Packets can also come from elsewhere: by
 * unicast, or from a computer that is just changing its network.
 */
import type { ResponsePacket } from 'multicast-dns';
import type { Discovery, Sighting } from '#contracts/discovery.ts';
import { DID_PATTERN, type Did } from '#contracts/identifiers.ts';
import { hostOf } from '#reference/layers/discovery/dialable.ts';
import { sightingsIn, speaksFor } from './service.ts';

export interface ReaderOptions {
  readonly self: Did;
  readonly discovery: Pick<Discovery, 'candidates'>;
  /** Whether a host belongs to a network of this computer. */
  readonly isHere: (host: string) => boolean;
  /** Whether this node itself is at this host and port. */
  readonly isOwn: (host: string, port: number) => boolean;
  /** Whether this node has a certificate. Then it can dial only those that have one too. */
  readonly isCertified: () => boolean;
  readonly doubled: (address: string) => void;
  /** A peer that has a certificate where this node has none, or the other way round. */
  readonly unlike: (sighting: Sighting) => void;
}

/**
 * Makes the function that reads a response. A goodbye in its result names a host that the discovery layer has for the
 * peer.
 */
export const createReader = (options: ReaderOptions) => {
  const { self, discovery, isHere, isOwn, isCertified, doubled, unlike } = options;
  const placeOf = (address: string): string => address.slice(hostOf(address).length);

  /** A goodbye can come without an address. Then it is about one that its sender may announce. */
  const ended = (sighting: Sighting, source: string): readonly Sighting[] => {
    const host = hostOf(sighting.address);
    const hosts = discovery
      .candidates()
      .filter(({ did, address }) => did === sighting.did && speaksFor(source, hostOf(address)))
      .map(({ address }) => hostOf(address));
    const gone = hosts.includes(host) ? host : hosts[0];
    return gone === undefined
      ? []
      : [{ ...sighting, address: `${gone}${placeOf(sighting.address)}` }];
  };

  const isUseful = (sighting: Sighting): boolean => {
    const { did, address } = sighting;
    if (!isHere(hostOf(address))) return false;
    if (address.includes('/') !== isCertified()) {
      if (did !== self && DID_PATTERN.test(did)) unlike(sighting);
      return false;
    }
    if (did !== self) return true;
    const port = Number.parseInt(placeOf(address).slice(1), 10);
    if (!isOwn(hostOf(address), port)) doubled(address);
    return false;
  };

  return ({ answers = [], additionals = [] }: ResponsePacket, source: string): Sighting[] =>
    sightingsIn([...answers, ...additionals], source).flatMap((sighting) => {
      if (sighting.ttlSeconds === 0) return ended(sighting, source);
      return isUseful(sighting) ? [sighting] : [];
    });
};
