/**
 * An operation as a generator, with a client that has no disk: its ids and names are random. One timer ticks for ever,
 * timestamps follow the clock where they can, and replicas pass news on to each other.
 */
import type { Client, Operation, Replica, Result, Version } from '#given/lab-16-register';

type Message = { kind: 'request' | 'reply' | 'news'; nonce: number; version: Version };

const ZERO: Version = { value: 0, count: -1, writer: '' };

const newer = (a: Version, b: Version): Version =>
  b.count > a.count || (b.count === a.count && b.writer > a.writer) ? b : a;

export const replica: Replica<Message, Version> = (host) => {
  let version = host.stored ?? ZERO;
  return {
    receive(from, message) {
      if (newer(version, message.version) !== version) {
        host.store((version = message.version));
        for (const to of host.nodes('replica')) host.send(to, { kind: 'news', nonce: 0, version });
      }
      if (message.kind === 'request') host.send(from, { ...message, kind: 'reply', version });
    },
  };
};

export const client: Client<Message, never> = (host) => {
  const replicas = host.nodes('replica');
  let [nonce, sent, replies] = [0, ZERO, new Map<string, Version>()];
  let running: Generator<Version, void, Version> | undefined;

  function* perform(
    operation: Operation,
    answer: (result: Result) => void,
  ): NonNullable<typeof running> {
    const newest = yield ZERO;
    if (operation.kind === 'read') yield newest;
    else {
      const count = Math.max(host.now(), newest.count + 1);
      yield { value: operation.value, count, writer: String(host.random()) };
    }
    answer(operation.kind === 'read' ? newest.value : 'ok');
  }

  const send = (): void => {
    if (running)
      for (const to of replicas) host.send(to, { kind: 'request', nonce, version: sent });
  };

  const resume = (newest: Version): void => {
    const step = running!.next(newest);
    if (step.done) running = undefined;
    [nonce, sent, replies] = [host.random(), step.value ?? ZERO, new Map()];
    send();
  };

  host.setTimer('tick', 300);
  return {
    request(operation, answer) {
      running = perform(operation, answer);
      resume(ZERO);
    },
    elapsed() {
      host.setTimer('tick', 300);
      send();
    },
    receive(from, message) {
      if (message.nonce === nonce && replies.set(from, message.version).size > replicas.length / 2)
        resume([...replies.values()].reduce(newer));
    },
    view: () => (running ? [...replies.keys()] : 'idle'),
  };
};
