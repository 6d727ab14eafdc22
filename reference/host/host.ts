/**
 * Implements the contract `Host` for a real node: the wall clock, the system's randomness, timers, a log, and other
 * cores for signatures.
 *
 * Timers alone do not keep the process alive: listeners and connections do, and a node without them has nothing to wait
 * for. `halt` cancels all timers, so that a stopped node leaves nothing behind.
 *
 * The log has one JSON object in each line: `{"time":...,"level":...,"event":...}` and the event's own fields. Logging
 * never throws: a value that JSON cannot represent is written as text, and a log that cannot be written is dropped,
 * because a full disk must not stop a node that could still serve from memory.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { messageOf } from '#contracts/faults.ts';
import type { DurableStore, Host, LogLevel } from '#contracts/host.ts';
import { noTelemetry, type Telemetry } from '#contracts/telemetry.ts';
import type { Transport } from '#contracts/transport.ts';
import { createLogRate } from './log-rate.ts';
import { signatureThreads } from './signature-threads.ts';

/** Where lines of the log go. */
export interface LogSink {
  /** Takes one line, its end included. */
  write(line: string): void;
  /** Resolves when all lines are written, or cannot be. */
  close(): Promise<void>;
}

/** What a host is made of. */
export interface HostOptions {
  readonly store: DurableStore;
  readonly transport: Transport;
  readonly log: LogSink;
  /** By default, nothing is counted. */
  readonly telemetry?: Telemetry;
  /** Lines below this level are not written. The default is `info`. */
  readonly logLevelMin?: LogLevel;
}

/** A host that can be stopped. */
export interface RealHost extends Host {
  /** No timer fires any more. The store, the transport and the log are closed by their owner. */
  halt(): void;
}

const LOG_LEVELS: readonly LogLevel[] = ['debug', 'info', 'warn', 'error'];
/** The most bytes that wait for a slow disk. Further lines are dropped and counted. */
const LOG_WAITING_BYTES_MAX = 1_048_576;
/** The longest delay, 24.8 days. Above it, Node's timers overflow and fire at once. */
const TIMER_MS_MAX = 2_147_483_647;
/** One system call serves many draws. A draw then takes 50 ns in place of 3 000, measured on Node 20. */
const RANDOM_POOL_BYTES = 3_072;
const RANDOM_DRAW_BYTES = 6;

/** Makes the host of a real node. */
export const createHost = (options: HostOptions): RealHost => {
  const { store, transport, telemetry = noTelemetry, log: sink, logLevelMin = 'info' } = options;
  const threshold = LOG_LEVELS.indexOf(logLevelMin);
  const timers = new Set<NodeJS.Timeout>();
  const rate = createLogRate();
  let halted = false;

  return {
    store,
    transport,
    telemetry,
    checkAhead: signatureThreads,
    now: () => Date.now(),
    monotonic: () => performance.now(),
    random: createRandomDraw(),
    randomBytes: (length) => new Uint8Array(randomBytes(length)),
    after(delayMs, run) {
      assert(delayMs >= 0 && delayMs <= TIMER_MS_MAX, `no timer can wait ${delayMs} ms`);
      if (halted) return () => undefined;
      const timer = setTimeout(() => {
        timers.delete(timer);
        run();
      }, delayMs);
      timer.unref();
      timers.add(timer);
      return () => {
        clearTimeout(timer);
        timers.delete(timer);
      };
    },
    log(level, event, fields = {}) {
      if (LOG_LEVELS.indexOf(level) < threshold) return;
      const admitted = rate.admit(performance.now(), event);
      if (!admitted) return;
      const more = admitted.leftOut > 0 ? { leftOut: admitted.leftOut } : {};
      sink.write(logLine({ time: new Date().toISOString(), level, event }, { ...fields, ...more }));
    },
    halt() {
      halted = true;
      for (const timer of timers) clearTimeout(timer);
      timers.clear();
    },
  };
};

/** Appends to this file, or writes to stderr without one. An error of the file is reported on stderr, once. */
export const openLog = (path?: string): LogSink => {
  if (path === undefined) {
    return { write: (line) => void process.stderr.write(line), close: () => Promise.resolve() };
  }
  const stream = createWriteStream(path, { flags: 'a' });
  let dropped = 0;
  stream.on('error', (error) => {
    process.stderr.write(`the log ${path} cannot be written: ${error.message}\n`);
  });
  return {
    write(line) {
      if (stream.destroyed || stream.writableEnded) return;
      if (stream.writableLength > LOG_WAITING_BYTES_MAX) {
        dropped += 1;
        return;
      }
      if (dropped > 0) stream.write(`${JSON.stringify({ event: 'log_lines_dropped', dropped })}\n`);
      dropped = 0;
      stream.write(line);
    },
    close: () =>
      new Promise((resolve) => {
        if (stream.closed) return resolve();
        stream.once('close', resolve);
        stream.end();
      }),
  };
};

/** Makes a generator of 48-bit numbers, uniform in [0, 1). Nobody outside can guess which peers a node will choose. */
const createRandomDraw = (): (() => number) => {
  let pool = randomBytes(RANDOM_POOL_BYTES);
  let used = 0;
  return () => {
    if (used === RANDOM_POOL_BYTES) {
      pool = randomBytes(RANDOM_POOL_BYTES);
      used = 0;
    }
    const draw = pool.readUIntBE(used, RANDOM_DRAW_BYTES);
    used += RANDOM_DRAW_BYTES;
    return draw / 2 ** (8 * RANDOM_DRAW_BYTES);
  };
};

/**
 * Formats a line. `fields` cannot override the three fields of `head`. A value that JSON cannot represent becomes text.
 */
const logLine = (head: object, fields: { readonly [name: string]: unknown }): string => {
  try {
    return `${JSON.stringify({ ...head, ...fields, ...head }, replace)}\n`;
  } catch (error) {
    return `${JSON.stringify({ ...head, unprintable: messageOf(error) })}\n`;
  }
};

const replace = (_name: string, value: unknown): unknown => {
  if (typeof value === 'bigint') return value.toString();
  return value instanceof Error ? value.message : value;
};
