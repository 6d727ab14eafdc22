/**
 * Decides when a node sends mDNS packets on one network, by the timing rules of RFC 6762.
 *
 * - Announcements (section 8.3): four, with pauses of 1, 2 and 4 s. Then none, until something has changed.
 * - Answers (section 6): 20 to 120 ms after the question, so that not all nodes answer at once. An asker can have more
 *   known answers than one packet holds (section 7.2): then 400 to 500 ms.
 * - Questions (section 5.2): the first one after 20 to 120 ms, and then after pauses that double from 1 s up to an
 *   hour.
 * - Neither questions nor records are sent twice in one second.
 */
import type { Cancel } from '#contracts/host.ts';

const SPACING_MS = 1_000;
const ANNOUNCEMENTS = 4;
const QUESTION_PAUSE_MS_MAX = 3_600_000;

/** The clock and the timers of a schedule, and the functions that send. */
export interface ScheduleOptions {
  /** A monotonic clock in milliseconds. */
  readonly now: () => number;
  readonly after: (delayMs: number, run: () => void) => Cancel;
  /** Returns a random number, uniform in [0, 1). */
  readonly random: () => number;
  /** Sends all own records. */
  readonly sendRecords: () => void;
  /** Sends the query for other nodes. */
  readonly sendQuery: () => void;
}

/** The packets of one network, each at its time. */
export interface Schedule {
  /** Announces this node from now on: at the start, and when its records have changed. */
  announce(): void;
  /** Looks for others as at the start. */
  search(): void;
  /** Queries once more, because a cached record expires soon. */
  refresh(): void;
  /** Somebody has asked for this node. */
  asked(asker: string, hasMore: boolean): void;
  /** An asker knows the answer already. */
  satisfied(asker: string): void;
  stop(): void;
}

/** Stands in place of an asker, for an announcement that nobody has asked for. */
const EVERYBODY = '';

/** Sends nothing before one of its methods is called. */
export const createSchedule = (options: ScheduleOptions): Schedule => {
  const { now, after, random } = options;

  /** Merges all pending requests for `run` into one call, and calls it at most once a second. */
  const spaced = (run: () => void) => {
    let ranAtMs = -SPACING_MS;
    let next: { readonly atMs: number; readonly cancel: Cancel } | undefined;
    const runNow = (): void => {
      next = undefined;
      ranAtMs = now();
      run();
    };
    return {
      want(delayMs: number): void {
        const waitMs = Math.max(delayMs, ranAtMs + SPACING_MS - now());
        const atMs = now() + waitMs;
        if (next && next.atMs <= atMs) return;
        next?.cancel();
        if (waitMs <= 0) runNow();
        else next = { atMs, cancel: after(waitMs, runNow) };
      },
      stop(): void {
        next?.cancel();
        next = undefined;
      },
    };
  };

  /** Runs now, and then after pauses that double: `times` in all. */
  const repeated = (run: () => void, pauseMsMax: number) => {
    let cancel: Cancel | undefined;
    const repeat = (pauseMs: number, times: number): void => {
      run();
      const nextMs = Math.min(pauseMs * 2, pauseMsMax);
      cancel = times > 1 ? after(pauseMs, () => repeat(nextMs, times - 1)) : undefined;
    };
    return {
      start(delayMs: number, times: number): void {
        cancel?.();
        if (delayMs === 0) repeat(SPACING_MS, times);
        else cancel = after(delayMs, () => repeat(SPACING_MS, times));
      },
      stop: (): void => cancel?.(),
    };
  };

  const between = (least: number, most: number): number => least + random() * (most - least);

  const waiting = new Set<string>();
  const responses = spaced(() => {
    waiting.clear();
    options.sendRecords();
  });
  const queries = spaced(options.sendQuery);

  const respond = (to: string, delayMs: number): void => {
    waiting.add(to);
    responses.want(delayMs);
  };
  const announcing = repeated(() => respond(EVERYBODY, 0), Infinity);
  const searching = repeated(() => queries.want(0), QUESTION_PAUSE_MS_MAX);

  return {
    announce: () => announcing.start(0, ANNOUNCEMENTS),
    search: () => searching.start(between(20, 120), Infinity),
    refresh: () => queries.want(0),
    asked: (asker, hasMore) => respond(asker, hasMore ? between(400, 500) : between(20, 120)),
    satisfied(asker) {
      if (waiting.delete(asker) && waiting.size === 0) responses.stop();
    },
    stop() {
      for (const each of [announcing, searching, responses, queries]) each.stop();
    },
  };
};
