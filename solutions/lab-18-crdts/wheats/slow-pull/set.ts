/** The slow design of `counter.ts`. The tag of an add is its place in its author's log, and a remove lists tags. */
import type { SetReplica } from '#given/lab-18-crdts';

type Update = { item: string } | { ends: string[] };
type Logs = Record<string, Update[]>;
type Message = { type: 'pull'; at: number } | { type: 'operation'; at: number; update: Update };

const PULL_INTERVAL_MS = 200;

export const replica: SetReplica<Message, Logs> = (host) => {
  const peers = host.nodes().filter((name) => name !== host.self);
  const logs: Logs = host.stored ?? Object.fromEntries(host.nodes().map((name) => [name, []]));
  let pulls = 0;
  const append = (author: string, update: Update): void => {
    logs[author]!.push(update);
    host.store(logs);
  };
  /** The item of each tag that no remove has ended. */
  const liveItems = (): Map<string, string> => {
    const items = new Map<string, string>();
    for (const [author, log] of Object.entries(logs))
      for (const [at, update] of log.entries())
        if ('item' in update) items.set(`${author}.${at}`, update.item);
    for (const update of Object.values(logs).flat())
      if ('ends' in update) for (const tag of update.ends) items.delete(tag);
    return items;
  };
  host.setTimer('pull', PULL_INTERVAL_MS);
  return {
    request(operation, answer) {
      if (operation.kind === 'read') return answer([...liveItems().values()]);
      const { kind, item } = operation;
      const ends = [...liveItems()].flatMap(([tag, each]) => (each === item ? tag : []));
      append(host.self, kind === 'add' ? { item } : { ends });
      answer('ok');
    },
    receive(from, message) {
      const { at } = message;
      const update = logs[host.self]![at];
      if (message.type === 'operation' && at === logs[from]!.length) append(from, message.update);
      if (message.type === 'pull' && update) host.send(from, { type: 'operation', at, update });
    },
    elapsed() {
      const peer = peers[pulls++ % peers.length]!;
      host.send(peer, { type: 'pull', at: logs[peer]!.length });
      host.setTimer('pull', PULL_INTERVAL_MS);
    },
  };
};
