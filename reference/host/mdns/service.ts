/**
 * Builds the DNS-SD records of a node (RFC 6763), and parses received records into announcements (`Sighting`).
 *
 * There is one instance of `_icn._tcp.local` per DID. Its label is the DID's key part (48 bytes, a label has at most
 * 63), so that a goodbye that names only the instance still identifies its node.
 *
 * A responder may announce only its own address: an address is accepted if the datagram came from it, or if it is a
 * loopback address and the datagram came from this machine. Otherwise one hostile host could point every node of the
 * network at a victim of its choice. A host that forges the source of its datagrams still can.
 */
import type { QueryOutgoingPacket, ResponseOutgoingPacket } from 'multicast-dns';
import type { Sighting } from '#contracts/discovery.ts';
import type { Did } from '#contracts/identifiers.ts';
import { ownAddresses } from './own-addresses.ts';

/** The kind of service that nodes announce and look for. It deviates from RFC 6763 section 7, which wants `_udp` for QUIC. */
export const SERVICE = '_icn._tcp.local';
/** The question for all nodes of a network. */
export const QUESTION = { name: SERVICE, type: 'PTR' } as const;
/** The name that DNS-SD browsers query to list the kinds of service (RFC 6763 section 9). */
export const SERVICES = '_services._dns-sd._udp.local';
/** A resource record. */
export type Answer = ResponseOutgoingPacket['answers'][number];

type Question = QueryOutgoingPacket['questions'][number];

const DID_PREFIX = 'did:key:';

/** What a node says about itself. */
export interface Announcement {
  readonly did: Did;
  readonly version: string;
  /** An IPv4 address at which others reach us. */
  readonly host: string;
  readonly port: number;
  /** The hash of the transport's certificate in base64url, if it has one. */
  readonly certificate?: string | undefined;
}

/** The name of a node's own instance of the service. */
export const instanceOf = (did: Did): string => `${did.slice(DID_PREFIX.length)}.${SERVICE}`;

/** The record that leads to a node's own instance. */
export const pointerTo = (did: Did, ttl: number): Answer => ({
  name: SERVICE,
  type: 'PTR',
  ttl,
  data: instanceOf(did),
});

/** The answer to a query for the kinds of service. All nodes share this record, so none withdraws it. */
export const kindRecord = (ttl: number): Answer => ({
  name: SERVICES,
  type: 'PTR',
  ttl,
  data: SERVICE,
});

/** All records of one instance; a TTL of 0 is its goodbye. */
export const recordsOf = (announcement: Announcement, ttl: number): Answer[] => {
  const { did, version, host, port, certificate } = announcement;
  const instance = instanceOf(did);
  const target = `${did.slice(DID_PREFIX.length)}.local`;
  const way =
    certificate === undefined
      ? [`addr=/ip4/${host}/udp/${port}/quic-v1`]
      : [`addr=/ip4/${host}/tcp/${port}/tls`, `cert=${certificate}`];
  const text = [`did=${did}`, `v=${version}`, ...way];
  // The top bit of the class (RFC 6762 section 10.2) makes caches drop their older records. It is not set for PTR,
  // which all instances share.
  return [
    pointerTo(did, ttl),
    { name: instance, type: 'SRV', ttl, flush: true, data: { port, target } },
    { name: instance, type: 'TXT', ttl, flush: true, data: text },
    { name: target, type: 'A', ttl, flush: true, data: host },
  ];
};

/**
 * Whether a question is about one of these records, and the asker does not know it. Only shared (PTR) records are
 * compared with the known answers, because nobody asks for a unique record while its own copy is still valid.
 */
export const isAskedFor = (
  records: readonly Answer[],
  questions: readonly Question[],
  known: readonly Answer[],
): boolean =>
  records.some(
    (record) =>
      questions.some(
        ({ name, type }) =>
          name.toLowerCase() === record.name.toLowerCase() && [record.type, 'ANY'].includes(type),
      ) && !known.some((answer) => isKnownAs(record, answer)),
  );

/** Whether the asker knows the record for at least half of its TTL (RFC 6762 section 7.1). */
const isKnownAs = (record: Answer, known: Answer): boolean =>
  record.type === 'PTR' &&
  known.type === 'PTR' &&
  known.data.toLowerCase() === record.data.toLowerCase() &&
  (known.ttl ?? 0) >= (record.ttl ?? 0) / 2;

/** Whether a datagram from `source` may announce `host`. */
export const speaksFor = (source: string, host: string): boolean =>
  source === host || (host.startsWith('127.') && ownAddresses().includes(source));

const textValue = (data: unknown, key: string): string | undefined => {
  const pieces = Array.isArray(data) ? data : [data];
  for (const piece of pieces) {
    const text = Buffer.isBuffer(piece) ? piece.toString('utf8') : String(piece);
    if (text.startsWith(`${key}=`)) return text.slice(key.length + 1);
  }
  return undefined;
};

interface Instance {
  ttl: number;
  text: unknown;
  target: string | undefined;
  port: number;
}

const isInstance = (name: string): boolean =>
  name.toLowerCase().endsWith(`.${SERVICE}`) && name.length > SERVICE.length + 1;

/** Groups the records by the name of their instance, and the addresses by the name of their host. */
const gather = (answers: readonly Answer[]) => {
  const instances = new Map<string, Instance>();
  const hosts = new Map<string, string[]>();
  const instance = (name: string, ttl: number): Instance => {
    const known = instances.get(name) ?? { ttl, text: undefined, target: undefined, port: 0 };
    known.ttl = Math.min(known.ttl, ttl);
    instances.set(name, known);
    return known;
  };
  for (const answer of answers) {
    if (answer.type === 'PTR' && answer.name.toLowerCase() === SERVICE && isInstance(answer.data))
      instance(answer.data, answer.ttl ?? 0);
    else if (answer.type === 'TXT' && isInstance(answer.name))
      instance(answer.name, answer.ttl ?? 0).text = answer.data;
    else if (answer.type === 'SRV' && isInstance(answer.name)) {
      const found = instance(answer.name, answer.ttl ?? 0);
      found.target = answer.data.target;
      found.port = answer.data.port;
    } else if (answer.type === 'A') hosts.getOrInsert(answer.name, []).push(answer.data);
  }
  return { instances, hosts };
};

/** The announcements in one response from `source`. Those that are incomplete, or about another host, are left out. */
export const sightingsIn = (answers: readonly Answer[], source: string): readonly Sighting[] => {
  const { instances, hosts } = gather(answers);
  const sightings: Sighting[] = [];
  for (const [name, { ttl, text, target, port }] of instances) {
    const label = name.slice(0, -SERVICE.length - 1);
    const did = (textValue(text, 'did') ?? `${DID_PREFIX}${label}`) as Did;
    const version = textValue(text, 'v') ?? '-';
    const host = (hosts.get(target ?? '') ?? []).find((one) => speaksFor(source, one));
    if (host === undefined && ttl > 0) continue;
    const certificate = textValue(text, 'cert');
    const place = `${host ?? source}:${port}`;
    const address = certificate === undefined ? place : `${place}/${certificate}`;
    sightings.push({ did, version, address, ttlSeconds: ttl });
  }
  return sightings;
};
