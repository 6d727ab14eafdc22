/** Questions to a node at a port that browsers refuse, and under a proxy that the environment names. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, it } from 'vitest';
import { isBlockedPort } from '#reference/daemon/serving/blocked-ports.ts';
import { callNode, readMetrics, watchNode } from '#reference/daemon/serving/client.ts';
import { startGuarded } from '#reference/daemon/serving/guard.ts';

const TOKEN = 't'.repeat(43);
const closing: (() => unknown)[] = [];
afterAll(() => Promise.all(closing.map((close) => close())));

it('the list of blocked ports is that of fetch', async () => {
  // `fetch` looks at the port before it hands a request to the dispatcher, and this dispatcher sends nothing.
  const dispatcher = {
    dispatch(_options: object, handler: { onError(error: Error): void }): boolean {
      handler.onError(new Error('not sent'));
      return true;
    },
  };
  const differing: number[] = [];
  const ports = Array.from({ length: 11_000 }, (_, index) => index + 1);
  // Trying all ports would take seconds.
  const near = ports.filter((port) => [port - 1, port, port + 1].some(isBlockedPort));
  for (const port of near) {
    const init = { dispatcher } as unknown as RequestInit;
    const error: unknown = await fetch(`http://127.0.0.1:${port}/`, init).catch((e: unknown) => e);
    const reason = String((error as Error).cause);
    if (/bad port/.test(reason) !== isBlockedPort(port)) differing.push(port);
  }
  expect(differing).toEqual([]);
});

/** A server at the first of these ports that is free here; undefined where none is. */
const serveAt = async (ports: readonly number[]) => {
  const answer = '{"jsonrpc":"2.0","id":1,"result":{"records":7}}';
  for (const port of ports) {
    const server = await startGuarded({
      routes: {
        'POST /rpc': (_, response) => void response.end(answer),
        'GET /metrics': (_, response) => void response.end('up 1\n'),
        'GET /events': (_, response) => void response.end('id: 1\ndata: {"event":"heard"}\n\n'),
      },
      openRoutes: [],
      token: TOKEN,
      tokenWords: 'the token',
      port,
    }).catch(() => undefined);
    if (server) return server;
  }
  return undefined;
};

it('a node can be asked at such a port, and no proxy sees its token', async ({ skip }) => {
  const proxied: string[] = [];
  const proxy = createServer((request, response) => {
    proxied.push(`${request.url}`);
    response.end();
  });
  proxy.on('connect', (request, socket) => {
    proxied.push(`${request.url}`);
    socket.end();
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  closing.push(() => proxy.close());
  const server = await serveAt([6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697, 10_080]);
  if (!server) return skip('all of these ports are in use here');
  closing.push(() => server.close());

  const { globalAgent } = await import('node:http');
  const { port } = proxy.address() as AddressInfo;
  // This imitates Node 24 with NODE_USE_ENV_PROXY=1: the global agent connects to the proxy.
  const connections = globalAgent as unknown as {
    createConnection: (...all: unknown[]) => unknown;
  };
  const { connect } = await import('node:net');
  const before = connections.createConnection;
  connections.createConnection = () => connect(port, '127.0.0.1');
  closing.push(() => (connections.createConnection = before));

  const control = { address: server.address, token: TOKEN, pid: process.pid };
  expect(await callNode(control, 'network.status')).toEqual({ ok: true, value: { records: 7 } });
  expect(await readMetrics(control)).toBe('up 1\n');
  const heard: unknown[] = [];
  await watchNode(control, (event) => heard.push(event), new AbortController().signal);
  expect(heard).toEqual([{ event: 'heard' }]);
  expect(proxied).toEqual([]);
});
