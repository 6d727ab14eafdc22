/**
 * Remote procedure calls from the workbench's page to a worker. The first message sets the worker up, and each call has
 * its own port.
 */
import { messageOf } from '../../../reference/contracts/faults.ts';
import { scriptUrl } from './script-url.ts';

/** A procedure takes one argument, and may report progress before it returns. */
type Procedure = (argument: never, report: (progress: unknown) => void) => unknown;
type Procedures<Api> = { readonly [Name in keyof Api]: Procedure };
type Reply =
  { readonly progress: unknown } | { readonly value: unknown } | { readonly error: string };

export interface Remote<Api extends Procedures<Api>> {
  /** Rejects if the procedure throws, if the worker fails, or if it is closed. */
  call<Name extends keyof Api>(
    name: Name,
    argument: Parameters<Api[Name]>[0],
    onProgress?: Parameters<Api[Name]>[1],
  ): Promise<Awaited<ReturnType<Api[Name]>>>;
  /** Ends the worker and its own workers, even in an endless loop. */
  close(): void;
}

/** Starts a script that calls `serveCalls`. */
export const startWorker = <Api extends Procedures<Api>>(
  script: string,
  setup: unknown,
): Remote<Api> => {
  const url = scriptUrl(script);
  const worker = new Worker(url);
  worker.postMessage(setup, []);

  const ended = new AbortController();
  const end = (reason: string): void => {
    worker.terminate();
    URL.revokeObjectURL(url);
    ended.abort(new Error(reason));
  };
  worker.addEventListener('error', ({ message }) => end(`the worker has failed: ${message}`));

  return {
    call: (name, argument, onProgress) =>
      new Promise((resolve, reject) => {
        ended.signal.throwIfAborted();
        const fail = (): void => reject(ended.signal.reason);
        ended.signal.addEventListener('abort', fail);
        const { port1, port2 } = new MessageChannel();
        port1.addEventListener('message', ({ data }: MessageEvent<Reply>) => {
          if ('progress' in data) return onProgress?.(data.progress);
          ended.signal.removeEventListener('abort', fail);
          port1.close();
          if ('value' in data) resolve(data.value as never);
          else reject(new Error(data.error));
        });
        port1.start();
        worker.postMessage([name, argument], [port2]);
      }),
    close: () => end('the worker was closed'),
  };
};

/** Answers the calls of the page, with the procedures that `create` returns for the first message. */
export const serveCalls = <Api extends Procedures<Api>>(create: (setup: never) => Api): void => {
  let api: Api | undefined;
  const answer = async ([name, argument]: [keyof Api, never], port: MessagePort): Promise<void> => {
    const send = (reply: Reply): void => port.postMessage(reply, []);
    try {
      send({ value: await api![name](argument, (progress) => send({ progress })) });
    } catch (error) {
      send({ error: messageOf(error) });
    }
  };
  addEventListener('message', ({ data, ports: [port] }) => {
    if (api) void answer(data as never, port!);
    else api = create(data as never);
  });
};
