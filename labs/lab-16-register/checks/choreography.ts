/** The nodes of question 16.7 (replicated register): ABD on three replicas, as one program for all nodes. */
import type { ProtocolHost } from '#contracts/protocol.ts';
import type { CodeOf } from '#labs/harness/protocol-world/subject.ts';
import { createChoreography } from '#labs/harness/protocol-world/witness.ts';
import type { Operation, Result, Version } from '../given.ts';

const [QUORUM, RETRY_MS] = [2, 500];

/** Returns a negative number if `a` is older than `b`, and 0 if both are the same write. */
export const compare = (a: Version, b: Version): number =>
  a.count - b.count || Number(a.writer > b.writer) - Number(a.writer < b.writer);

interface Client {
  readonly host: ProtocolHost;
  /** How often the client has started. */
  readonly start: number;
  rounds: number;
}

/** Returns the nodes for one run. With `countsReplies`, a client counts two replies of one replica as two. */
export const createNodes = (countsReplies: boolean): CodeOf => {
  const { send, receiveAt } = createChoreography();
  const replicas = new Map<string, { readonly host: ProtocolHost; version: Version }>();
  /** For each client with an open round, the function that sends the round's requests. */
  const open = new Map<string, () => void>();

  /** A round offers a version to the replicas, if it has one. `next` gets what a quorum has then, oldest first. */
  const round = (
    client: Client,
    offer: Version | undefined,
    next: (versions: readonly Version[]) => void,
  ): void => {
    const { host } = client;
    const id = `${client.start}.${++client.rounds}`;
    const request = offer ? { type: 'set', id, version: offer } : { type: 'get', id };
    const replies = new Map<string | number, Version>();

    const atClient = (name: string, version: Version): void => {
      if (open.get(host.self) !== ask) return;
      replies.set(countsReplies ? replies.size : name, version);
      if (replies.size < QUORUM) return;
      open.delete(host.self);
      host.cancelTimer('retry');
      next([...replies.values()].sort(compare));
    };
    const atReplica = (name: string): void => {
      const replica = replicas.get(name)!;
      if (offer && compare(replica.version, offer) < 0)
        replica.host.store((replica.version = offer));
      const { version } = replica;
      send(replica.host, host.self, { type: 'have', id, version }, () => atClient(name, version));
    };
    const ask = (): void => {
      for (const name of host.nodes('replica'))
        if (!replies.has(name)) send(host, name, request, () => atReplica(name));
      host.setTimer('retry', RETRY_MS);
    };
    open.set(host.self, ask);
    ask();
  };

  const perform = (client: Client, operation: Operation, answer: (result: Result) => void): void =>
    round(client, undefined, (versions) => {
      const newest = versions.at(-1)!;
      if (operation.kind === 'write') {
        const writer = `${client.host.self}.${client.start}`;
        const version = { value: operation.value, count: newest.count + 1, writer };
        round(client, version, () => answer('ok'));
      } else if (compare(versions[0]!, newest) < 0)
        round(client, newest, () => answer(newest.value));
      else answer(newest.value);
    });

  return (role) => (host) => {
    const receive = receiveAt(host);
    if (role === 'replica') {
      const version = (host.stored as Version | undefined) ?? { value: 0, count: 0, writer: '' };
      replicas.set(host.self, { host, version });
      return { receive };
    }
    const client = { host, start: Number(host.stored ?? 0) + 1, rounds: 0 };
    open.delete(host.self);
    host.store(client.start);
    return {
      receive,
      request: (operation, answer) => perform(client, operation as Operation, answer),
      elapsed: () => open.get(host.self)?.(),
    };
  };
};
