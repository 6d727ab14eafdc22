/**
 * The state machine of the supervisor: decides which component of a node to start, stop or wait for next. It opens
 * nothing itself and has no clock. Its inputs are finished operations, failures and the time, and its outputs are
 * actions.
 *
 * One operation runs at a time. Components start in the order of the list, and stop in reverse. A component that fails
 * is stopped with those that need it, and restarted after a pause, a bounded number of times in a window of time. After
 * that it is given up, and its `whenLost` decides whether the node goes on without it, or ends.
 */
import assert from 'node:assert/strict';

/** How often and how fast a component that failed is restarted. */
export interface RestartPolicy {
  /** The pause before the first restart. It doubles with each failure in the window. */
  readonly restMsMin: number;
  readonly restMsMax: number;
  /** The most restarts within the window. At one more failure, the component is given up. */
  readonly restartsMax: number;
  /** How long a failure is remembered. */
  readonly windowMs: number;
}

/** The facts about a component that the state machine needs. */
export interface Declaration {
  readonly name: string;
  /** Components earlier in the list without which it cannot be up. */
  readonly needs: readonly string[];
  /** If it is undefined, the component is not restarted. */
  readonly restart: RestartPolicy | undefined;
  /** Whether the node ends or goes on if the component is given up. */
  readonly whenLost: 'end' | 'go_on';
}

/** The events that an observer receives. */
export type SupervisionEvent =
  | { readonly event: 'up' | 'down' | 'failed' | 'lost'; readonly name: string }
  | { readonly event: 'resting'; readonly name: string; readonly delayMs: number }
  /** Everything that can be up is up. This is reported once. */
  | { readonly event: 'running' }
  /** Everything goes down, on request or because of this component. This is reported once. */
  | { readonly event: 'ending'; readonly because: string | undefined }
  /** Everything is down. This is reported once, as the last event. */
  | { readonly event: 'ended' };

/** What is to be done now. */
export type SupervisionAction =
  /** Answer with `done` or `broke`. */
  | { readonly action: 'start' | 'stop'; readonly name: string }
  /** Call `rested` after `delayMs`. */
  | { readonly action: 'rest'; readonly name: string; readonly delayMs: number }
  | ({ readonly action: 'tell' } & SupervisionEvent);

type Actions = readonly SupervisionAction[];

/** Decides which component starts or stops next. Each function takes what has happened, and returns what is to be done. */
export interface Supervision {
  begin(): Actions;
  /** The start or stop under way is done. */
  done(): Actions;
  /** The start under way failed, and left nothing open. */
  broke(nowMs: number): Actions;
  /** A component that was up has failed. It is still stopped, so that it releases its resources. */
  failed(nowMs: number, name: string): Actions;
  rested(name: string): Actions;
  /** Takes everything down. Safe to call twice, and at any moment. */
  end(): Actions;
  readonly phase: Phase;
}

/** `starting` is only the first start, and not the restart of a component. */
export type Phase = 'idle' | 'starting' | 'running' | 'ending' | 'ended';

/** In the state `failed`, a component has failed and must still be stopped. */
type State = 'down' | 'starting' | 'up' | 'failed' | 'stopping' | 'resting' | 'lost';

interface Component extends Declaration {
  state: State;
  /** The state that it gets once it is stopped. */
  next: 'down' | 'resting' | 'lost';
  /** The times of the failures that are remembered. */
  deaths: readonly number[];
}

const check = (declarations: readonly Declaration[]): void => {
  const earlier = new Map<string, Declaration>();
  for (const declaration of declarations) {
    const { name, needs, whenLost } = declaration;
    assert(!earlier.has(name), `two components are called ${name}`);
    for (const need of needs) {
      const needed = earlier.get(need);
      assert(needed, `${name} needs ${need}, which does not come before it`);
      assert(
        whenLost === 'go_on' || needed.whenLost === 'end',
        `${name} is essential, but needs ${need}, which is optional`,
      );
    }
    earlier.set(name, declaration);
  }
};

const restMsOf = ({ restMsMin, restMsMax }: RestartPolicy, deaths: number): number =>
  Math.min(restMsMax, restMsMin * 2 ** (deaths - 1));

/** Makes the state machine. The components start in the order of the list. */
export const createSupervision = (declarations: readonly Declaration[]): Supervision => {
  check(declarations);
  // The fields are copied by name, because a real component has more than its declaration.
  const components = declarations.map(({ name, needs, restart, whenLost }): Component => ({
    name,
    needs,
    restart,
    whenLost,
    state: 'down',
    next: 'down',
    deaths: [],
  }));
  const byName = new Map(components.map((each) => [each.name, each]));
  const find = (name: string): Component => {
    const found = byName.get(name);
    assert(found, `no component is called ${name}`);
    return found;
  };
  /** Whether a component is up, and so are all that it needs, directly or indirectly. */
  const stands = (name: string): boolean => {
    const { state, needs } = find(name);
    return state === 'up' && needs.every(stands);
  };
  const needsHold = ({ needs }: Component): boolean => needs.every(stands);
  let phase: Phase = 'idle';

  /** The one thing to do next, if there is one. */
  const step = (): SupervisionAction[] => {
    if (phase === 'idle' || phase === 'ended') return [];
    if (components.some(({ state }) => state === 'starting' || state === 'stopping')) return [];
    const falling = components.findLast(
      (each) =>
        each.state === 'failed' ||
        (each.state === 'up' && (phase === 'ending' || !needsHold(each))),
    );
    if (falling) {
      falling.state = 'stopping';
      return [{ action: 'stop', name: falling.name }];
    }
    if (phase === 'ending') {
      phase = 'ended';
      return [{ action: 'tell', event: 'ended' }];
    }
    const rising = components.find((each) => each.state === 'down' && needsHold(each));
    if (rising) {
      rising.state = 'starting';
      return [{ action: 'start', name: rising.name }];
    }
    if (phase === 'running') return [];
    phase = 'running';
    return [{ action: 'tell', event: 'running' }];
  };

  const endBecause = (because: string | undefined): SupervisionAction[] => {
    if (phase === 'ending' || phase === 'ended') return [];
    phase = 'ending';
    return [{ action: 'tell', event: 'ending', because }];
  };

  /** Handles a failure: decides whether the component is restarted, and if not, whether the node ends. */
  const die = (component: Component, nowMs: number): SupervisionAction[] => {
    const { name, restart, whenLost } = component;
    // The component was to stop anyway, or its start was aborted.
    if (phase === 'ending') return [];
    const told: SupervisionAction[] = [{ action: 'tell', event: 'failed', name }];
    if (restart) {
      const remembered = component.deaths.filter((at) => nowMs - at < restart.windowMs);
      component.deaths = [...remembered, nowMs];
      if (component.deaths.length <= restart.restartsMax) {
        component.next = 'resting';
        return told;
      }
    }
    component.next = 'lost';
    told.push({ action: 'tell', event: 'lost', name });
    return whenLost === 'end' ? [...told, ...endBecause(name)] : told;
  };

  /** Sets the state of a component that is down, and schedules its restart if it gets one. */
  const settle = (component: Component): SupervisionAction[] => {
    const { name, restart, next, deaths } = component;
    component.state = phase === 'ending' ? 'down' : next;
    component.next = 'down';
    if (component.state !== 'resting' || !restart) return [];
    const delayMs = restMsOf(restart, deaths.length);
    return [
      { action: 'tell', event: 'resting', name, delayMs },
      { action: 'rest', name, delayMs },
    ];
  };

  return {
    get phase() {
      return phase;
    },
    begin() {
      assert(phase === 'idle', 'a supervision can begin only once');
      phase = 'starting';
      return step();
    },
    done() {
      const component = components.find(
        ({ state }) => state === 'starting' || state === 'stopping',
      );
      assert(component, 'nothing is under way');
      const { name } = component;
      if (component.state === 'starting') {
        component.state = 'up';
        return [{ action: 'tell', event: 'up', name }, ...step()];
      }
      const settled = settle(component);
      return [{ action: 'tell', event: 'down', name }, ...settled, ...step()];
    },
    broke(nowMs) {
      const component = components.find(({ state }) => state === 'starting');
      assert(component, 'nothing is being started');
      const { name } = component;
      // The first start is not retried: somebody is watching it, and it is likely to fail again.
      const told: SupervisionAction[] =
        phase === 'starting'
          ? [{ action: 'tell', event: 'failed', name }, ...endBecause(name)]
          : die(component, nowMs);
      const settled = settle(component);
      return [...told, ...settled, ...step()];
    },
    failed(nowMs, name) {
      const component = find(name);
      if (component.state !== 'up') return [];
      component.state = 'failed';
      const told = die(component, nowMs);
      return [...told, ...step()];
    },
    rested(name) {
      const component = find(name);
      if (component.state !== 'resting') return [];
      component.state = 'down';
      return step();
    },
    end() {
      if (phase === 'idle') {
        phase = 'ended';
        return [
          { action: 'tell', event: 'ending', because: undefined },
          { action: 'tell', event: 'ended' },
        ];
      }
      const told = endBecause(undefined);
      return [...told, ...step()];
    },
  };
};
