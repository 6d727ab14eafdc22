/**
 * The three concurrent clients of the real Raft cluster of lab 15. Each sends its open command to all servers, again
 * and again, until one answers.
 */
import type { Command, Operation } from '#contracts/raft.ts';
import { createClient, type Client } from '../../raft-world/client.ts';
import { nameOf, type Event, type Happening } from '../../raft-world/run.ts';
import type { Send } from '../../raft-world/server.ts';
import { createTimeline } from '../../world/timeline.ts';
import type { Cluster } from './cluster.ts';
import { NAMES } from './protocol.ts';

export const CLIENTS: readonly string[] = ['ann', 'ben', 'cleo'];

/** Exponential backoff: each retry can add an entry, and a correct leader may replicate only one per heartbeat. */
const RETRY_MS = { min: 1_000, max: 4_000 };
/** The first answer to every third command is dropped, so that every run retries commands that were executed. */
const LOSS_PERIOD = 3;

export interface Clients {
  /** Each invocation and each result, in order. */
  readonly events: readonly Event[];
  /** Gives each client more operations, which it performs one after the other. */
  add(operationsOf: (client: string) => readonly Operation[]): void;
  /** Sends the open commands again now. */
  retry(): void;
  counts(): { readonly open: number; readonly confirmed: number; readonly retries: number };
}

export const createClients = (cluster: Cluster): Clients => {
  const timeline = createTimeline<Happening>();
  const dropped = new Set<string>();
  let retries = 0;
  const send: Send = (_, to, command) =>
    cluster.order(to, { type: 'request', command: command as Command });
  const clients = CLIENTS.map((name) => createClient(name, timeline, send));
  const queues = new Map(clients.map((client) => [client, [] as Operation[]]));
  const timers = new Map<Client, NodeJS.Timeout>();

  /** Sends the open command again, or else the next one. */
  const request = (client: Client, timeoutMs = RETRY_MS.min): void => {
    clearTimeout(timers.get(client));
    if (client.isWaiting()) retries += 1;
    client.request(NAMES, client.isWaiting() ? undefined : queues.get(client)!.shift());
    if (!client.isWaiting()) return;
    const nextMs = Math.min(2 * timeoutMs, RETRY_MS.max);
    timers.set(client, setTimeout(request, timeoutMs, client, nextMs).unref());
  };

  cluster.onAnswer((from, answer) => {
    const client = clients.find(({ name }) => name === answer.client)!;
    const isLost = answer.serial % LOSS_PERIOD === 0 && !dropped.has(nameOf(answer));
    if (isLost) dropped.add(nameOf(answer));
    else client.receive(from, answer);
    if (isLost || !client.isWaiting()) request(client);
  });

  return {
    events: timeline.events,
    add(operationsOf) {
      for (const [client, queue] of queues) {
        queue.push(...operationsOf(client.name));
        if (!client.isWaiting()) request(client);
      }
    },
    retry: () => clients.forEach((client) => request(client)),
    counts: () => ({
      open: clients.filter((client) => client.isWaiting()).length,
      confirmed: timeline.events.filter(({ on }) => on === 'return').length,
      retries,
    }),
  };
};
