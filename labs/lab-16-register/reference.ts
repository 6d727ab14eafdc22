/**
 * The reference implementation of lab 16: the ABD register. A read skips its second round if its whole quorum has the
 * newest version already.
 */
import type { Client, Operation, Replica, Result, Version } from './given.ts';

type Request = { type: 'get'; id: string } | { type: 'set'; id: string; version: Version };
/** Both requests get the same reply: what the replica has afterwards. */
type Message = Request | { type: 'have'; id: string; version: Version };

const RETRY_MS = 500;

/** Returns a negative number if `a` is older than `b`, and 0 if both are the same write. */
export const compare = (a: Version, b: Version): number =>
  a.count - b.count || Number(a.writer > b.writer) - Number(a.writer < b.writer);

export const replica: Replica<Message, Version> = (host) => {
  let version = host.stored ?? { value: 0, count: 0, writer: '' };
  return {
    receive(from, message) {
      if (message.type === 'set' && compare(version, message.version) < 0)
        host.store((version = message.version));
      host.send(from, { type: 'have', id: message.id, version });
    },
  };
};

interface Open {
  readonly operation: Operation;
  readonly answer: (result: Result) => void;
  readonly request: Request;
  readonly replies: Map<string, Version>;
}

export const client: Client<Message, number> = (host) => {
  const replicas = host.nodes('replica');
  const start = (host.stored ?? 0) + 1;
  host.store(start);
  let serial = 0;
  let open: Open | undefined;

  const send = ({ request, replies }: Open): void => {
    for (const to of replicas.filter((name) => !replies.has(name))) host.send(to, request);
    host.setTimer('retry', RETRY_MS);
  };

  const begin = (operation: Operation, answer: Open['answer'], version?: Version): void => {
    const id = `${start}.${++serial}`;
    const request: Request = version ? { type: 'set', id, version } : { type: 'get', id };
    send((open = { operation, answer, request, replies: new Map() }));
  };

  const endRound = ({ operation, answer, request, replies }: Open): void => {
    open = undefined;
    host.cancelTimer('retry');
    if (request.type === 'set')
      return answer(operation.kind === 'read' ? request.version.value : 'ok');
    const versions = [...replies.values()].sort(compare);
    const newest = versions.at(-1)!;
    if (operation.kind === 'write') {
      const writer = `${host.self}.${start}`;
      begin(operation, answer, { value: operation.value, count: newest.count + 1, writer });
    } else if (compare(versions[0]!, newest) < 0) begin(operation, answer, newest);
    else answer(newest.value);
  };

  return {
    request: begin,
    elapsed: () => open && send(open),
    receive(from, message) {
      if (message.type !== 'have' || message.id !== open?.request.id) return;
      open.replies.set(from, message.version);
      if (open.replies.size > replicas.length / 2) endRound(open);
    },
  };
};
