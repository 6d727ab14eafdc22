/**
 * The supervisor: opens, restarts and closes the components of a node, as the state machine in `supervision.ts`
 * decides, and enforces the time limits.
 *
 * It has no timers of its own: `after` and `now` are given, so a test drives it in virtual time. A shutdown has one
 * time budget for everything. Each operation may take half of what is left, and is skipped after that, so that one
 * component that hangs cannot keep another from closing. Of 5 s, the first to hang gets 2.5, the second 1.25, and a
 * healthy one after ten of them still has 2 ms.
 */
import type { Cancel } from '#contracts/host.ts';
import { messageOf } from '#contracts/faults.ts';
import type { Component } from './component.ts';
import { createSupervision, type SupervisionAction, type SupervisionEvent } from './supervision.ts';

/** The result of a shutdown. */
export interface Ending {
  /** The error of the component that caused the shutdown, or undefined if the shutdown was requested. */
  readonly cause: Error | undefined;
  /** The components that were skipped, because they did not open or close in time. Something may still be open. */
  readonly overdue: readonly string[];
}

/** What a supervisor is given. */
export interface SupervisorOptions {
  /** The components, in the order in which they open. */
  readonly components: readonly Component<unknown>[];
  readonly after: (delayMs: number, run: () => void) => Cancel;
  /** A monotonic clock in milliseconds. */
  readonly now: () => number;
  /** The time budget for the whole shutdown. */
  readonly endMsMax: number;
  /** Receives each event, with a `reason` if something failed. */
  readonly tell: (event: SupervisionEvent, reason: string | undefined) => void;
}

/** Opens and closes all components of a process. */
export interface Supervisor {
  /** Opens everything. Resolves to `ended` if that failed or was stopped: everything is closed again then. */
  start(): Promise<'running' | 'ended'>;
  /** Closes everything, in whatever phase; resolves when that is done. Safe to call twice. */
  stop(): Promise<Ending>;
  /** Resolves once, when everything is closed, whatever ended it. */
  readonly ended: Promise<Ending>;
}

/** A start or stop under way. */
interface Operation {
  /** Skips the operation if it takes longer than this from now. */
  limit(ms: number): void;
}

/** Makes a supervisor that has opened nothing. */
export const createSupervisor = (options: SupervisorOptions): Supervisor => {
  const { after, now, endMsMax, tell } = options;
  const components = new Map(options.components.map((each) => [each.name, each]));
  const supervision = createSupervision(options.components);
  const rests = new Map<string, Cancel>();
  const overdue = new Set<string>();
  /** The last error of each component that failed. */
  const errors = new Map<string, Error>();
  const leave = new AbortController();
  let underWay: Operation | undefined;
  let endAtMs: number | undefined;
  let cause: Error | undefined;

  const { promise: ended, resolve: hasEnded } = Promise.withResolvers<Ending>();
  const { promise: started, resolve: hasStarted } = Promise.withResolvers<'running' | 'ended'>();

  /** The time limit of an operation. The first start has none, because it may wait for a person. */
  const allowedMs = (action: 'start' | 'stop'): number | undefined => {
    if (endAtMs !== undefined) return Math.max(0, (endAtMs - now()) / 2);
    return supervision.phase === 'starting' && action === 'start' ? undefined : endMsMax / 2;
  };

  /**
   * Runs one start or stop. Exactly one of `done` and `failed` is called. A value that arrives after the time limit
   * goes to `late`.
   */
  const operate = <Value>(
    name: string,
    action: 'start' | 'stop',
    work: Promise<Value>,
    done: (value: Value) => void,
    failed: (error: Error) => void,
    late: (value: Value) => void,
  ): void => {
    let isOpen = true;
    let cancel: Cancel | undefined;
    const settle = (then: () => void): void => {
      isOpen = false;
      cancel?.();
      underWay = undefined;
      then();
    };
    const passOver = (): void => {
      overdue.add(name);
      settle(() => failed(new Error(`${name} did not ${action} in time`)));
    };
    underWay = {
      limit(ms) {
        cancel?.();
        cancel = after(ms, passOver);
      },
    };
    const ms = allowedMs(action);
    if (ms !== undefined) underWay.limit(ms);
    work.then(
      (value) => (isOpen ? settle(() => done(value)) : late(value)),
      (error: unknown) => {
        if (isOpen)
          settle(() => failed(error instanceof Error ? error : new Error(messageOf(error))));
      },
    );
  };

  const start = (name: string): void => {
    const component = components.get(name)!;
    let isUp = false;
    let death: Error | undefined;
    const die = (reason: Error): void => {
      if (death) return;
      death = reason;
      if (isUp) bury();
    };
    const bury = (): void => {
      errors.set(name, death!);
      perform(supervision.failed(now(), name));
    };
    operate(
      name,
      'start',
      component.open(die, leave.signal),
      (value) => {
        component.take(value);
        isUp = true;
        perform(supervision.done());
        if (death) bury();
      },
      (error) => {
        errors.set(name, error);
        perform(supervision.broke(now()));
      },
      (value) => void component.discard(value).catch(() => undefined),
    );
  };

  const stop = (name: string): void => {
    const component = components.get(name)!;
    const done = (): void => perform(supervision.done());
    // A failure to close is ignored, because the other components must still be closed.
    operate(name, 'stop', component.close(), done, done, () => undefined);
  };

  const rest = (name: string, delayMs: number): void => {
    const cancel = after(delayMs, () => {
      rests.delete(name);
      perform(supervision.rested(name));
    });
    rests.set(name, cancel);
  };

  /** Handles an event of the state machine: resolves the promises, and starts the time budget of the shutdown. */
  const hear = (event: SupervisionEvent): void => {
    switch (event.event) {
      case 'running':
        hasStarted('running');
        break;
      case 'ending':
        endAtMs = now() + endMsMax;
        cause = event.because === undefined ? undefined : errors.get(event.because);
        for (const cancel of rests.values()) cancel();
        rests.clear();
        leave.abort();
        underWay?.limit(endMsMax / 2);
        break;
      case 'ended':
        hasEnded({ cause, overdue: [...overdue] });
        hasStarted('ended');
        break;
      default:
        break;
    }
    const name = 'name' in event ? event.name : undefined;
    const failed = event.event === 'failed' || event.event === 'lost';
    tell(event, failed && name !== undefined ? errors.get(name)?.message : undefined);
  };

  const perform = (actions: readonly SupervisionAction[]): void => {
    for (const action of actions) {
      switch (action.action) {
        case 'start':
          start(action.name);
          break;
        case 'stop':
          stop(action.name);
          break;
        case 'rest':
          rest(action.name, action.delayMs);
          break;
        case 'tell': {
          const { action: _, ...event } = action;
          hear(event);
          break;
        }
      }
    }
  };

  return {
    ended,
    start() {
      // An earlier call of `stop` may have ended it already.
      if (supervision.phase === 'idle') perform(supervision.begin());
      return started;
    },
    stop() {
      perform(supervision.end());
      return ended;
    },
  };
};
