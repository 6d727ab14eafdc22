/**
 * The child: runs the code under test and says what happened; what that means is judged elsewhere.
 *
 * Requests come in over standard input, answers go out over descriptor 3. The realm is closed before
 * the first line of the code under test runs, so all that is used here is imported, not global.
 */
import { writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import process from 'node:process';
import { setImmediate } from 'node:timers';
import * as vm from 'node:vm';
import { createRandom } from '#reference/sim/random.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Adapter, Check, Checkpoint, Parts, Place } from '#checkpoint';
import { checkOf } from '../known.ts';
import { type BuiltIn, setTraps } from './built-ins.ts';
import { createPrinter, quietly } from './printed.ts';
import { closeRealm } from './realm.ts';
import { partOf, withAssignments } from './stand-ins.ts';
import { describeThrown } from './thrown.ts';
import { startUsageReports } from './usage-reports.ts';
import {
  IDEA,
  LIMITS,
  TRAPS,
  USAGE_REPORTS,
  VERSUS,
  type IdeaInput,
  type Load,
  type ChildOutcome,
  type Question,
  type Rehearsal,
  type Script,
} from '../wire.ts';

const ANSWERS = 3;
const MB = 1024 * 1024;

/** Writes all of it: a pipe takes what it has room for. */
const write = (text: string): void => {
  const bytes = Buffer.from(text);
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(ANSWERS, bytes, written);
    } catch (error) {
      if ((error as { code?: unknown }).code !== 'EAGAIN') throw error;
    }
  }
};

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

/** Each call of the result runs the script anew. */
const compile = ({ script, filename, trusted }: Script & { trusted: boolean }) => {
  const compiled = new vm.Script(script, { filename });
  const require = trusted ? createRequire(process.argv[1]!) : undefined;
  return (standIns?: readonly unknown[]): Parts =>
    (compiled.runInThisContext() as (...given: unknown[]) => Parts)(require, standIns);
};

const createLoader = (script: Script & { trusted: boolean }, standIns?: readonly unknown[]) => {
  const evaluate = compile(script);
  return (): Parts => guard(evaluate(standIns));
};

const createLoaderWith = (request: Load, places: readonly Place[], reference: Parts) => {
  const script = withAssignments(request.script, quietly(compile(request)), places);
  const standIns = places.map((place) => reference[partOf(place)]![place.symbol]);
  return createLoader({ ...request, script }, standIns);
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

/** Does it, and says what came of it: an answer as text, or what was thrown. */
const attempt = (act: () => unknown, observationMB: number): string => {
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
    return JSON.stringify(describeThrown(thrown));
  }
};

/** The same for what takes several turns of the event loop. */
const attemptLater = async (act: () => unknown, observationMB: number): Promise<string> => {
  try {
    const observation = await act();
    return attempt(() => observation, observationMB);
  } catch (thrown) {
    return JSON.stringify(describeThrown(thrown));
  }
};

/** Processor time that this process has taken so far. */
const usedMs = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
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

/**
 * Serves requests until the grading process closes the channel. `adapters` are those of the labs that may be
 * in place beside the one under test.
 */
export const serve = (
  checkpoint: Checkpoint,
  adapters: { readonly [lab: string]: Adapter } = {},
): void => {
  let nonce = '';
  let limits = LIMITS;
  let loaded: Load | undefined;
  let load: (() => Parts) | undefined;
  let loadOthers: { readonly [lab: string]: () => Parts } = {};
  let queue: Job[] = [];
  let working = false;
  /** What a promise threw after the call was over. */
  let stray: string | undefined;
  const printer = createPrinter(() => limits.printedCharactersMax);

  const say = (json: string) => write(`${nonce} ${json}\n`);
  const note = (thrown: unknown) => {
    stray ??= JSON.stringify(describeThrown(thrown));
  };

  /** One input a turn of the event loop: promises that it leaves behind run before it is answered. */
  const work = () => {
    const job = queue.shift();
    working = job !== undefined;
    if (!job) return;
    stray = undefined;
    const usedBeforeMs = usedMs();
    const answer = (outcome: string): void =>
      void setImmediate(() => {
        const spentMs = usedMs() - usedBeforeMs;
        const tail = JSON.stringify({ batch: job.batch, spentMs, ...printer.take() }).slice(1);
        say(`${(stray ?? outcome).slice(0, -1)},${tail}`);
        work();
      });
    if (job.waits) void attemptLater(job.act, limits.observationMB).then(answer);
    else answer(attempt(job.act, limits.observationMB));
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

  const ask = ({ batch, check: id, inputs, others = [], standIns = [] }: Question) => {
    const check = observerOf(checkpoint, id);
    let copy = standIns.length === 0 ? load : undefined;
    let parts: Parts | undefined;
    let layers: Partial<NodeLayers> | undefined;
    const jobs = inputs.map((input) => ({
      batch,
      waits: check.waits === true,
      act() {
        copy ??= createLoaderWith(loaded!, standIns, checkpoint.reference);
        // Loaded anew for each request: what one check leaves in a variable, no other finds there.
        return check.observe((parts ??= copy()), input, (layers ??= layersOf(others)), copy);
      },
    }));
    say(JSON.stringify({ kind: 'begun', batch }));
    enqueue(jobs);
  };

  const rehearsal = rehearsalOf(checkpoint);
  const rehearse = (): void => {
    if (!rehearsal.next().done) setImmediate(rehearse);
  };
  const endRehearsal = (): void => {
    rehearsal.return();
    say('{"kind":"ready"}');
  };

  const loadParts = (request: Load): void => {
    limits = request.limits;
    loaded = request;
    load = createLoader(request);
    const besides = Object.entries(request.others ?? {}).map(([lab, script]) => [
      lab,
      createLoader({ ...script, trusted: false }),
    ]);
    loadOthers = Object.fromEntries(besides) as typeof loadOthers;
    // A look into the answers runs them, and shows whether they load.
    enqueue([{ batch: 0, act: () => void Reflect.has(load!()['answers'] ?? {}, '') }]);
  };

  const receive = (line: string) => {
    if (nonce === '') {
      nonce = line;
      setTraps(JSON.parse(process.env[TRAPS] ?? '[]') as readonly BuiltIn[], note);
      closeRealm(printer.console);
      say('{"kind":"ready"}');
      return;
    }
    const request = JSON.parse(line) as Load | Question | Rehearsal;
    if ('check' in request) ask(request);
    else if ('script' in request) loadParts(request);
    else if (request.rehearse) rehearse();
    else endRehearsal();
  };

  const listen = (): void => {
    process.on('unhandledRejection', note);
    process.on('uncaughtException', note);
    let received: string[] = [];
    process.stdin.setEncoding('utf8');
    process.stdin.on('data', (chunk: string) => {
      const [end, ...begun] = chunk.split('\n');
      received.push(end!);
      for (const part of begun) {
        receive(received.join(''));
        received = [part];
      }
    });
  };

  if (process.env[USAGE_REPORTS.variable]) void startUsageReports().then(listen);
  else listen();
};
