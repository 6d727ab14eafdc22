/**
 * Loads the recorded packets for check 11.8 of lab 11 (discovery). Avahi, another implementation of mDNS, sent them for
 * two nodes on one computer.
 *
 * They were recorded once on a link between two machines, which were Linux network namespaces. The test
 * `test/labs/lab-11-discovery/recording.system.test.ts` records them again. The JSON file has decoded DNS records, with
 * the sender and the arrival time of each packet.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Answer } from '#reference/host/mdns/service.ts';
import avahi from './avahi.json' with { type: 'json' };

/** Something that was done on the other machine. */
export interface Moment {
  readonly atMs: number;
  readonly text: string;
}

/** One packet, with all its records. */
export interface Packet {
  readonly atMs: number;
  /** The address of its sender. */
  readonly source: string;
  readonly records: readonly Answer[];
}

export interface Recording {
  /** The keys of the nodes, by name. */
  readonly dids: { readonly [name: string]: Did };
  readonly moments: readonly Moment[];
  readonly packets: readonly Packet[];
}

export const recording = avahi as unknown as Recording;
