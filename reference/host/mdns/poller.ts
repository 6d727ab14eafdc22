/** Keeps mDNS going: once a second, it opens the socket if there is none, and follows the computer's networks. */
import { messageOf } from '#contracts/faults.ts';
import type { Cancel, Host } from '#contracts/host.ts';
import type { Search } from '#contracts/surroundings.ts';
import type { ActiveNetworks } from './active-networks.ts';
import { listNetworks } from './interfaces.ts';
import type { Multicast } from './multicast.ts';

/** Listing the networks takes less than a millisecond. */
const POLL_INTERVAL_MS = 1_000;

/** What the poller keeps going, and its callbacks. */
export interface PollerOptions {
  readonly active: ActiveNetworks;
  readonly after: Host['after'];
  /** Opens the socket. If it rejects, the next poll tries again. */
  readonly open: () => Promise<Multicast>;
  /** It is called after each poll that has succeeded. */
  readonly polled: () => void;
  readonly searching: (search: Search) => void;
}

/** Owns the socket, and the timer of the polls. */
export interface Poller {
  /** The socket, while there is one. */
  readonly multicast: Multicast | undefined;
  /** Polls once. It never rejects: `search` has the reason for a failure. */
  poll(): Promise<void>;
  /** Where this node looks for peers, or why it cannot. */
  search(): Search;
  /** Reports the search now, and then before each of the regular polls. */
  start(): void;
  /** Stops the polls and all schedules. It resolves when the last poll is over, and leaves the socket open. */
  stop(): Promise<void>;
  /** Stops too, and forgets the socket. */
  onSocketDied(): void;
}

/** A poller without a socket. Its first poll opens one. */
export const createPoller = ({ active, after, open, polled, searching }: PollerOptions): Poller => {
  let multicast: Multicast | undefined;
  /** Why the last poll failed. */
  let failure: string | undefined;
  let isStopped = false;
  let cancelNextPoll: Cancel | undefined;
  let lastPoll = Promise.resolve();

  const failWith =
    (problem: string) =>
    (error: unknown): undefined => {
      failure = `${problem}: ${messageOf(error)}`;
    };

  const poll = async (): Promise<void> => {
    multicast ??= await open().catch(failWith('mDNS cannot open its port'));
    if (multicast === undefined) return;
    const present = await listNetworks().catch(
      failWith('the system does not tell the networks of this computer'),
    );
    if (present === undefined || isStopped) return;
    failure = undefined;
    active.look(present, multicast);
    polled();
  };

  // While polls fail, the node goes on in the networks that it has.
  const search = (): Search =>
    failure !== undefined && active.all.length === 0
      ? { places: [], reason: failure }
      : active.search();

  const pollAgain = async (): Promise<void> => {
    // Our packets on a network from the last poll have come back by now, so the change is reported once.
    searching(search());
    await poll();
    scheduleNextPoll();
  };
  const scheduleNextPoll = (): void => {
    if (!isStopped) cancelNextPoll = after(POLL_INTERVAL_MS, () => void (lastPoll = pollAgain()));
  };

  const stopTimers = (): void => {
    isStopped = true;
    cancelNextPoll?.();
    for (const { schedule } of active.all) schedule.stop();
  };

  return {
    get multicast() {
      return multicast;
    },
    poll,
    search,
    start() {
      searching(search());
      scheduleNextPoll();
    },
    stop() {
      stopTimers();
      return lastPoll;
    },
    onSocketDied() {
      stopTimers();
      multicast = undefined;
    },
  };
};
