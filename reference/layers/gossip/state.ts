/** The state of gossip for one topic. The other files of the layer share it. */
import type { GossipOptions } from '#contracts/gossip.ts';
import { createFeeders, type Feeders } from './feeders/feeders.ts';
import { createPeers, type GossipPeers } from './peers.ts';
import { createActivePull, type ActivePull } from './pull/active-pull.ts';
import { createDigestTimer, type DigestTimer } from './pull/digest-timer.ts';
import { createWindowLog } from './retention/window-log.ts';
import { createWindow, type Window } from './retention/window.ts';
import { create as createLog, type Log } from './topic-log.ts';
import { createWaitingRoom, type WaitingRoom } from './waiting.ts';
import { createWantList, type WantList } from './want-list.ts';

export interface GossipState {
  /** The records that this node holds. */
  readonly log: Log;
  /** The records whose ancestors are missing. */
  readonly waiting: WaitingRoom;
  /** The ids that this node requests. */
  readonly wantList: WantList;
  readonly peers: GossipPeers;
  readonly activePull: ActivePull;
  readonly digestTimer: DigestTimer;
  readonly feeders: Feeders;
  /** Undefined in a topic that keeps every record. */
  readonly window: Window | undefined;
}

export const createState = (options: GossipOptions): GossipState => {
  const { topic, reconciliation, random, settings } = options;
  const windowLog = options.window && createWindowLog(topic);
  const peers = createPeers(settings);
  return {
    log: windowLog ?? createLog(topic, reconciliation.index?.()),
    waiting: createWaitingRoom(settings.waitingMax),
    wantList: createWantList(settings.requestRetryMs),
    peers,
    activePull: createActivePull(settings.pullTimeoutMs),
    digestTimer: createDigestTimer(settings, random),
    feeders: createFeeders(peers, random),
    window: options.window && windowLog && createWindow(options.window, windowLog),
  };
};
