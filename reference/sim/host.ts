/**
 * The `Host` of a node in the simulator: virtual time, seeded random numbers, and a simulated disk and network.
 *
 * The wall clock is virtual time plus an offset that a test may change at any moment, backwards too. It may also stand
 * still. Neither affects timers or the monotonic clock. `halt` simulates the end of the process, after which no timer
 * of the node fires. The caller must crash the disk and the network separately.
 */
import type { DurableStore, Host, LogLevel } from '#contracts/host.ts';
import { noTelemetry, type Telemetry } from '#contracts/telemetry.ts';
import type { Transport } from '#contracts/transport.ts';
import type { Random } from './random.ts';
import type { Scheduler } from './scheduler.ts';

/** One line of a simulated node's log. */
export interface LogLine {
  /** The virtual time without the node's clock offset, so that the lines of several nodes can be sorted by it. */
  readonly timeMs: number;
  readonly level: LogLevel;
  readonly event: string;
  readonly fields: { readonly [name: string]: unknown };
}

export interface SimulatedHostOptions {
  readonly scheduler: Scheduler;
  /** The node's own random stream. The host forks one stream from it for each purpose. */
  readonly random: Random;
  readonly store: DurableStore;
  readonly transport: Transport;
  /** Receives the node's metrics. By default nothing is counted. */
  readonly telemetry?: Telemetry;
  /** How far the node's wall clock is ahead of virtual time. The default is 0. */
  readonly clockOffsetMs?: number;
  /** Receives the node's log lines. By default they are dropped. */
  readonly log?: (line: LogLine) => void;
}

export interface SimulatedHost extends Host {
  /** Sets how far the wall clock is ahead of virtual time. With a negative offset it is behind. */
  setClockOffset(clockOffsetMs: number): void;
  /** The wall clock stands still, or runs again from where it would be. */
  freezeClock(isFrozen: boolean): void;
  /** Timers that were set and have neither fired nor been cancelled. */
  readonly timers: number;
  /** The process is gone: no timer fires any more, none can be set, nothing is logged. */
  halt(): void;
}

export const createSimulatedHost = (options: SimulatedHostOptions): SimulatedHost => {
  const { scheduler, store, transport, log, telemetry = noTelemetry } = options;
  const chance = options.random.fork('random');
  const bytes = options.random.fork('bytes');
  const startMs = scheduler.now();
  let clockOffsetMs = options.clockOffsetMs ?? 0;
  let frozenAtMs: number | undefined;
  let timers = 0;
  let halted = false;

  // A wall clock counts whole milliseconds; virtual time has fractions.
  const wallMs = (): number => Math.floor(scheduler.now() + clockOffsetMs);

  return {
    store,
    transport,
    telemetry,
    now: () => frozenAtMs ?? wallMs(),
    nowMsMin: 0, // Virtual time begins before this version of the kit was made.
    monotonic: () => scheduler.now() - startMs,
    random: chance.next,
    randomBytes: bytes.bytes,
    after(delayMs, run) {
      let isSet = true;
      const unset = (): void => {
        if (isSet) timers -= 1;
        isSet = false;
      };
      timers += 1;
      const cancel = scheduler.after(delayMs, () => {
        unset();
        if (!halted) run();
      });
      return () => {
        unset();
        cancel();
      };
    },
    log(level, event, fields = {}) {
      if (!halted) log?.({ timeMs: scheduler.now(), level, event, fields });
    },
    setClockOffset(offsetMs) {
      clockOffsetMs = offsetMs;
    },
    freezeClock(isFrozen) {
      frozenAtMs = isFrozen ? wallMs() : undefined;
    },
    get timers() {
      return timers;
    },
    halt() {
      halted = true;
    },
  };
};
