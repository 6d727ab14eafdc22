/**
 * A server on loopback for one person alone.
 *
 * A web page in this person's own browser can reach loopback too, so three things are checked before a byte of
 * a body is read: the Host header (a name that was rebound to 127.0.0.1 carries its own), Origin (a browser
 * always tells) and the bearer token. The token is no cookie: a browser sends it only where a script says so.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { timingSafeEqual } from 'node:crypto';
import type { ZodType } from 'zod';
import { messageOf } from '#contracts/faults.ts';

/** Connections at one time: the streams, and room for questions. */
const CONNECTIONS_MAX = 64;
/** A request's head must be here by then, and its whole body by then. */
const HEAD_MS_MAX = 5_000;
const REQUEST_MS_MAX = 30_000;
/** How often these two are looked at; 30 s unless told. */
const CHECK_MS = 1_000;

export type Route = (request: IncomingMessage, response: ServerResponse) => Promise<void> | void;

export interface GuardedOptions {
  /** By method and path: `POST /rpc`. */
  readonly routes: { readonly [route: string]: Route };
  /** Served without the token: a browser has no way to show it before it has the page. */
  readonly openRoutes: readonly string[];
  readonly token: string;
  /** Where to find it, for whoever comes without: `the bearer token of control.json`. */
  readonly tokenWords: string;
  /** 0 lets the kernel choose. */
  readonly port?: number;
  /** Called when the server breaks while it serves; it is to be closed then. */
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

/** The HTTP status to refuse with before anything is read; undefined lets the request in. */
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

/** The bytes of a body. One above the bound is refused here, and gives undefined. */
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
  // Left early, the connection must live until it has heard why.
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

/** Headers of a page that runs nothing but what carries this nonce, and connects only to its own server. */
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
 * Node.js looks at the two limits before it reads what has come. After this process stood still, on a busy
 * machine or over a long computation, whole requests lie there unread: that time is not the client's.
 */
const forgiveStandstill = (server: Server): (() => void) => {
  /** What had come by then has been read. */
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

/** Serves these routes to whoever holds the token. */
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
    // A connection that is kept may be ended here while the next request is on its way: whether that was done
    // nobody would know. And who is refused is not listened to any longer.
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
      // No more descriptors, for one: without a listener it would end the process.
      server.on('error', (error) => died?.(error));
      resolve({
        address: `127.0.0.1:${bound}`,
        close: () =>
          new Promise((closed) => {
            stopLooking();
            server.close(() => closed());
            // After those who waited were answered.
            setImmediate(() => server.closeAllConnections());
          }),
      });
    });
  });
};
