/**
 * Implements the runner, the grader's handle for a child (the process or Web Worker that runs the code under test). A
 * runner sends inputs to the child, and receives one reply for each. If the child dies, the current input fails, and
 * the next request gets a new child.
 */
import { Fault } from '#contracts/faults.ts';
import type { Sandbox } from '../context/sandbox.ts';
import type { Place } from '#checkpoint';
import type { BuiltIn } from './child/built-ins.ts';
import type { Child, GraderHost } from './host.ts';
import {
  BACKSTOP_FACTOR,
  type ChildExit,
  type Limits,
  LIMITS,
  type ChildMessage,
  type LoadRequest,
  type ObserveRequest,
  type Reply,
} from './wire.ts';

export interface RunnerOptions {
  /** The path or URL of the kit script, which holds the child's own code and the lab's checks. */
  readonly kit: string;
  /** The numbers of the other labs whose adapters the child loads. */
  readonly others?: readonly string[];
  /** Whether the code may use the project's packages. Only the reference may. */
  readonly trusted?: boolean;
  readonly limits?: Partial<Limits>;
  /** Whether the child waits for a debugger, and has no time limit. */
  readonly debug?: boolean;
  readonly sandbox?: Sandbox;
  readonly traps?: readonly BuiltIn[] | undefined;
}

/** The scripts to load: the code under test, and other labs that may run together with it. */
type Scripts = Omit<LoadRequest, 'trusted' | 'limits'>;

export interface Runner {
  /** Warms up the idle child until the parts (the code under test) are loaded, so that the checks then run faster. */
  rehearse(): void;
  /** Stops the warm-up, to free the processor core for the bundler. `load` does this too. */
  endRehearsal(): void;
  /**
   * Loads the parts into the child. They replace any parts that were loaded before.
   *
   * @returns The reply that explains a failure to load, or undefined on success.
   * @throws Error if the kit script does not start.
   */
  load(parts: Scripts): Promise<Reply | undefined>;
  /**
   * Yields the reply for each input in order, and ends early after a `died` reply. The parts are loaded again for each
   * request, so they keep no state from earlier requests. The caller may stop early.
   *
   * @param others The numbers of the loaded labs whose layers are used.
   * @param standIns The exports to replace with the reference's versions.
   * @param usesBackstop Whether the time limit is the backstop, even for code whose steps are not counted.
   * @throws Error if the kit script does not start.
   */
  observe(
    check: string,
    inputs: readonly unknown[],
    others?: readonly string[],
    standIns?: readonly Place[],
    usesBackstop?: boolean,
  ): AsyncGenerator<Reply, void>;
  close(): void;
}

/** A message about a batch, which is the list of inputs in one request. */
type BatchMessage = Exclude<ChildMessage, { readonly kind: 'ready' }>;

const TIME_DECIDED = 'time decided, not the count of steps';
const SLOW_START =
  'this computer lacks time or memory to start the grading process: close other programs, then try again';

/** Creates a runner. It starts a child immediately, so that the child gets ready while the parts are bundled. */
export const createRunner = (host: GraderHost, options: RunnerOptions): Runner => {
  const { kit, others = [], trusted = false, debug = false, sandbox, traps } = options;
  const limits = { ...LIMITS, ...options.limits };
  let parts: Scripts | undefined;
  let child: Child | undefined;
  let batch = 0;
  const limitMs = (usesBackstop = false): number =>
    limits.replyMs * (usesBackstop || parts?.isCounted ? BACKSTOP_FACTOR : 1);

  const whenReady = async (started: Child): Promise<Child> => {
    const ready = await started.next(limits.startMs);
    if (ready.kind === 'ready') return started;
    started.end();
    if (ready.kind === 'died' && ready.how !== 'ended') throw new Fault('environment', SLOW_START);
    const reason = ready.kind === 'died' ? ready.reason : ready.kind;
    throw new Error(`the grading process did not start: it ${reason}`);
  };
  // The sandbox would block the reference's package imports, and a debugger's network connection.
  const isSandboxed = sandbox !== undefined && !trusted && !debug;
  const launch = (): Promise<Child> =>
    whenReady(
      host.startChild({ kit, others, limits, debug, traps, ...(isSandboxed && { sandbox }) }),
    );
  let spare: Promise<Child> | undefined = launch();
  // An error is thrown where the child is awaited.
  spare.catch(() => {});
  let isRehearsing = false;

  /** Stops the warm-up. The spare child is ready only afterwards, so the warm-up uses none of the code's time limit. */
  const endRehearsal = (): void => {
    if (!isRehearsing) return;
    isRehearsing = false;
    spare = spare?.then((waiting) => {
      waiting.send({ rehearse: false });
      return whenReady(waiting);
    });
    spare?.catch(() => {});
  };

  const dismiss = () => {
    child?.end();
    child = undefined;
  };

  /** Returns a child's next message. If the system has killed the child, the next request gets a new one. */
  const lineOf = async (asked: Child, waitMs: number) => {
    try {
      const line = await asked.next(waitMs);
      const isBackstop = parts?.isCounted && line.kind === 'died' && line.how === 'time';
      return isBackstop ? { ...line, reason: `${line.reason} (${TIME_DECIDED})` } : line;
    } catch (error) {
      dismiss();
      throw error;
    }
  };

  /** Returns a child that has loaded the parts, or the reply that explains why loading failed. */
  const start = async (): Promise<Child | Reply> => {
    endRehearsal();
    const started = await (spare ?? launch()).finally(() => {
      spare = undefined;
    });
    child = started;
    started.send({ ...parts!, trusted, limits });
    const loaded = await lineOf(started, limitMs());
    if (loaded.kind === 'observed') return started;
    dismiss();
    return replyOf(loaded);
  };

  /** Returns the next message about this batch, and drops any remaining messages about earlier batches. */
  const nextOf = async (
    asked: Child,
    number: number,
    waitMs: number,
  ): Promise<BatchMessage | ChildExit> => {
    for (;;) {
      const line = await lineOf(asked, waitMs);
      if (line.kind !== 'ready' && (!('batch' in line) || line.batch === number)) return line;
    }
  };

  /** Sends the inputs to the child. A child that still hangs on earlier inputs is replaced, at most once. */
  const ask = async (question: Omit<ObserveRequest, 'batch'>): Promise<Child | Reply> => {
    let died: ChildExit | undefined;
    for (let attempt = 0; attempt < 2; attempt++) {
      const asked = child ?? (await start());
      if ('kind' in asked) return asked;
      batch++;
      asked.send({ batch, ...question });
      const begun = await nextOf(asked, batch, attempt === 0 ? limits.replyMs / 4 : limitMs());
      if (begun.kind !== 'died') return asked;
      died = begun;
      dismiss();
    }
    return died!;
  };

  return {
    rehearse() {
      if (isRehearsing || !spare) return;
      isRehearsing = true;
      spare.then((waiting) => waiting.send({ rehearse: true })).catch(() => {});
    },
    endRehearsal,
    async load(script) {
      parts = script;
      if (child) {
        child.send({ ...parts, trusted, limits });
        if ((await nextOf(child, 0, limitMs())).kind === 'observed') return undefined;
        // The previous parts may have caused the failure, so loading is retried in a new child.
        dismiss();
      }
      const started = await start();
      return 'kind' in started ? started : undefined;
    },
    async *observe(check, inputs, others = [], standIns = [], usesBackstop) {
      const asked = await ask({ check, inputs, others, standIns });
      if ('kind' in asked) {
        yield asked;
        return;
      }
      const number = batch;
      for (const _ of inputs) {
        const line = await nextOf(asked, number, limitMs(usesBackstop));
        if (line.kind === 'died' && line.how !== 'steps') dismiss();
        if (batch !== number) throw new Error('a later request has ended this one');
        yield replyOf(line);
        if (line.kind === 'died') return;
      }
    },
    close() {
      dismiss();
      void spare?.then((waiting) => waiting.end()).catch(() => {});
    },
  };
};

/** Returns a message as the reply for an input. Throws if the message is of another kind. */
const replyOf = (line: ChildMessage | ChildExit): Reply => {
  if (line.kind === 'ready' || line.kind === 'begun') throw new Error(`unasked: ${line.kind}`);
  return line;
};
