/**
 * Output: what the layers decide is stored first, and then sent and reported.
 *
 *   durable/effect-runner.ts        effects become writes, messages and timers
 *   durable/acknowledging.ts        notes each commit outside of the store too
 *   durable/resume-point-writer.ts  stores what makes the next start quick, and checks what this start skipped
 *   peers/sending.ts                messages become frames for linked peers
 *   peers/conduct-reports.ts        what a peer did wrong is reported to the trust layer
 *   operator/events.ts              events go to watchers, counters and the log
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Verdict } from '#contracts/ledger.ts';
import { createAcknowledging, type Acknowledging } from './durable/acknowledging.ts';
import { createPerformer, type Performer } from './durable/effect-runner.ts';
import { PAGE_RECORDS } from './durable/resume-point.ts';
import { createPointKeeper, type PointKeeper } from './durable/resume-point-writer.ts';
import type { Memory } from './startup.ts';
import type { Metering } from './operator/counters.ts';
import { createTelling, type Telling } from './operator/events.ts';
import type { NodeOptions } from './options.ts';
import { createAllowances, type Allowances } from './peers/byte-quotas.ts';
import { createSending, type Sending } from './peers/sending.ts';
import type { Session } from './peers/session.ts';
import { createDeeds, type Deeds } from './peers/conduct-reports.ts';
import type { Stack } from './stack.ts';

export interface Output {
  /** The session of each linked peer. `peers/peering.ts` changes this map, and messages are sent by it. */
  readonly sessions: Map<Did, Session>;
  /** Peers linked now. */
  readonly peers: () => readonly Did[];
  /** What is noted about the home, the data directory of this node. */
  readonly home: Acknowledging;
  readonly metering: Metering;
  readonly deeds: Deeds;
  readonly telling: Telling;
  readonly allowances: Allowances;
  readonly sending: Sending;
  readonly performer: Performer;
  readonly pointKeeper: PointKeeper;
}

export const createOutput = (
  { host, signer, notes, pageRecords = PAGE_RECORDS }: NodeOptions,
  stack: Stack,
  { gossips, attestations, repairs, point }: Memory,
  metering: Metering,
): Output => {
  const { store, ledger, trust } = stack;
  const { monotonic } = host;
  const home = createAcknowledging(host.store, notes, store.tallies);
  home.repair(repairs);

  const verdict = (id: RecordId): Verdict | undefined => ledger.verdict(id);
  const deeds = createDeeds({ self: signer.did, trust, monotonic, verdict });
  const telling = createTelling({ host, metering, deeds });
  const { tell, count } = telling;

  const sessions = new Map<Did, Session>();
  const allowances = createAllowances(trust);
  const session = (peer: Did): Session | undefined => sessions.get(peer);
  const sending = createSending({ ...stack, metering, allowances, monotonic, session });

  const performer = createPerformer({
    ...stack,
    host,
    gossips,
    tell,
    count,
    merged: metering.merged,
    commit: home.commit,
    send: sending.sendInParts,
    attested: attestations.delivered,
    failed(error) {
      // It ends the node, and the command that runs it ends with this reason.
      host.log('debug', 'store_failed', { reason: error.message });
      tell({ event: 'failed', reason: error.message });
    },
  });
  const pointKeeper = createPointKeeper({
    ...stack,
    self: signer.did,
    host,
    gossips,
    point,
    pageRecords,
    write: performer.write,
    telling,
  });
  const peers = (): readonly Did[] => [...sessions.keys()].sort();
  return {
    sessions,
    peers,
    home,
    metering,
    deeds,
    telling,
    allowances,
    sending,
    performer,
    pointKeeper,
  };
};
