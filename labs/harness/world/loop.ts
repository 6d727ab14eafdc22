/**
 * The event loop of a simulated network. Messages in transit arrive first, in the order in which they were sent. Then
 * the clock advances to the next event that is due: a delayed message, or a timer.
 */
import type { InFlight, Network } from './network.ts';

/** The part of a simulated node that the loop needs. */
export interface Process {
  /** When each timer runs out, by its name. */
  readonly timers: ReadonlyMap<string, number>;
  /** Fires this timer. */
  elapse(timer: string): void;
}

interface Timer {
  readonly name: string;
  readonly atMs: number;
}

/** The timer that runs out next. */
export const nextTimer = ({ timers }: Process): Timer | undefined => {
  let next: Timer | undefined;
  for (const [name, atMs] of timers) if (!next || atMs < next.atMs) next = { name, atMs };
  return next;
};

export interface Loop {
  /** Delivers messages until none is in transit. Returns false if the nodes never stop sending. */
  settle(): boolean;
  /** Lets this much time pass, or less if the nodes never stop sending. */
  wait(milliseconds: number): void;
  /** Whether the nodes never stop sending. Nothing more can be played then. */
  readonly endless: boolean;
}

export interface LoopOptions<Message> {
  readonly timeline: { nowMs: number };
  readonly network: Pick<Network<Message, unknown>, 'next' | 'nextLate' | 'takeLate'>;
  /** Returns the nodes that are running. The timers of a stopped node do not fire. */
  readonly running: () => readonly Process[];
  readonly deliver: (inFlight: InFlight<Message>) => void;
  /** More than `acts` messages and timers within `withinMs` mean that the nodes never stop sending. */
  readonly limit: { readonly acts: number; readonly withinMs: number };
}

interface Due {
  readonly atMs: number;
  readonly happen: () => void;
}

export const createLoop = <Message>({
  timeline,
  network,
  running,
  deliver,
  limit,
}: LoopOptions<Message>): Loop => {
  let acts = { sinceMs: 0, count: 0 };
  let endless = false;

  const countAct = (): void => {
    if (timeline.nowMs - acts.sinceMs > limit.withinMs)
      acts = { sinceMs: timeline.nowMs, count: 0 };
    acts.count += 1;
    endless ||= acts.count > limit.acts;
  };

  const settle = (): boolean => {
    for (let inFlight = network.next(); inFlight; inFlight = network.next()) {
      deliver(inFlight);
      countAct();
      if (endless) break;
    }
    return !endless;
  };

  /**
   * Returns the next event that is due. At equal times, a message comes before timers, and timers come in the order of
   * the nodes.
   */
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
      const timer = nextTimer(member);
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
