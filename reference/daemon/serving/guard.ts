/**
 * An HTTP server on loopback that serves only one person. The control server and the page of the demo are built on it.
 *
 * A web page in this person's own browser can reach loopback too, so three things are checked before a body is read:
 * the Host header (after DNS rebinding, it has the attacker's name), the Origin header (in which a browser names the
 * calling site) and the bearer token. The token is no cookie, so a browser sends it only if a script adds it.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { timingSafeEqual } from 'node:crypto';
import type { ZodType } from 'zod';
import { messageOf } from '#contracts/faults.ts';

// `direct-request.ts` says why this is no `import`.
const { createServer } = process.getBuiltinModule('node:http');

/** The most connections at one time. It leaves room for requests beside the streams of events. */
const CONNECTIONS_MAX = 64;
/** The time limits for receiving the headers of a request, and for receiving the whole request. */
const HEAD_MS_MAX = 5_000;
const REQUEST_MS_MAX = 30_000;
/** How often these two limits are checked. The default of Node.js is 30 s. */
const CHECK_MS = 1_000;

export type Route = (request: IncomingMessage, response: ServerResponse) => Promise<void> | void;

export interface GuardedOptions {
  /** The routes by method and path, such as `POST /rpc`. */
  readonly routes: { readonly [route: string]: Route };
  /** The routes that need no token, because a browser cannot send it before it has the page. */
  readonly openRoutes: readonly string[];
  readonly token: string;
  /** The words with which a refusal says where the token is, such as `the bearer token of control.json`. */
  readonly tokenWords: string;
  /** 0 lets the kernel choose. */
  readonly port?: number;
  /** Is called if the server fails while it runs. The caller must then close it. */
  readonly died?: ((reason: Error) => void) | undefined;
}

export interface GuardedServer {
  /** `127.0.0.1:PORT`. */
  readonly address: string;
  close(): Promise<void>;
}

const sameText = (left: string, right: string): boolean => {
  const [a, b] = [Buffer.from(left), Buffer.from(right)];
  return a.length === b.length && timingSafeEqual(a, b);
};

const routeOf = (request: IncomingMessage): string => `${request.method} ${request.url}`;

/** The HTTP status and the reason for refusing a request before its body is read, or undefined if it is allowed. */
const objection = (
  request: IncomingMessage,
  port: number,
  { token, tokenWords, openRoutes }: GuardedOptions,
): readonly [number, string] | undefined => {
  const { host = '', origin, authorization = '' } = request.headers;
  const names = ['127.0.0.1', 'localhost'];
  // Port 80 is that of http, and browsers leave it out.
  const hosts = [...names.map((name) => `${name}:${port}`), ...(port === 80 ? names : [])];
  if (!hosts.includes(host)) return [403, `expected Host ${hosts[0]}, got ${host}`];
  if (origin !== undefined && !hosts.some((each) => origin === `http://${each}`)) {
    return [403, `requests from ${origin} are not served`];
  }
  if (openRoutes.includes(routeOf(request))) return undefined;
  return sameText(authorization, `Bearer ${token}`) ? undefined : [401, `expected ${tokenWords}`];
};

export const reply = (response: ServerResponse, status: number, body: unknown): void => {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
};

/** Reads a body. If it is above the limit, replies with status 413 and returns undefined. */
export const readBody = async (
  request: IncomingMessage,
  response: ServerResponse,
  bytesMax: number,
): Promise<Buffer | undefined> => {
  const refuse = (): undefined => {
    reply(response, 413, { error: `at most ${bytesMax} bytes` });
    return undefined;
  };
  if (Number(request.headers['content-length']) > bytesMax) return refuse();
  const chunks: Buffer[] = [];
  let bytes = 0;
  // If the loop ends early, the connection must stay open, so that the client receives the refusal.
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    bytes += (chunk as Buffer).length;
    if (bytes > bytesMax) return refuse();
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
};

/** The default limit for the body of a `jsonRoute`. */
const JSON_BYTES_MAX = 4_096;

/** A route that answers a JSON body of this shape with JSON. Another body gets status 400. */
export const jsonRoute =
  <Body>(
    shape: ZodType<Body>,
    answer: (body: Body) => Promise<unknown>,
    bytesMax = JSON_BYTES_MAX,
  ): Route =>
  async (request, response) => {
    const body = await readBody(request, response, bytesMax);
    if (body === undefined) return;
    let value: unknown;
    try {
      value = JSON.parse(body.toString('utf8'));
    } catch {
      return reply(response, 400, { error: 'expected JSON' });
    }
    const { data, error } = shape.safeParse(value);
    if (!error) return reply(response, 200, await answer(data));
    const { path, message } = error.issues[0]!;
    reply(response, 400, { error: `${path.join('.') || 'body'}: ${message}` });
  };

/** The headers of a page that runs only the scripts and styles with this nonce, and connects only to its own server. */
export const pageHeaders = (nonce: string): { readonly [name: string]: string } => ({
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy': [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src 'nonce-${nonce}'`,
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
  ].join('; '),
  // A site that opens this page in a window keeps no handle on that window.
  'cross-origin-opener-policy': 'same-origin',
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
});

/**
 * Extends the two time limits by the time in which this process was stalled, on a busy machine or in a long
 * computation. Node.js checks the limits before it reads the sockets, so it would otherwise refuse complete requests
 * that arrived in time.
 */
const forgiveStandstill = (server: Server): (() => void) => {
  /** All data that had arrived by this time has been read. */
  let readAt = performance.now();
  const look = (): void => {
    const now = performance.now();
    setImmediate(() => (readAt = now));
  };
  const timer = setInterval(look, CHECK_MS).unref();
  const limit = (ms: number) => ({ get: () => ms + performance.now() - readAt });
  Object.defineProperties(server, {
    headersTimeout: limit(HEAD_MS_MAX),
    requestTimeout: limit(REQUEST_MS_MAX),
  });
  return () => clearInterval(timer);
};

/** Serves these routes to the clients that have the token. */
export const startGuarded = (options: GuardedOptions): Promise<GuardedServer> => {
  const { routes, port = 0, died } = options;
  let bound = 0;

  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const refusal = objection(request, bound, options);
    if (refusal) {
      reply(response, refusal[0], { error: refusal[1] });
      return;
    }
    const route = routeOf(request);
    const found = Object.hasOwn(routes, route) ? routes[route] : undefined;
    if (found) await found(request, response);
    else reply(response, 404, { error: `expected ${Object.keys(routes).join(', ')}` });
  };

  const server = createServer({ connectionsCheckingInterval: CHECK_MS }, (request, response) => {
    // A kept-alive connection could be closed here while the next request is on its way, and the client would not know
    // whether that request was executed. Closing also stops a refused client from sending more.
    response.setHeader('connection', 'close');
    serve(request, response).catch((error: unknown) => {
      if (!response.headersSent) reply(response, 500, { error: messageOf(error) });
      else response.destroy();
    });
  });
  server.maxConnections = CONNECTIONS_MAX;
  const stopLooking = forgiveStandstill(server);

  return new Promise((resolve, reject) => {
    server.on('error', reject);
    server.listen(port, '127.0.0.1', () => {
      bound = (server.address() as AddressInfo).port;
      server.off('error', reject);
      // Without a listener, an error such as a lack of file descriptors would end the process.
      server.on('error', (error) => died?.(error));
      resolve({
        address: `127.0.0.1:${bound}`,
        close: () =>
          new Promise((closed) => {
            stopLooking();
            server.close(() => closed());
            // The delay lets the waiting requests get their answers first.
            setImmediate(() => server.closeAllConnections());
          }),
      });
    });
  });
};
