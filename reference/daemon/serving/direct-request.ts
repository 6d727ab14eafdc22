/**
 * Sends an HTTP request to a server on this machine, such as the control server, over a connection of its own. `fetch`
 * and the agents of node:http may send a request, with its bearer token, to the proxy that the environment names.
 * `fetch` also refuses some ports.
 */
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';

// An `import` of this module would also load all of `fetch` and `WebSocket`, which takes 30 ms at each start.
const http = process.getBuiltinModule('node:http');

export interface DirectRequest {
  readonly method?: 'GET' | 'POST';
  readonly headers: { readonly [name: string]: string };
  readonly body?: string;
  readonly signal?: AbortSignal;
}

/** Resolves with the head of the response; rejects with the system's error, such as ECONNREFUSED. */
export const requestDirectly = (
  address: string,
  path: string,
  { body, ...options }: DirectRequest,
): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const { hostname, port } = new URL(`tcp://${address}`);
    const createConnection = () => connect(Number(port), hostname);
    http
      .request(`http://${address}${path}`, { ...options, createConnection })
      .on('response', resolve)
      .on('error', reject)
      .end(body);
  });
