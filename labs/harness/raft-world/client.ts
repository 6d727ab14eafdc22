/**
 * A simulated client for lab 15 (Raft). It has one open command at a time, and records its history: each invocation and
 * each result.
 */
import type { Command, Effect, Operation } from '#contracts/raft.ts';
import type { Timeline } from '../world/timeline.ts';
import { operationText } from './describe.ts';
import { nameOf, type Happening } from './run.ts';
import type { Send } from './server.ts';

export type Answer = Extract<Effect, { readonly effect: 'answer' }>;

export interface Client {
  readonly name: string;
  isWaiting(): boolean;
  /** Sends its open command. If it has none, `operation` becomes the next one. */
  request(servers: readonly string[], operation?: Operation): void;
  receive(from: string, answer: Answer): void;
}

export const createClient = (name: string, timeline: Timeline<Happening>, send: Send): Client => {
  let serial = 0;
  let open: Command | undefined;
  return {
    name,
    isWaiting: () => open !== undefined,
    request(servers, operation) {
      if (!open && operation) {
        open = { client: name, serial: ++serial, operation };
        timeline.note({ on: 'invoke', node: name, operation });
      }
      if (!open) return;
      const words = { text: nameOf(open), label: `${name}: ${operationText(open.operation)}` };
      for (const server of servers) send(name, server, open, { type: 'other', ...words });
    },
    receive(from, answer) {
      if (answer.serial !== open?.serial) return;
      open = undefined;
      const { ok, balance } = answer.result;
      timeline.note({ on: 'return', node: name, result: { ok, balance }, from });
    },
  };
};
