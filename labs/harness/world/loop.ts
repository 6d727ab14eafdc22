/**
 * The loop of a world: messages under way arrive first, in the order in which they were sent. Then the clock
 * goes on to what is due next: a message that comes late, or a timer.
 */
import type { InFlight, Network } from './network.ts';

/** What the loop needs of a member. */
export interface Process {
  /** When each timer runs out, by its name. */
  readonly timers: ReadonlyMap<string, number>;
  /** This timer runs out. */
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
  /** Delivers messages until none is under way; false if that has no end. */
  settle(): boolean;
  /** Lets so much time pass; less if the members never stop sending. */
  wait(milliseconds: number): void;
  /** The members never stop sending: nothing more can be played. */
  readonly endless: boolean;
}

export interface LoopOptions<Message> {
  readonly timeline: { nowMs: number };
  readonly network: Pick<Network<Message, unknown>, 'next' | 'nextLate' | 'takeLate'>;
  /** Members that run: the timers of a stopped one do not. */
  readonly running: () => readonly Process[];
  readonly deliver: (inFlight: InFlight<Message>) => void;
  /** With more messages and timers than this, the members never stop sending. */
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
