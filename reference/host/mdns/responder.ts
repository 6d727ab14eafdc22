/** The responder of mDNS: the records of this node, and the queries that they answer. */
import type { QueryPacket } from 'multicast-dns';
import type { Did } from '#contracts/identifiers.ts';
import type { ActiveNetwork } from './active-networks.ts';
import type { Subnet } from './interfaces.ts';
import { QUESTION, isAskedFor, kindRecord, recordsOf, type Answer } from './service.ts';

/** The TC bit: the known answers do not fit into one packet, and the rest comes without a question. */
const TRUNCATED = 0x0200;

/** What this node announces. */
export interface ResponderOptions {
  readonly self: Did;
  /** The protocol version, for the TXT record. */
  readonly version: string;
  /** The hash of the transport's certificate, if it has one. It changes while the node runs. */
  readonly certificate?: () => string | undefined;
  /** Whether the node should not be found for now. It is called before each announcement. */
  readonly isHiding?: () => boolean;
}

/** Where the transport listens. */
export interface ListenAddress {
  /** undefined means all addresses. Each network then gets the address that this computer has there. */
  readonly host: string | undefined;
  readonly port: number;
}

export interface Responder {
  /** The records to send on a network, or undefined while the node hides. */
  announcement(network: Subnet): readonly Answer[] | undefined;
  /** The same records with a TTL of 0, which withdraws them (RFC 6762 section 10.1). */
  goodbye(network: Subnet): readonly Answer[];
  /** Schedules a response on the sender's network, or cancels it if the sender knows the answer. */
  onQuery(packet: QueryPacket, source: string, networks: readonly ActiveNetwork[]): void;
  /** Whether the certificate has changed since the last call, or the node has begun or ceased to hide. */
  hasChanged(): boolean;
}

/** Others may cache the records for `ttlSeconds`. */
export const createResponder = (
  options: ResponderOptions,
  listening: ListenAddress,
  ttlSeconds: number,
): Responder => {
  const { self, version } = options;

  const serviceRecords = (network: Subnet, validSeconds: number): Answer[] => {
    const { host = network.address, port } = listening;
    const certificate = options.certificate?.();
    return recordsOf({ did: self, version, host, port, certificate }, validSeconds);
  };
  const allRecords = (network: Subnet): Answer[] => [
    ...serviceRecords(network, ttlSeconds),
    kindRecord(ttlSeconds),
  ];

  const currentState = (): string =>
    options.isHiding?.() ? 'hidden' : `certificate ${options.certificate?.()}`;
  let lastState = currentState();

  return {
    announcement: (network) => (options.isHiding?.() ? undefined : allRecords(network)),
    goodbye: (network) => serviceRecords(network, 0),
    onQuery({ questions = [], answers = [], flags = 0 }, source, networks) {
      for (const { network, schedule } of networks) {
        if (!network.includes(source)) continue;
        const records = allRecords(network);
        if (isAskedFor(records, questions, answers))
          schedule.asked(source, (flags & TRUNCATED) !== 0);
        else if (questions.length === 0 && !isAskedFor(records, [QUESTION], answers))
          schedule.satisfied(source);
      }
    },
    hasChanged() {
      const previous = lastState;
      lastState = currentState();
      return lastState !== previous;
    },
  };
};
