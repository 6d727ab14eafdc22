/**
 * Assembles the output side of a node: the effects of the layers are stored first, and then sent and reported.
 *
 *   durable/effect-runner.ts        turns effects into writes, messages and timers
 *   durable/acknowledging.ts        also records each commit outside the store
 *   durable/resume-point-writer.ts  stores state for a quick start, and checks the records that this start skipped
 *   peers/sending.ts                turns messages into frames for connected peers
 *   peers/pacing.ts                 keeps the messages within the rate limits of the peers
 *   peers/conduct-reports.ts        reports a peer's misbehaviour to the trust layer
 *   operator/events.ts              passes events to watchers, counters and the log
 */
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { Content } from '#contracts/content.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Frames } from '#contracts/frames.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Quarantine } from '#contracts/quarantine.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { Attestations } from './authoring/attestations.ts';
import type { Ledgers } from './currencies/ledgers.ts';
import { createAcknowledging, type Acknowledging } from './durable/acknowledging.ts';
import { createEffectRunner, type EffectRunner } from './durable/effect-runner.ts';
import type { RecordStore } from './durable/record-store.ts';
import { PAGE_RECORDS, type ResumePoint } from './durable/resume-point.ts';
import { createResumePointWriter, type ResumePointWriter } from './durable/resume-point-writer.ts';
import type { Counters } from './operator/counters.ts';
import { createEvents, type Events } from './operator/events.ts';
import { createByteQuotas, type ByteQuotas } from './peers/byte-quotas.ts';
import { createConductReports, type ConductReports } from './peers/conduct-reports.ts';
import { createPacing, type Pacing } from './peers/pacing.ts';
import { createSending, type Sending } from './peers/sending.ts';
import type { Session } from './peers/session.ts';
import type { Gossips } from './topics/gossips.ts';

export interface OutputOptions {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'now' | 'monotonic' | 'log' | 'store'>;
  readonly counters: Counters;
  readonly notes: HomeNotes | undefined;
  /** The number of records in a page of the resume point. Default: `PAGE_RECORDS`. */
  readonly pageRecords: number | undefined;
  readonly content: Pick<Content, 'hash'>;
  readonly frames: Pick<Frames, 'encode'>;
  readonly store: RecordStore;
  readonly ledger: Ledgers;
  readonly council: Pick<CouncilLayer, 'add' | 'entryAdded'>;
  readonly trust: Pick<TrustLayer, 'budget' | 'classOf' | 'mayRead' | 'noted'>;
  readonly quarantine: Quarantine;
  readonly gossips: Gossips;
  readonly attestations: Pick<Attestations, 'onDelivered'>;
  /** Writes for the first commit, which repair the store. */
  readonly repairs: readonly Write[];
  /** The point from which the layers resumed. Undefined if all records were read. */
  readonly point: ResumePoint | undefined;
}

export interface Output {
  /** The session of each connected peer. `peers/peering.ts` updates this map, and sending looks sessions up in it. */
  readonly sessions: Map<Did, Session>;
  /** The peers that are currently connected, sorted. */
  readonly peers: () => readonly Did[];
  /** The bookkeeping about this node's data directory (its "home"), which is kept outside the store. */
  readonly home: Acknowledging;
  readonly conductReports: ConductReports;
  readonly events: Events;
  readonly byteQuotas: ByteQuotas;
  readonly pacing: Pacing;
  readonly sending: Sending;
  readonly effectRunner: EffectRunner;
  readonly resumePointWriter: ResumePointWriter;
}

export const createOutput = (options: OutputOptions): Output => {
  const { self, host, counters, notes, pageRecords = PAGE_RECORDS } = options;
  const { content, frames, store, ledger, council, trust, quarantine } = options;
  const { gossips, attestations, repairs, point } = options;
  const { monotonic } = host;

  // Output to the operator and to the trust layer.
  const conductReports = createConductReports({
    self,
    trust,
    monotonic,
    verdict: (id) => ledger.verdict(id),
  });
  const events = createEvents({ host, counters, conductReports });

  // Output to peers.
  const sessions = new Map<Did, Session>();
  const peers = (): readonly Did[] => [...sessions.keys()].sort();
  const session = (peer: Did): Session | undefined => sessions.get(peer);
  const byteQuotas = createByteQuotas(trust);
  const pacing = createPacing({
    host,
    classAt(peer) {
      if (!ledger.isGranted(self)) return 'Isolated';
      // This estimates our trust class at the peer. Trust is usually mutual, and a grant of credit gives at least
      // Known.
      const mutual = trust.classOf(peer);
      return mutual === 'Isolated' ? 'Known' : mutual;
    },
  });
  const sending = createSending({
    frames,
    counters,
    trust,
    byteQuotas,
    pacing,
    monotonic,
    session,
  });

  // Output to the store, which comes before the two kinds above.
  const home = createAcknowledging(self, host.store, notes, store.tallies);
  home.queueRepairs(repairs);
  const effectRunner = createEffectRunner({
    host,
    gossips,
    ledger,
    council,
    quarantine,
    store,
    commit: home.commit,
    send: sending.sendFragmented,
    emit: events.emit,
    count: events.count,
    onDelivered: attestations.onDelivered,
    onMerged: counters.onMerged,
    onFailure(error) {
      // The event stops the node, and the command that runs the node exits with this reason.
      host.log('debug', 'store_failed', { reason: error.message });
      events.emit({ event: 'failed', reason: error.message });
    },
  });
  const resumePointWriter = createResumePointWriter({
    self,
    host,
    content,
    store,
    ledger,
    gossips,
    point,
    pageRecords,
    write: effectRunner.write,
    events,
  });

  return {
    sessions,
    peers,
    home,
    conductReports,
    events,
    byteQuotas,
    pacing,
    sending,
    effectRunner,
    resumePointWriter,
  };
};
