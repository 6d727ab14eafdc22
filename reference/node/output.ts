/**
 * Output: what the layers decide is stored first, and then sent and reported.
 *
 *   durable/effect-runner.ts        effects become writes, messages and timers
 *   durable/acknowledging.ts        notes each commit outside of the store too
 *   durable/resume-point-writer.ts  stores what makes the next start quick, and checks what this start skipped
 *   peers/sending.ts                messages become frames for linked peers
 *   peers/pacing.ts                 they are sent no faster than the peers take them
 *   peers/conduct-reports.ts        what a peer did wrong is reported to the trust layer
 *   operator/events.ts              events go to watchers, counters and the log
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
  /** Records in a page of the resume point; undefined for the usual number. */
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
  /** The session of each linked peer. `peers/peering.ts` changes this map, and messages are sent by it. */
  readonly sessions: Map<Did, Session>;
  /** Peers linked now. */
  readonly peers: () => readonly Did[];
  /** What is noted about the home, the data directory of this node. */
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

  // To the operator, and to the trust layer.
  const conductReports = createConductReports({
    self,
    trust,
    monotonic,
    verdict: (id) => ledger.verdict(id),
  });
  const events = createEvents({ host, counters, conductReports });

  // To peers.
  const sessions = new Map<Did, Session>();
  const peers = (): readonly Did[] => [...sessions.keys()].sort();
  const session = (peer: Did): Session | undefined => sessions.get(peer);
  const byteQuotas = createByteQuotas(trust);
  const pacing = createPacing({
    host,
    classAt(peer) {
      if (!ledger.isGranted(self)) return 'Isolated';
      // Trust is mutual as a rule, and a grant gives at least Known.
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

  // To the store, and then to both of the above.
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
      // It ends the node, and the command that runs it ends with this reason.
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
