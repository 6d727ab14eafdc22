/**
 * The control server of a running node: JSON-RPC 2.0 and a stream of events on loopback, for the operator alone.
 *
 * `guard.ts` decides who has access. The bearer token is in a file that only the operator can read.
 *
 *   POST /rpc      one request or a batch, at most 16 MiB (an import is large)
 *   GET  /events   server-sent events (`operations/events.ts`)
 *   GET  /store    the store as lines, for a backup; one reader at a time
 *   GET  /metrics  the metrics in the text format of Prometheus; HEAD too
 *   POST /overview the data of the live page (`scenes.ts`)
 *   POST /review, /sign, /statement   the actions of a member on that page (`orders.ts`, `download.ts`)
 *   POST /stop     ends the node, as Ctrl-C does
 *   GET  /         the live page. It contains no data: it needs the token, and fetches the data with it
 *
 * A method that only reads is answered at once. Changes and reviews go through a mailbox (`changes.ts`), and each
 * stream of events has its own (`watcher.ts`).
 */
import { randomBytes } from 'node:crypto';
import { pipeline } from 'node:stream/promises';
import { messageOf } from '#contracts/faults.ts';
import type { DurableStore } from '#contracts/host.ts';
import type { CreateMailbox } from '#contracts/mailbox.ts';
import type { Node } from '#contracts/node.ts';
import { storeLines } from '#reference/host/store-lines.ts';
import { create as createMailbox } from '#reference/layers/mailbox/mailbox.ts';
import { createExposition, EXPOSITION_TYPE } from '#reference/host/telemetry/exposition.ts';
import { bindFault } from '#reference/host/transport/parts.ts';
import { isMethod, methods, runMethod } from '#reference/operations/methods.ts';
import { createChanges, type Changes } from './changes.ts';
import { statementOf, statementShape } from './download.ts';
import {
  type GuardedServer,
  jsonRoute,
  readBody,
  reply,
  type Route,
  startGuarded,
} from './guard.ts';
import { answerBody, type RunMethod } from './json-rpc.ts';
import { createOrders, orderShape } from './orders.ts';
import { servePage } from './page/page.ts';
import { createScenes, wishShape } from './scenes.ts';
import { createEventStream, STREAMS_MAX } from './stream.ts';

export const BODY_BYTES_MAX = 16_777_216;
/** A client that reads the store is disconnected if it is idle for this time. */
const READER_MS_MAX = 30_000;

export type ControlServer = GuardedServer;

export interface ControlOptions {
  /** 0 lets the kernel choose. */
  readonly port?: number;
  /** Is called if the server fails while it runs. The caller must then close it. */
  readonly died?: (reason: Error) => void;
  /** Ends the node. Without it, the server has no route for that. */
  readonly stop?: (() => void) | undefined;
  /** The default is the mailbox of the reference. */
  readonly mailbox?: CreateMailbox;
  /** The caller that passes this queue also closes it. By default the server has a queue of its own. */
  readonly changes?: Changes;
  /** The store for backups. Without it, `GET /store` is refused. */
  readonly store?: Pick<DurableStore, 'load'>;
  /** The words that select the data directory of the node in a command: ` data DIR`. By default none. */
  readonly dataWords?: string;
}

/** Serves a node to the clients that have the token. Port 0 lets the kernel choose. */
export const startControl = async (
  node: Node,
  token: string,
  { port = 0, died, mailbox = createMailbox, store, stop, ...given }: ControlOptions = {},
): Promise<ControlServer> => {
  const { telemetry } = node;
  const changes = given.changes ?? createChanges({ createMailbox: mailbox });
  const stream = createEventStream(node, randomBytes(8).toString('hex'), mailbox);
  const exposition = createExposition(telemetry, {
    'service.name': 'murmuration',
    'service.instance.id': node.did,
  });
  const scenes = createScenes(node, given.dataWords ?? '');
  /**
   * Whether a client is reading the store. Only one may, because each iteration keeps old files of the store on the
   * disk.
   */
  let isStoreRead = false;

  const run: RunMethod = async (method, params) => {
    const name = isMethod(method) ? method : undefined;
    const span = telemetry.span('rpc.request', { 'rpc.method': name ?? 'unknown' });
    try {
      const ask = () => runMethod(node, method, params);
      const answer = await (name && methods[name].changes ? changes.ask(ask) : ask());
      const outcome = answer.ok ? 'answered' : 'refused';
      telemetry.count('icn_rpc_requests_total', 1, outcome);
      span.end({}, answer.ok ? undefined : answer.status);
      return answer;
    } catch (error) {
      telemetry.count('icn_rpc_requests_total', 1, 'broken');
      span.end({}, messageOf(error));
      throw error;
    }
  };

  const orders = createOrders(run, changes, given.dataWords ?? '');

  const routes: { readonly [route: string]: Route } = {
    'POST /rpc': async (request, response) => {
      const body = await readBody(request, response, BODY_BYTES_MAX);
      if (body === undefined) return;
      const answer = await answerBody(run, body);
      if (answer === undefined) response.writeHead(204).end();
      else reply(response, 200, answer);
    },
    'GET /events': (request, response) => {
      if (stream.serve(request, response)) return;
      reply(response, 503, { error: `at most ${STREAMS_MAX} watchers at a time` });
    },
    'GET /store': async (_request, response) => {
      if (!store || isStoreRead) {
        reply(response, 503, { error: store ? 'another backup is being made' : 'no store' });
        return;
      }
      isStoreRead = true;
      try {
        // With `connection: close`, `fetch` would mistake a truncated response for a complete one.
        response.setHeader('connection', 'keep-alive');
        response.writeHead(200, { 'content-type': 'application/x-ndjson' });
        response.setTimeout(READER_MS_MAX, () => void response.destroy());
        await pipeline(storeLines(store), response);
      } finally {
        isStoreRead = false;
      }
    },
    'GET /metrics': async (_request, response) => {
      const text = await exposition.render();
      response.writeHead(200, { 'content-type': EXPOSITION_TYPE, 'cache-control': 'no-store' });
      response.end(text);
    },
    'HEAD /metrics': (_request, response) => {
      response.writeHead(200, { 'content-type': EXPOSITION_TYPE }).end();
    },
    'POST /overview': jsonRoute(wishShape, scenes.of),
    'POST /review': jsonRoute(orderShape, orders.review, BODY_BYTES_MAX),
    'POST /sign': jsonRoute(orderShape, orders.sign, BODY_BYTES_MAX),
    'POST /statement': jsonRoute(statementShape, (request) => statementOf(node, request)),
    'GET /': servePage,
    ...(stop && {
      'POST /stop': (_request, response) => void response.writeHead(202).end(stop),
    }),
  };

  const server = await startGuarded({
    routes,
    openRoutes: ['GET /'],
    token,
    tokenWords: 'the bearer token of control.json',
    port,
    died,
  }).catch((error: unknown) => {
    scenes.close();
    throw bindFault(`127.0.0.1:${port}`, error);
  });
  return {
    address: server.address,
    close() {
      stream.close();
      scenes.close();
      if (!given.changes) changes.close();
      return server.close();
    },
  };
};
