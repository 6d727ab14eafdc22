/**
 * A slow design. Every replica keeps a log for each author. Every 200 ms it asks one peer, in turn, for a single
 * operation of that peer's own log.
 */
import type { CounterReplica } from '#given/lab-18-crdts';

type Logs = Record<string, number[]>;
type Message = { type: 'pull'; at: number } | { type: 'operation'; at: number; amount: number };

const PULL_INTERVAL_MS = 200;

export const replica: CounterReplica<Message, Logs> = (host) => {
  const peers = host.nodes().filter((name) => name !== host.self);
  const logs = host.stored ?? Object.fromEntries(host.nodes().map((name) => [name, []]));
  let pulls = 0;
  const append = (author: string, amount: number): void => {
    logs[author]!.push(amount);
    host.store(logs);
  };
  host.setTimer('pull', PULL_INTERVAL_MS);
  return {
    request(operation, answer) {
      if (operation.kind === 'read')
        return answer(
          Object.values(logs)
            .flat()
            .reduce((sum, amount) => sum + amount, 0),
        );
      append(host.self, operation.amount);
      answer('ok');
    },
    receive(from, message) {
      const { at } = message;
      const amount = logs[host.self]![at];
      if (message.type === 'operation' && at === logs[from]!.length) append(from, message.amount);
      if (message.type === 'pull' && amount !== undefined)
        host.send(from, { type: 'operation', at, amount });
    },
    elapsed() {
      const peer = peers[pulls++ % peers.length]!;
      host.send(peer, { type: 'pull', at: logs[peer]!.length });
      host.setTimer('pull', PULL_INTERVAL_MS);
    },
  };
};
