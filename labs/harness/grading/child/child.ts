/**
 * Implements the child: the process or Web Worker that runs the code under test and reports what happened. The grader
 * judges those reports.
 *
 * The realm is closed (see `realm.ts`) before the first line of the code under test runs. From then on, only the host
 * has access to the machine.
 */
import { createRandom } from '#reference/sim/random.ts';
import { setMemoryMeter } from '../../checks/memory.ts';
import { allowElements, budgetShare, COUNTER, startCount } from '../../checks/step-counter.ts';
import { quietly } from '../../world/hearing.ts';
import type { ChildHost } from '../host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Adapter, Check, Checkpoint, Parts, Place } from '#checkpoint';
import { checkOf } from '../known.ts';
import { chargeBuiltIns } from './built-in-costs.ts';
import { setTraps } from './built-ins.ts';
import { createPrinter } from './printed.ts';
import { closeRealm } from './realm.ts';
import { partOf, withAssignments } from './stand-ins.ts';
import { describeThrown, withoutCounter } from './thrown.ts';
import {
  IDEA,
  LIMITS,
  VERSUS,
  type IdeaInput,
  type ChildExit,
  type LoadRequest,
  type ChildOutcome,
  type ObserveRequest,
  type ChildRequest,
  type Script,
} from '../wire.ts';

const MB = 1024 * 1024;

class NotExported extends Error {
  override readonly name = 'NotExported';
}

/**
 * Wraps the parts (the exports of the code under test, by file), so that reading a missing export throws an error that
 * names the export.
 */
const guard = (modules: Parts): Parts => {
  const guarded = Object.keys(modules).map((file) => {
    const get = (_: object, name: PropertyKey): unknown => {
      const exports = modules[file]!;
      if (typeof name === 'string' && !Object.hasOwn(exports, name)) {
        throw new NotExported(`${file}.ts does not export ${name}`);
      }
      return Reflect.get(exports, name);
    };
    return [file, new Proxy({}, { get, has: (_, name) => Object.hasOwn(modules[file]!, name) })];
  });
  return Object.fromEntries(guarded) as Parts;
};

type Loadable = Script & Pick<LoadRequest, 'trusted'>;

/** Returns a function that runs the script again at each call, and returns its exports. */
const compile = (host: ChildHost, script: Loadable, standIns?: readonly unknown[]) => {
  const evaluate = host.compile(script, script.trusted);
  return (): Parts => evaluate(standIns, script.isCounted ? COUNTER : undefined) as Parts;
};

/** Returns a function that loads a new copy of the parts. */
const createLoader = (host: ChildHost, script: Loadable, standIns?: readonly unknown[]) => {
  const evaluate = compile(host, script, standIns);
  return (): Parts => guard(evaluate());
};

const createLoaderWith = (
  host: ChildHost,
  request: LoadRequest,
  places: readonly Place[],
  reference: Parts,
) => {
  const modules = quietly(compile(host, request));
  const script = withAssignments(request.script, modules, places);
  const standIns = places.map((place) => reference[partOf(place)]![place.symbol]);
  return createLoader(host, { ...request, script }, standIns);
};

/** Returns the observer for the id in a request: a check, the comparison, or a `hasTheIdea` test. */
const observerOf = (
  checkpoint: Checkpoint,
  id: string,
): Pick<Check, 'observe' | 'waits'> & Partial<Pick<Check, 'verb'>> => {
  if (id === VERSUS) return checkpoint.versus!;
  if (id !== IDEA) return checkOf(checkpoint, id)!;
  return {
    observe: (parts, { check, use }: IdeaInput) =>
      checkOf(checkpoint, check)!.uses![use]!.hasTheIdea(parts),
  };
};

const thrownAsJson = (host: ChildHost, thrown: unknown): string => {
  const outcome = describeThrown(thrown);
  return JSON.stringify({ ...outcome, stack: host.toV8Stack(outcome.stack) });
};

/**
 * Calls `act`, and returns the serialized outcome: the observation, the reason why it is unusable, or the exception.
 */
const attempt = (host: ChildHost, act: () => unknown, observationMB: number): string => {
  const unusable = (reason: string) =>
    JSON.stringify({ kind: 'unusable', reason } satisfies ChildOutcome);
  try {
    const observation = act();
    if (observation instanceof Promise)
      return unusable('returns a promise: your code must be synchronous, without async');
    const text = JSON.stringify(observation) ?? 'null';
    if (text.length > observationMB * MB) {
      const size = (text.length / MB).toFixed(1);
      return unusable(`gave ${size} MB to look at, and ${observationMB} MB is the most`);
    }
    return `{"kind":"observed","observation":${text}}`;
  } catch (thrown) {
    return thrownAsJson(host, thrown);
  }
};

/** Works like `attempt`, for an asynchronous `act`. */
const attemptLater = async (
  host: ChildHost,
  act: () => unknown,
  observationMB: number,
): Promise<string> => {
  try {
    const observation = await act();
    return attempt(host, () => observation, observationMB);
  } catch (thrown) {
    return thrownAsJson(host, thrown);
  }
};

/** An answer may be the result of a search, whose loops are as long as the steps of the budget allow. */
const allowSearch = (): void => allowElements(Infinity);

/** One unit of work for a request: observing one input, or loading the parts. */
interface Job {
  readonly batch: number;
  readonly act: () => unknown;
  readonly waits?: boolean;
}

/**
 * The number of warm-up rounds. V8 optimises a function only after many calls: the third run of lab 07 takes half the
 * time of the first.
 */
const REHEARSALS = 2;

/** Warms up an idle child by running the checks on the checkpoint's reference, if it has one. A step runs one input. */
function* rehearsalOf({ checks, reference }: Checkpoint): Generator<void, void> {
  if (Object.keys(reference).length === 0) return;
  const random = createRandom('rehearsal');
  for (let round = 0; round < REHEARSALS; round++) {
    for (const check of checks.filter(({ verb }) => verb === 'implement')) {
      for (const input of check.inputs({ random, own: random })) {
        JSON.stringify(check.observe(reference, input));
        yield;
      }
    }
  }
}

/** The host calls these functions of a running child. */
export interface ChildServer {
  /** Handles one request of the grader. */
  receive(json: string): void;
  /** Makes an uncaught exception or an unhandled rejection the outcome of the current input. */
  onUncaught(thrown: unknown): void;
}

/**
 * Closes the realm, and sends `ready` to the grader.
 *
 * @param adapters The adapters of the other labs that may run together with the lab under test.
 */
export const serve = (
  host: ChildHost,
  checkpoint: Checkpoint,
  adapters: { readonly [lab: string]: Adapter } = {},
): ChildServer => {
  let limits = LIMITS;
  let loaded: LoadRequest | undefined;
  let load: (() => Parts) | undefined;
  let loadOthers: { readonly [lab: string]: () => Parts } = {};
  let queue: Job[] = [];
  let working = false;
  /** This outcome replaces that of `observe`: an uncaught error, a trap, an overrun or an impossible measurement. */
  let stray: string | undefined;
  const printer = createPrinter(() => limits.printedCharactersMax);

  const onUncaught = (thrown: unknown) => {
    stray ??= thrownAsJson(host, thrown);
  };

  const onUnmeasured = (what: 'memory' | 'steps'): void => {
    stray ??= JSON.stringify({ kind: 'unmeasured', what } satisfies ChildOutcome);
  };

  const startCountOf = ({ batch }: Job): void =>
    startCount(loaded?.isCounted ? checkpoint.budget : undefined, {
      onUncounted: () => onUnmeasured('steps'),
      onOverrun({ message: reason, stack: thrownAt = '' }) {
        // The other inputs of the request would probably reach the same loop.
        queue = queue.filter((job) => job.batch !== batch);
        const stack = host.toV8Stack(thrownAt);
        stray = JSON.stringify({ kind: 'died', how: 'steps', reason, stack } satisfies ChildExit);
      },
    });

  /** Runs one job per turn of the event loop, so that the job's pending promise callbacks run before the reply. */
  const work = () => {
    const job = queue.shift();
    working = job !== undefined;
    if (!job) return;
    stray = undefined;
    startCountOf(job);
    const answer = (outcome: string): void =>
      host.nextTurn(() => {
        const more = { batch: job.batch, budgetShare: budgetShare(), ...printer.take() };
        host.send(
          withoutCounter(`${(stray ?? outcome).slice(0, -1)},${JSON.stringify(more).slice(1)}`),
        );
        work();
      });
    if (job.waits) void attemptLater(host, job.act, limits.observationMB).then(answer);
    else answer(attempt(host, job.act, limits.observationMB));
  };

  const enqueue = (jobs: Job[]) => {
    queue = jobs;
    if (!working) work();
  };

  /** Builds the layers of these labs. If two labs build the same layer, the later lab's layer is used. */
  const layersOf = (labs: readonly string[]): Partial<NodeLayers> => {
    let layers: Partial<NodeLayers> = {};
    for (const lab of labs) {
      layers = { ...layers, ...adapters[lab]!(loadOthers[lab]!(), layers) };
    }
    return layers;
  };

  const ask = ({ batch, check: id, inputs, others = [], standIns = [] }: ObserveRequest) => {
    const check = observerOf(checkpoint, id);
    let copy = standIns.length === 0 ? load : undefined;
    let parts: Parts | undefined;
    let layers: Partial<NodeLayers> | undefined;
    const jobs = inputs.map((input) => ({
      batch,
      waits: check.waits === true,
      act() {
        if ((check.verb ?? 'implement') !== 'implement') allowSearch();
        copy ??= createLoaderWith(host, loaded!, standIns, checkpoint.reference);
        // The parts are loaded again for each request, so that no state leaks from one check to another.
        return check.observe((parts ??= copy()), input, (layers ??= layersOf(others)), copy);
      },
    }));
    host.send(JSON.stringify({ kind: 'begun', batch }));
    enqueue(jobs);
  };

  const rehearsal = rehearsalOf(checkpoint);
  const rehearse = (): void => {
    if (!rehearsal.next().done) host.nextTurn(rehearse);
  };
  const endRehearsal = (): void => {
    rehearsal.return();
    host.send('{"kind":"ready"}');
  };

  const loadParts = (request: LoadRequest): void => {
    limits = request.limits;
    loaded = request;
    load = createLoader(host, request);
    const besides = Object.entries(request.others ?? {}).map(([lab, script]) => [
      lab,
      createLoader(host, { ...script, trusted: false }),
    ]);
    loadOthers = Object.fromEntries(besides) as typeof loadOthers;
    const act = (): void => {
      const parts = load!();
      allowSearch();
      // The answers are loaded lazily. This access runs them, and so shows whether they load.
      Reflect.has(parts['answers'] ?? {}, '');
    };
    enqueue([{ batch: 0, act }]);
  };

  const receive = (json: string): void => {
    const request = JSON.parse(json) as ChildRequest;
    if ('check' in request) ask(request);
    else if ('script' in request) loadParts(request);
    else if (request.rehearse) rehearse();
    else endRehearsal();
  };

  setMemoryMeter(host.memoryMeter, () => onUnmeasured('memory'));
  if (checkpoint.budget && !host.isDebugged) chargeBuiltIns();
  setTraps(host.traps, host.toV8Stack, onUncaught);
  closeRealm(printer.console);
  host.send('{"kind":"ready"}');
  return { receive, onUncaught };
};
