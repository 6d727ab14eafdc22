/**
 * Verifies the signatures of a batch on worker threads, with OpenSSL, while the main thread opens (validates) the
 * batch's records.
 *
 * All threads take the next check from one shared counter, and write its answer into shared memory. If the main thread
 * needs an answer that is not there, it takes checks too. It never waits for another thread. So a step of the node
 * stays synchronous, and a thread that is slow, still starting or dead costs only speed.
 */
import { verify, type KeyObject } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { CheckAhead, SignatureCheck } from '#contracts/records.ts';

/** The main thread opens a record in a sixth of the time of a check, so it cannot keep more threads busy. */
const THREADS_MAX = 6;
/** A thread takes 10 to 20 MB, so it ends if no batch comes for this time. */
const IDLE_MS = 10_000;

/** The values of an answer in shared memory. It is 0 until the check is done. */
const [PASSED, FAILED] = [1, 2];

/** What each thread gets. */
interface Batch {
  readonly checks: readonly SignatureCheck[];
  /** One number: the index of the first check that no thread has taken. */
  readonly next: Int32Array;
  readonly answers: Int32Array;
}

/** Takes the next check and runs it. False if none is left. */
const checkNext = ({ checks, next, answers }: Batch): boolean => {
  const index = Atomics.add(next, 0, 1);
  if (index >= checks.length) return false;
  const { key, message, signature } = checks[index]!;
  const bytes = Buffer.from(signature, 'base64url');
  const passed = verify(null, Buffer.from(message), key as KeyObject, bytes);
  Atomics.store(answers, index, passed ? PASSED : FAILED);
  return true;
};

/**
 * The program of a thread: `checkNext` in a loop. It is a string, because a command is bundled into one script, and
 * then has no file to start.
 */
const PROGRAM = `
const { verify } = require('node:crypto');
const { parentPort } = require('node:worker_threads');
const idle = setTimeout(() => parentPort.close(), ${IDLE_MS});
parentPort.on('message', ({ checks, next, answers }) => {
  for (let index; (index = Atomics.add(next, 0, 1)) < checks.length; ) {
    const { key, message, signature } = checks[index];
    const passed = verify(null, Buffer.from(message), key, Buffer.from(signature, 'base64url'));
    Atomics.store(answers, index, passed ? ${PASSED} : ${FAILED});
  }
  idle.refresh();
});`;

const sharedNumbers = (length: number): Int32Array =>
  new Int32Array(new SharedArrayBuffer(length * Int32Array.BYTES_PER_ELEMENT));

/** Checks on `count` threads. They start with the first batch, and do not keep the process alive. */
export const createSignatureThreads = (count: number): CheckAhead => {
  const threads = new Set<Worker>();
  /** After a failure no thread is started again. */
  let hasFailed = false;

  const start = (): void => {
    try {
      const thread = new Worker(PROGRAM, {
        eval: true,
        // The thread needs none of the loaders that the process was started with.
        execArgv: [],
        env: {},
        // Frequent collections free the shared memory of earlier batches.
        resourceLimits: { maxYoungGenerationSizeMb: 2 },
      });
      thread.on('error', () => (hasFailed = true));
      thread.on('exit', () => threads.delete(thread));
      thread.unref();
      threads.add(thread);
    } catch {
      hasFailed = true; // The system or Node's permissions allow no thread.
    }
  };

  return (checks) => {
    for (let place = threads.size; place < count; place++) if (!hasFailed) start();
    const batch: Batch = { checks, next: sharedNumbers(1), answers: sharedNumbers(checks.length) };
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- The rule is for windows of a browser.
    for (const thread of threads) thread.postMessage(batch);
    return {
      answer(index) {
        // Checks before this one that no thread has taken belong to records that were refused earlier.
        const first = Atomics.load(batch.next, 0);
        if (first < index) Atomics.compareExchange(batch.next, 0, first, index);
        while (Atomics.load(batch.answers, index) === 0) if (!checkNext(batch)) return undefined;
        return Atomics.load(batch.answers, index) === PASSED;
      },
      cancel: () => void Atomics.store(batch.next, 0, checks.length),
    };
  };
};

const otherCores = Math.min(availableParallelism() - 1, THREADS_MAX);

/** The threads that all nodes of this process share. Undefined on one core. */
export const signatureThreads: CheckAhead | undefined =
  otherCores > 0 ? createSignatureThreads(otherCores) : undefined;
