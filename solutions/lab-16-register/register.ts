/** The ABD register: every operation asks a majority, and then stores on a majority. */
import type { Client, Operation, Replica, Result, Version } from '#given/lab-16-register';

type Message =
  | { type: 'query' | 'ack'; id: string }
  | { type: 'reply' | 'update'; id: string; version: Version };

const RETRY_MS = 500;
const INITIAL: Version = { value: 0, count: 0, writer: '' };

const isNewer = (a: Version, b: Version): boolean =>
  a.count > b.count || (a.count === b.count && a.writer > b.writer);

export const replica: Replica<Message, Version> = (host) => {
  let version = host.stored ?? INITIAL;
  return {
    receive(from, message) {
      const { id } = message;
      if (message.type === 'query') host.send(from, { type: 'reply', id, version });
      if (message.type !== 'update') return;
      if (isNewer(message.version, version)) {
        version = message.version;
        host.store(version);
      }
      host.send(from, { type: 'ack', id });
    },
  };
};

/** A request to all replicas, with the replies so far by their senders. */
interface Round {
  readonly request: Message;
  readonly replies: Map<string, Message>;
  readonly next: (replies: Message[]) => void;
}

export const client: Client<Message, number> = (host) => {
  const replicas = host.nodes('replica');
  // The number of this start keeps its ids and timestamps apart from those before a crash.
  const start = (host.stored ?? 0) + 1;
  host.store(start);
  const writer = `${host.self}.${start}`;
  let rounds = 0;
  let round: Round | undefined;

  const newId = (): string => `${start}.${++rounds}`;

  const send = (): void => {
    if (!round) return;
    for (const to of replicas) if (!round.replies.has(to)) host.send(to, round.request);
    host.setTimer('retry', RETRY_MS);
  };

  const begin = (request: Message, next: Round['next']): void => {
    round = { request, replies: new Map(), next };
    send();
  };

  const update = (version: Version, next: () => void): void =>
    begin({ type: 'update', id: newId(), version }, next);

  const perform = (operation: Operation, answer: (result: Result) => void): void =>
    begin({ type: 'query', id: newId() }, (replies) => {
      const versions = replies.flatMap((reply) => ('version' in reply ? [reply.version] : []));
      const newest = versions.reduce((a, b) => (isNewer(b, a) ? b : a));
      if (operation.kind === 'read') update(newest, () => answer(newest.value));
      else update({ value: operation.value, count: newest.count + 1, writer }, () => answer('ok'));
    });

  return {
    request: perform,
    elapsed: send,
    receive(from, message) {
      if (!round || message.id !== round.request.id) return;
      const { replies, next } = round;
      replies.set(from, message);
      if (2 * replies.size <= replicas.length) return;
      round = undefined;
      next([...replies.values()]);
    },
  };
};
