/**
 * The parent's side of a run: hands inputs to a child and takes what it observed, one by one. A child
 * that dies takes one input with it; the next request gets a new child.
 */
import { Fault } from '#contracts/faults.ts';
import type { Sandbox } from '../context/sandbox.ts';
import type { Place } from '#checkpoint';
import type { BuiltIn } from './child/built-ins.ts';
import type { Child, GraderHost } from './host.ts';
import { always, createTimeLimits, type TimeLimit, type CheckTimeLimit } from './time-limit.ts';
import {
  type ChildExit,
  type Limits,
  LIMITS,
  type ChildMessage,
  type LoadRequest,
  type ObserveRequest,
  type Reply,
} from './wire.ts';

export interface RunnerOptions {
  /** The kit's script. */
  readonly kit: string;
  /** Numbers of other labs whose adapters it has. */
  readonly others?: readonly string[];
  /** May use packages of the project: the reference. */
  readonly trusted?: boolean;
  readonly limits?: Partial<Limits>;
  /** Waits for a debugger and lifts the limits of time. */
  readonly debug?: boolean;
  readonly sandbox?: Sandbox;
  readonly traps?: readonly BuiltIn[] | undefined;
}

/** What is loaded: the parts under test, and other labs that may be in place beside them. */
type Scripts = Pick<LoadRequest, 'script' | 'filename' | 'others'>;

export interface Runner {
  /** While there is nothing to do: the kit warms up until parts are loaded, so that these are observed sooner. */
  rehearse(): void;
  /** Frees the core for the bundler. `load` does this too. */
  endRehearsal(): void;
  /**
   * Loads the parts into the child that waits, or in place of the parts that were loaded before.
   *
   * @returns undefined if they loaded.
   * @throws Error if the kit itself does not start.
   */
  load(parts: Scripts): Promise<Reply | undefined>;
  /**
   * What came of each input, in their order; ends early after a `died`. The parts are loaded anew for
   * it, so what an earlier request left in a variable is not there. The caller may stop early.
   *
   * @param others numbers of the loaded labs whose layers are in place.
   * @param standIns exports that the reference's replace.
   * @throws Error if the kit itself does not start.
   */
  observe(
    check: string,
    inputs: readonly unknown[],
    others?: readonly string[],
    standIns?: readonly Place[],
  ): AsyncGenerator<Reply, void>;
  /** How long the answers to the next requests may take. By default, only loops of this runner count. */
  wait(timeLimit: CheckTimeLimit): void;
  /** The requests of `use` get the full time, and their loops shorten the time of no other request. */
  withOwnTimeLimit<Value>(use: () => Promise<Value>): Promise<Value>;
  close(): void;
}

/** A line about a batch. */
type BatchMessage = Exclude<ChildMessage, { readonly kind: 'ready' }>;

const SLOW_START =
  'this computer lacks time or memory to start the grading process: close other programs, then try again';

/** Starts a child at once: it gets ready while the parts are bundled. */
export const createRunner = (host: GraderHost, options: RunnerOptions): Runner => {
  const { kit, others = [], trusted = false, debug = false, sandbox, traps } = options;
  const limits = { ...LIMITS, ...options.limits };
  let timeLimit = createTimeLimits(limits.replyMs)();
  let parts: Scripts | undefined;
  let child: Child | undefined;
  let batch = 0;

  const whenReady = async (started: Child): Promise<Child> => {
    const ready = await started.next(always(limits.startMs));
    if (ready.kind === 'ready') return started;
    started.end();
    if (ready.kind === 'died' && ready.how !== 'ended') throw new Fault('environment', SLOW_START);
    const reason = ready.kind === 'died' ? ready.reason : ready.kind;
    throw new Error(`the grading process did not start: it ${reason}`);
  };
  // The reference imports packages, and a debugger comes over the network.
  const isSandboxed = sandbox !== undefined && !trusted && !debug;
  const launch = (): Promise<Child> =>
    whenReady(
      host.startChild({ kit, others, limits, debug, traps, ...(isSandboxed && { sandbox }) }),
    );
  let spare: Promise<Child> | undefined;
  const startSpare = () => {
    spare = launch();
    // An error is thrown where the child is awaited.
    spare.catch(() => {});
  };
  startSpare();
  /** Something ran out of time. More of it may follow, so the next child gets ready while this one works. */
  let hasLooped = false;
  let isRehearsing = false;

  /** The spare is ready when its rehearsal is over: the kit's own work takes none of the time that the parts have. */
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

  /** The next line of a child. One that the computer took away is replaced for the next request. */
  const lineOf = async (asked: Child, limits: TimeLimit) => {
    try {
      return await asked.next(limits);
    } catch (error) {
      dismiss();
      throw error;
    }
  };

  /** A child with the parts in it, or what became of loading them. */
  const start = async (): Promise<Child | Reply> => {
    endRehearsal();
    const started = await (spare ?? launch()).finally(() => {
      spare = undefined;
    });
    if (hasLooped) startSpare();
    child = started;
    started.send({ ...parts!, trusted, limits });
    const loaded = await lineOf(started, always(limits.replyMs));
    if (loaded.kind === 'observed') return started;
    dismiss();
    return replyOf(loaded);
  };

  /** The next line about this batch; what is left of earlier ones is dropped. */
  const nextOf = async (
    asked: Child,
    number: number,
    limits: TimeLimit,
  ): Promise<BatchMessage | ChildExit> => {
    for (;;) {
      const line = await lineOf(asked, limits);
      if (line.kind === 'died' || (line.kind !== 'ready' && line.batch === number)) return line;
    }
  };

  /** Hands the inputs over. A child that still hangs on earlier ones is replaced, once. */
  const ask = async (question: Omit<ObserveRequest, 'batch'>): Promise<Child | Reply> => {
    let died: ChildExit | undefined;
    for (let attempt = 0; attempt < 2; attempt++) {
      const asked = child ?? (await start());
      if ('kind' in asked) return asked;
      batch++;
      asked.send({ batch, ...question });
      const begun = await nextOf(asked, batch, always(limits.replyMs / (attempt === 0 ? 4 : 1)));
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
      // A loop of the earlier parts does not shorten the time of these.
      if (parts) timeLimit = createTimeLimits(limits.replyMs)();
      parts = script;
      if (child) {
        child.send({ ...parts, trusted, limits });
        if ((await nextOf(child, 0, always(limits.replyMs))).kind === 'observed') return undefined;
        // The earlier parts may be the cause, so a new child decides.
        dismiss();
      }
      const started = await start();
      return 'kind' in started ? started : undefined;
    },
    async *observe(check, inputs, others = [], standIns = []) {
      const asked = await ask({ check, inputs, others, standIns });
      if ('kind' in asked) {
        yield asked;
        return;
      }
      const number = batch;
      for (const _ of inputs) {
        const line = await nextOf(asked, number, timeLimit);
        if (line.kind === 'died') {
          if (line.how === 'time') timeLimit.looped();
          hasLooped ||= line.how === 'time';
          dismiss();
        }
        if (batch !== number) throw new Error('a later request has ended this one');
        yield replyOf(line);
        if (line.kind === 'died') return;
      }
    },
    wait(next) {
      timeLimit = next;
    },
    withOwnTimeLimit(use) {
      const outer = timeLimit;
      timeLimit = createTimeLimits(limits.replyMs)();
      return use().finally(() => (timeLimit = outer));
    },
    close() {
      dismiss();
      void spare?.then((waiting) => waiting.end()).catch(() => {});
    },
  };
};

/** A line that answers an input. */
const replyOf = (line: ChildMessage | ChildExit): Reply => {
  if (line.kind === 'ready' || line.kind === 'begun') throw new Error(`unasked: ${line.kind}`);
  return line;
};
