/**
 * The child: runs the code under test and says what happened; what that means is judged elsewhere.
 *
 * The realm is closed before the first line of the code under test runs. From then on, only the host reaches the machine.
 */
import { createRandom } from '#reference/sim/random.ts';
import { setMemoryMeter } from '../../checks/memory.ts';
import { quietly } from '../../world/hearing.ts';
import type { ChildHost } from '../host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Adapter, Check, Checkpoint, Parts, Place } from '#checkpoint';
import { checkOf } from '../known.ts';
import { setTraps } from './built-ins.ts';
import { createPrinter } from './printed.ts';
import { closeRealm } from './realm.ts';
import { partOf, withAssignments } from './stand-ins.ts';
import { describeThrown } from './thrown.ts';
import {
  IDEA,
  LIMITS,
  VERSUS,
  type IdeaInput,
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

/** The parts, so that asking for what they do not export says that. */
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

/** Each call of the result runs the script again. */
const createLoader = (
  host: ChildHost,
  script: Script & { trusted: boolean },
  standIns?: readonly unknown[],
) => {
  const evaluate = host.compile(script, script.trusted);
  return (): Parts => guard(evaluate(standIns) as Parts);
};

const createLoaderWith = (
  host: ChildHost,
  request: LoadRequest,
  places: readonly Place[],
  reference: Parts,
) => {
  const modules = quietly(host.compile(request, request.trusted)) as Parts;
  const script = withAssignments(request.script, modules, places);
  const standIns = places.map((place) => reference[partOf(place)]![place.symbol]);
  return createLoader(host, { ...request, script }, standIns);
};

/** What a request names: a check, the comparison, or the test of an idea. */
const observerOf = (checkpoint: Checkpoint, id: string): Pick<Check, 'observe' | 'waits'> => {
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

/** Does it, and says what came of it: an answer as text, or what was thrown. */
const attempt = (host: ChildHost, act: () => unknown, observationMB: number): string => {
  const unusable = (reason: string) =>
    JSON.stringify({ kind: 'unusable', reason } satisfies ChildOutcome);
  try {
    const observation = act();
    if (observation instanceof Promise) return unusable('gave a promise: a core answers at once');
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

/** The same for what takes several turns of the event loop. */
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

/** Something to do for a request. */
interface Job {
  readonly batch: number;
  readonly act: () => unknown;
  readonly waits?: boolean;
}

/** V8 optimises a function only after many calls: the third run of lab 07 takes half the time of the first. */
const REHEARSALS = 2;

/** Runs what the checks run, on the reference, one input a step: a process that waits gets fast meanwhile. */
function* rehearsalOf({ checks, reference }: Checkpoint): Generator<void, void> {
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
 * Closes the realm, and tells the grader that the child is ready.
 *
 * @param adapters The adapters of the other labs that may run beside the one under test.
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
  /** This outcome replaces that of `observe`: an uncaught error, a trap, or a measurement that is not possible. */
  let stray: string | undefined;
  const printer = createPrinter(() => limits.printedCharactersMax);

  const onUncaught = (thrown: unknown) => {
    stray ??= thrownAsJson(host, thrown);
  };

  /** One input a turn of the event loop: promises that it leaves behind run before it is answered. */
  const work = () => {
    const job = queue.shift();
    working = job !== undefined;
    if (!job) return;
    stray = undefined;
    const usedBeforeMs = host.usedMs();
    const answer = (outcome: string): void =>
      host.nextTurn(() => {
        const spentMs = host.usedMs() - usedBeforeMs;
        const tail = JSON.stringify({ batch: job.batch, spentMs, ...printer.take() }).slice(1);
        host.send(`${(stray ?? outcome).slice(0, -1)},${tail}`);
        work();
      });
    if (job.waits) void attemptLater(host, job.act, limits.observationMB).then(answer);
    else answer(attempt(host, job.act, limits.observationMB));
  };

  const enqueue = (jobs: Job[]) => {
    queue = jobs;
    if (!working) work();
  };

  /** The layers of these labs; where two build the same one, the later lab's. */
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
        copy ??= createLoaderWith(host, loaded!, standIns, checkpoint.reference);
        // Loaded anew for each request: what one check leaves in a variable, no other finds there.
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
    // A look into the answers runs them, and shows whether they load.
    enqueue([{ batch: 0, act: () => void Reflect.has(load!()['answers'] ?? {}, '') }]);
  };

  const receive = (json: string): void => {
    const request = JSON.parse(json) as ChildRequest;
    if ('check' in request) ask(request);
    else if ('script' in request) loadParts(request);
    else if (request.rehearse) rehearse();
    else endRehearsal();
  };

  setMemoryMeter(host.memoryMeter, () => {
    stray ??= JSON.stringify({ kind: 'unmeasured' } satisfies ChildOutcome);
  });
  setTraps(host.traps, host.toV8Stack, onUncaught);
  closeRealm(printer.console);
  host.send('{"kind":"ready"}');
  return { receive, onUncaught };
};
