/**
 * Starts a child of the grader in a browser: a Web Worker that runs the learner's code, and is terminated when its time
 * is over.
 */
import type { Child, ChildOptions } from '../../../harness/grading/host.ts';
import { type ChildExit, type ChildMessage, timeoutText } from '../../../harness/grading/wire.ts';

/** A browser gets more time, because hashes and signatures are JavaScript here, and native code in Node.js. */
const BROWSER_FACTOR = 2;

/** The wait is a count of ticks, so that the time in which a tab is frozen does not count. */
const TICK_MS = 100;

export const startChild = ({ kit, traps = [] }: ChildOptions): Child => {
  const worker = new Worker(kit);
  // The code under test could listen to the worker's own messages, but it cannot reach this channel.
  const { port1: port, port2 } = new MessageChannel();
  worker.postMessage(traps, [port2]);

  const messages: ChildMessage[] = [];
  let exit: ChildExit | undefined;
  let wake = (): void => {};
  const end = (how: ChildExit['how'], reason: string): void => {
    exit ??= { kind: 'died', how, reason };
    worker.terminate();
    port.close();
    wake();
  };

  port.addEventListener('message', ({ data }: MessageEvent<string>) => {
    messages.push(JSON.parse(data) as ChildMessage);
    wake();
  });
  port.start();
  worker.addEventListener('error', (event) => {
    event.preventDefault();
    end('ended', `ended the worker: ${event.message}`);
  });

  const waitForMessage = async (limitMs: number): Promise<void> => {
    let waitedMs = 0;
    const timer = setInterval(() => {
      waitedMs += TICK_MS;
      if (waitedMs >= limitMs) end('time', timeoutText(limitMs));
    }, TICK_MS);
    await new Promise<void>((resolve) => (wake = resolve));
    clearInterval(timer);
  };

  return {
    send: (request) => port.postMessage(JSON.stringify(request), []),
    async next(limitMs) {
      if (messages.length === 0 && !exit) await waitForMessage(BROWSER_FACTOR * limitMs);
      return messages.shift() ?? exit!;
    },
    end: () => end('ended', 'ended the worker'),
  };
};
