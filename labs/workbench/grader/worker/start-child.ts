/** A child of the grader in a browser: a Web Worker, which is terminated when its time is over. */
import type { Child, ChildOptions } from '../../../harness/grading/host.ts';
import { type ChildExit, type ChildMessage, timeoutText } from '../../../harness/grading/wire.ts';
import { measureSlowdown, startScaledTimer } from './scaled-timer.ts';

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

  return {
    send: (request) => port.postMessage(JSON.stringify(request), []),
    async next({ limitMs }) {
      if (messages.length === 0 && !exit) {
        const stopTimer = startScaledTimer(limitMs, measureSlowdown, (waitedMs) =>
          end('time', timeoutText(waitedMs)),
        );
        await new Promise<void>((resolve) => (wake = resolve));
        stopTimer();
      }
      return messages.shift() ?? exit!;
    },
    end: () => end('ended', 'ended the worker'),
  };
};
