/**
 * The loop of a world: messages under way arrive first, in the order in which they were sent. Then the clock
 * goes on to what is due next: a message that comes late, or a timer.
 */
import type { Member } from './member.ts';
import type { InFlightMessage, WorldNetwork } from './network.ts';
import type { Timeline } from './timeline.ts';

/** With more messages and timers than this within ten seconds, the members never stop sending. */
const ACTS_MAX = 2_000;
const ACTS_MS = 10_000;

export interface Loop {
  /** Delivers messages until none is under way; false if that has no end. */
  settle(): boolean;
  /** Lets so much time pass; less if the members never stop sending. */
  wait(milliseconds: number): void;
  /** The members never stop sending: nothing more can be played. */
  readonly endless: boolean;
}

export interface LoopOptions {
  readonly timeline: Timeline;
  readonly network: Pick<WorldNetwork, 'next' | 'nextLate' | 'takeLate'>;
  /** Members that run: the timers of a stopped one do not. */
  readonly running: () => readonly Member[];
  readonly deliver: (inFlight: InFlightMessage) => void;
}

interface Due {
  readonly atMs: number;
  readonly happen: () => void;
}

export const createLoop = ({ timeline, network, running, deliver }: LoopOptions): Loop => {
  let acts = { sinceMs: 0, count: 0 };
  let endless = false;

  const countAct = (): void => {
    if (timeline.nowMs - acts.sinceMs > ACTS_MS) acts = { sinceMs: timeline.nowMs, count: 0 };
    acts.count += 1;
    endless ||= acts.count > ACTS_MAX;
  };

  const settle = (): boolean => {
    for (let inFlight = network.next(); inFlight; inFlight = network.next()) {
      deliver(inFlight);
      countAct();
      if (endless) break;
    }
    return !endless;
  };

  /** Of what is due at the same time, a message comes before timers, and timers in the order of members. */
  const nextDue = (): Due | undefined => {
    const inFlight = network.nextLate();
    let next: Due | undefined = inFlight && {
      atMs: inFlight.atMs,
      happen() {
        network.takeLate();
        deliver(inFlight);
      },
    };
    for (const member of running()) {
      const timer = member.nextTimer();
      if (!timer || (next && next.atMs <= timer.atMs)) continue;
      next = {
        atMs: timer.atMs,
        happen() {
          countAct();
          member.elapse(timer.name);
        },
      };
    }
    return next;
  };

  return {
    settle,
    wait(milliseconds) {
      const untilMs = timeline.nowMs + milliseconds;
      for (let next = nextDue(); next && next.atMs <= untilMs; next = nextDue()) {
        timeline.nowMs = next.atMs;
        next.happen();
        if (!settle()) return;
      }
      timeline.nowMs = untilMs;
    },
    get endless() {
      return endless;
    },
  };
};
