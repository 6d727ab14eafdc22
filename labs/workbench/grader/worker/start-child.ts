/**
 * Starts a child of the grader in a browser: a Web Worker that runs the learner's code, and is terminated when its time
 * is over.
 */
import type { Child, ChildOptions } from '../../../harness/grading/host.ts';
import {
  type ChildExit,
  type ChildMessage,
  type ChildRequest,
  type ConsoleOutput,
  timeoutText,
} from '../../../harness/grading/wire.ts';
import { measureSlowdown, startScaledTimer } from './scaled-timer.ts';
import type { WatchInput } from './suspicions.ts';

/** @param watchInput Is called for each wait in which the learner's code runs. */
export const startChild = ({ kit, traps = [] }: ChildOptions, watchInput?: WatchInput): Child => {
  const worker = new Worker(kit);
  // The code under test could listen to the worker's own messages, but it cannot reach this channel.
  const { port1: port, port2 } = new MessageChannel();
  worker.postMessage(traps, [port2]);

  const messages: ChildMessage[] = [];
  /** What the code has printed since the last message. */
  let printed = '';
  let request: ChildRequest | undefined;
  /** Whether the child has begun to run the learner's code for that request. */
  let hasBegun = false;
  let exit: (ChildExit & ConsoleOutput) | undefined;
  let wake = (): void => {};
  const end = (how: ChildExit['how'], reason: string): void => {
    exit ??= { kind: 'died', how, reason, ...(printed !== '' && { printed }) };
    worker.terminate();
    port.close();
    wake();
  };

  port.addEventListener('message', ({ data }: MessageEvent<string | Required<ConsoleOutput>>) => {
    if (typeof data !== 'string') return void (printed += data.printed);
    const message = JSON.parse(data) as ChildMessage;
    printed = '';
    hasBegun ||= message.kind === 'begun';
    messages.push(message);
    wake();
  });
  port.start();
  worker.addEventListener('error', (event) => {
    event.preventDefault();
    end('ended', `ended the worker: ${event.message}`);
  });

  const waitForMessage = async (limitMs: () => number): Promise<void> => {
    const check = request && 'check' in request ? request.check : undefined;
    const stopWatching = hasBegun ? watchInput?.(() => ({ check, printed })) : undefined;
    const stopTimer = startScaledTimer(limitMs, measureSlowdown, (waitedMs) =>
      end('time', timeoutText(waitedMs)),
    );
    await new Promise<void>((resolve) => (wake = resolve));
    stopTimer();
    stopWatching?.(exit?.how === 'time');
  };

  return {
    send(next) {
      [request, hasBegun] = [next, 'script' in next];
      port.postMessage(JSON.stringify(next), []);
    },
    async next({ limitMs }) {
      if (messages.length === 0 && !exit) await waitForMessage(limitMs);
      return messages.shift() ?? exit!;
    },
    end: () => end('ended', 'ended the worker'),
  };
};
