/**
 * The client of the control server: calls a running node by JSON-RPC over loopback, with the token from its
 * `control.json`.
 */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import type { ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import type { Loss } from '#reference/operations/shared/loss.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import type { Scene, Wish } from '#reference/picture/live/scene.ts';
import { whyUnreadable } from '#reference/host/file-reason.ts';
import { requestDirectly, type DirectRequest } from './direct-request.ts';

/** The content of `control.json`. A node writes the file at its start with mode 0600, and removes it at its end. */
export interface Control {
  readonly address: string;
  readonly token: string;
  readonly pid: number;
}

/**
 * The URL of the live page. The token is in the fragment, which a browser does not send, so only the page can read it.
 */
export const pageOf = ({ address, token }: Omit<Control, 'pid'>): string =>
  `http://${address}/#${token}`;

export const portOf = ({ address }: Pick<Control, 'address'>): number =>
  Number(address.slice(address.lastIndexOf(':') + 1));

/** A real `control.json` has about 120 bytes. */
const CONTROL_BYTES_MAX = 4_096;

const isControl = (value: unknown): value is Control => {
  const { address, token, pid } = Object(value) as { readonly [name: string]: unknown };
  return (
    typeof address === 'string' &&
    /^127\.0\.0\.1:\d{1,5}$/.test(address) &&
    typeof token === 'string' &&
    /^\S{32,128}$/.test(token) &&
    Number.isSafeInteger(pid) &&
    Number(pid) >= 1
  );
};

/**
 * Whether a process of this user has this id. If a process of another user has it, the id of a dead node was reused.
 */
export const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/**
 * Reads `control.json`. Returns undefined if the file is missing, or if its process is dead, because another program
 * may listen at its address by then. Throws Fault `node_not_running` if the file is unreadable or damaged.
 */
export const readControl = async (path: string): Promise<Control | undefined> => {
  const text = await readRegular(path, CONTROL_BYTES_MAX).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw new Fault(
      'node_not_running',
      `${path} cannot be read (${whyUnreadable(error)}): delete it; if the node runs, stop it and start it again`,
    );
  });
  if (text === undefined) return undefined;
  const control = parseControl(path, text.toString('utf8'));
  return isAlive(control.pid) ? control : undefined;
};

/** Parses JSON. Returns undefined if the text is invalid. */
const parsed = (json: string): unknown => {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
};

const parseControl = (path: string, text: string): Control => {
  const control = parsed(text);
  if (isControl(control)) return control;
  throw new Fault('node_not_running', `${path} is damaged; stop the node and start it again`);
};

/** The longest wait for an answer. Verifying a large store is the slowest method. */
const ANSWER_TIMEOUT_MS = 120_000;

/**
 * Whether this HTTP status shows that another program has the address. A killed node leaves its file, but frees its
 * port.
 */
const isStranger = (status = 0): boolean => [401, 403, 404, 405].includes(status);

/**
 * The reason for a refused token. The server is another program, or our node with a `control.json` that is not its own.
 */
const strangerAt = (address: string): string =>
  `the server at ${address} does not accept the token of control.json: if the node runs, stop it and start it again`;

/**
 * Sends a request to the node. Throws Fault `node_not_running` if nobody listens at its address, or another program
 * answers.
 */
const reach = async (
  { address, token }: Control,
  path: string,
  { headers, ...options }: Partial<DirectRequest> = {},
): Promise<IncomingMessage> => {
  const response = await requestDirectly(address, path, {
    ...options,
    headers: { authorization: `Bearer ${token}`, ...headers },
  }).catch((error: NodeJS.ErrnoException) => {
    // Only this error proves that nothing was sent, so that the request may safely be made elsewhere.
    if (error.code === 'ECONNREFUSED') {
      throw new Fault(
        'node_not_running',
        `nobody answers at ${address}: the node that wrote control.json is gone; start it again`,
        { cause: error },
      );
    }
    throw silent(address, error);
  });
  if (!isStranger(response.statusCode)) return response;
  response.destroy();
  throw new Fault('node_not_running', strangerAt(address));
};

/**
 * Runs a method on a running node. Throws Fault `node_not_running` if nobody answers there, or another program does:
 * then nothing was done. Throws `node_unreachable` if the node stopped answering after the request was sent: then the
 * result is unknown.
 */
export const callNode = async <Name extends string>(
  control: Control,
  method: Name,
  params?: ParamsOf<Name>,
): Promise<MethodAnswer<ResultOf<Name>>> => {
  // The shape of the JSON is not validated, because it comes from our own node, which knows the token.
  return (await request(control, method, params)) as MethodAnswer<ResultOf<Name>>;
};

const request = async (
  control: Control,
  method: string,
  params: unknown,
): Promise<MethodAnswer> => {
  const { address } = control;
  const response = await reach(control, '/rpc', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: params ?? {} }),
    signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS),
  });
  const body = await text(response).catch((error: unknown) => {
    throw silent(address, error);
  });
  if (response.statusCode !== 200) {
    throw new Fault('node_unreachable', `the node answered ${response.statusCode}: ${body}`);
  }
  const answer = readAnswer(body);
  if (answer === undefined) {
    throw new Fault('node_not_running', strangerAt(address));
  }
  return answer;
};

/**
 * Requests this path, by default with GET, and returns the body of the response. Throws the Faults of `callNode`, also
 * if the body breaks off.
 */
const readPath = async (
  control: Control,
  path: string,
  options?: Partial<DirectRequest>,
): Promise<AsyncIterable<Uint8Array>> => {
  const response = await reach(control, path, options);
  if (response.statusCode !== 200) {
    const reason = await text(response);
    throw new Fault('node_unreachable', `the node answered ${response.statusCode}: ${reason}`);
  }
  return (async function* () {
    try {
      yield* response as AsyncIterable<Uint8Array>;
    } catch (error) {
      throw silent(control.address, error);
    }
  })();
};

/** The store of a running node (`host/store-lines.ts`). */
export const readStore = (control: Control): Promise<AsyncIterable<Uint8Array>> =>
  readPath(control, '/store');

/** Asks a running node to end, and does not wait for that. Throws the Faults of `callNode`. */
export const requestStop = async (control: Control): Promise<void> => {
  const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
  (await reach(control, '/stop', { method: 'POST', signal })).destroy();
};

/** The metrics of a running node, in the text format of Prometheus. */
export const readMetrics = async (control: Control): Promise<string> =>
  text(Readable.from(await readPath(control, '/metrics')));

/** The data of the live page of a running node. Throws the Faults of `callNode`. */
export const sceneOf = async (
  control: Control,
  wish: Wish,
  timeoutMs = ANSWER_TIMEOUT_MS,
): Promise<Scene> => {
  const body = await readPath(control, '/overview', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(wish),
    signal: AbortSignal.timeout(timeoutMs),
  });
  return JSON.parse(await text(Readable.from(body))) as Scene;
};

const silent = (address: string, cause: unknown): Fault =>
  new Fault(
    'node_unreachable',
    `the node at ${address} stopped answering (${messageOf((cause as Error).cause ?? cause)}): the request may be done or not; check before you repeat it. A suspended node may still do it when it continues`,
    { cause },
  );

/** Parses a JSON-RPC response. Returns undefined for any other text. */
const readAnswer = (text: string): MethodAnswer | undefined => {
  const { jsonrpc, result, loss, error } = Object(parsed(text)) as {
    readonly [name: string]: unknown;
  };
  if (jsonrpc !== '2.0') return undefined;
  if (result !== undefined) {
    return { ok: true, value: result as Json, ...(loss !== undefined && { loss: loss as Loss }) };
  }
  const { message, data } = Object(error) as { readonly [name: string]: unknown };
  if (typeof message !== 'string') return undefined;
  const { status } = Object(data) as { readonly [name: string]: unknown };
  return { ok: false, status: typeof status === 'string' ? status : 'failed', reason: message };
};

/** Receives an event and its id. With that id, a later stream can resume after the event. */
export type Heard = (event: { readonly [name: string]: Json }, id: string) => void;

/** Parses one block of server-sent events. A block without data is a comment, and is skipped. */
const hearBlock = (block: string, heard: Heard): void => {
  const lines = block.split('\n');
  const valueOf = (field: string): string | undefined =>
    lines.find((line) => line.startsWith(field))?.slice(field.length);
  const data = valueOf('data: ');
  if (data === undefined) return;
  heard(JSON.parse(data) as { readonly [name: string]: Json }, valueOf('id: ') ?? '');
};

/** The chunks of a response. They end without an error if the node ends or the caller aborts. */
async function* untilBroken(response: IncomingMessage): AsyncGenerator<Uint8Array> {
  try {
    yield* response as AsyncIterable<Uint8Array>;
  } catch {
    // A broken connection is a normal end of the stream.
  }
}

/** No event of a node is longer. */
const EVENT_CHARACTERS_MAX = 1_048_576;

/**
 * Calls `heard` for every event of a running node, until `signal` aborts. If `after` is the id of an earlier event, the
 * events since that one come first. Resolves when the stream ends.
 */
export const watchNode = async (
  { address, token }: Control,
  heard: Heard,
  signal: AbortSignal,
  after = '',
): Promise<void> => {
  const response = await requestDirectly(address, '/events', {
    headers: {
      authorization: `Bearer ${token}`,
      ...(after === '' ? {} : { 'last-event-id': after }),
    },
    signal,
  }).catch(() => undefined);
  if (response?.statusCode !== 200) return void response?.destroy();
  const decoder = new TextDecoder();
  let waiting = '';
  try {
    for await (const chunk of untilBroken(response)) {
      waiting += decoder.decode(chunk, { stream: true });
      const blocks = waiting.split('\n\n');
      waiting = blocks.pop() ?? '';
      for (const block of blocks) hearBlock(block, heard);
      if (waiting.length > EVENT_CHARACTERS_MAX) throw new SyntaxError('an event without end');
    }
  } catch (error) {
    if (error instanceof SyntaxError) throw new Fault('node_not_running', strangerAt(address));
    throw error;
  }
};
