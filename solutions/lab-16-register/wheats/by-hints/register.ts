/** What the third hints lead to, with the state at the top of the file. Each node has its own copy of it. */
import type { Client, Operation, Replica, Result, Version } from '#given/lab-16-register';

type Message = { type: 'read' | 'write' | 'done'; id: string; version?: Version };

// Compare counts first, and then the names of the writers, in clients and in replicas. A replica takes only a newer
// version. Before a read answers, it sends the version that it found, unchanged, and waits for a majority.
const newer = (a: Version, b: Version): Version => {
  if (a.count !== b.count) return a.count > b.count ? a : b;
  return a.writer < b.writer ? a : b;
};

// A replica stores a version before it acknowledges it, and begins with the stored one. A client counts its starts on
// its disk, and puts that number into its ids and into its name as a writer.
export const replica: Replica<Message, Version> = (host) => {
  let mine = host.stored ?? { value: 0, count: 0, writer: '' };
  return {
    receive(from, { id, version }) {
      if (version) host.store((mine = newer(mine, version)));
      host.send(from, { type: 'done', id, version: mine });
    },
  };
};

let open: { operation: Operation; answer: (result: Result) => void } | undefined;
let request: Message;
let replies: Record<string, Version> = {};
let rounds = 0;

export const client: Client<Message, number> = (host) => {
  const starts = (host.stored ?? 0) + 1;
  host.store(starts);

  // End a round when more than half of the replicas have replied, and take the newest of all their replies. Until then,
  // send the request of this round again from a timer.
  const broadcast = (): void => {
    if (!open) return;
    for (const to of host.nodes('replica')) host.send(to, request);
    host.setTimer('again', 100);
  };

  // Give each round a new id, which the replies repeat, and ignore all other ids. Keep the replies by their sender.
  // After a timeout, repeat the round, and not the operation.
  const begin = (version?: Version): void => {
    const id = `${starts}/${rounds++}`;
    request = version ? { type: 'write', id, version } : { type: 'read', id };
    replies = {};
    broadcast();
  };

  return {
    request(operation, answer) {
      open = { operation, answer };
      begin();
    },
    elapsed: broadcast,
    receive(from, { id, version }) {
      if (!open || id !== request.id) return;
      replies[from] = version!;
      if (Object.keys(replies).length <= host.nodes('replica').length / 2) return;
      const { operation, answer } = open;
      if (request.version) {
        open = undefined;
        return answer(operation.kind === 'read' ? request.version.value : 'ok');
      }
      // Let a replica keep a value with a count. A client first asks for both. A read returns the value with the
      // largest count, and a write sends its value with that count plus 1.
      const found = Object.values(replies).reduce(newer);
      const writer = `${host.self}/${starts}`;
      begin(
        operation.kind === 'read'
          ? found
          : { value: operation.value, count: found.count + 1, writer },
      );
    },
  };
};
