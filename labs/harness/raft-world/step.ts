/** Parses the steps of a schedule of lab 15 (Raft). The lab's lookup page says what each step does. */
import type { Operation } from '#contracts/raft.ts';

export const SERVERS = ['s1', 's2', 's3', 's4', 's5'] as const;
export const CLIENTS = ['ann', 'ben', 'cleo'] as const;

/** A parsed step. If a step may name a server and names none, `servers` has all of them. */
export type ReadStep =
  | { readonly verb: 'heal' | 'hold' | 'release' | 'slow' }
  | {
      readonly verb:
        'timeout' | 'heartbeat' | 'propose' | 'stop' | 'restart' | 'split' | 'exchange';
      readonly servers: readonly string[];
    }
  | {
      readonly verb:
        'pass' | 'newest' | 'lose' | 'twice' | 'late' | 'copy' | 'empty' | 'cut' | 'mend';
      readonly from: string;
      readonly to: string;
      /** The position of the message among the undecided ones in that direction, from 1. */
      readonly place: number;
    }
  | { readonly verb: 'wait'; readonly durationMs: number }
  | {
      readonly verb: 'request';
      readonly client: string;
      /** The operation to request. A retry has none. */
      readonly operation?: Operation;
      readonly servers: readonly string[];
    };

const SERVER = String.raw`s\d`;
const CLIENT = `(?:${CLIENTS.join('|')})`;
const WAY = `(?:${SERVER}|${CLIENT}) (?:${SERVER}|${CLIENT})`;
const GRAMMAR = new RegExp(
  `^(?:${[
    'heal|hold|release|slow|heartbeat|propose',
    `(?:timeout|heartbeat|propose|stop|restart) ${SERVER}`,
    `(?:split|exchange)(?: ${SERVER})+`,
    `(?:cut|mend) ${SERVER} ${SERVER}`,
    `(?:copy|empty|newest) ${WAY}`,
    String.raw`(?:pass|lose|twice|late) ${WAY}(?: [1-9]\d{0,2})?`,
    String.raw`wait \d\d?(?:\.\d)?`,
    String.raw`(?:pay ${CLIENT} ${CLIENT} \d{1,3}|(?:read|retry) ${CLIENT})(?: at ${SERVER})?`,
  ].join('|')})$`,
);

/** Parses a step. Returns undefined if the text is not a step for a cluster of these servers. */
export const readStep = (text: unknown, cluster: readonly string[]): ReadStep | undefined => {
  if (typeof text !== 'string' || !GRAMMAR.test(text)) return undefined;
  const named: readonly string[] = text.match(/s\d/g) ?? [];
  if (!named.every((name) => cluster.includes(name))) return undefined;
  const servers = named.length > 0 ? named : cluster;
  const [verb = '', first = '', second = '', third] = text.split(' ');
  const request = { verb: 'request', client: first, servers } as const;
  switch (verb) {
    case 'wait':
      return { verb, durationMs: Math.round(Number(first) * 1_000) };
    case 'pay':
      return {
        ...request,
        operation: { type: 'pay', from: first, to: second, amount: Number(third) },
      };
    case 'read':
      return { ...request, operation: { type: 'read', account: first } };
    case 'retry':
      return request;
    default:
      return { verb, servers, from: first, to: second, place: Number(third ?? 1) } as ReadStep;
  }
};
