/**
 * Pauses a simulated node: while it is paused, no callback reaches it, and all of them wait in order.
 *
 * This models a process that is stopped by SIGSTOP, or a laptop whose lid is closed. Timers expire, bytes and
 * confirmations of the disk arrive, and the node gets all of it in one burst when it resumes. The wall clock and the
 * monotonic clock keep running. What the node had sent before the pause stays in flight.
 */
import type { DurableStore, Host } from '#contracts/host.ts';
import type { DialResult, Link, LinkEvents, Transport } from '#contracts/transport.ts';

export interface Pauser {
  /** The same host, whose callbacks wait during a pause. */
  wrap<Wrapped extends Host>(host: Wrapped): Wrapped;
  pause(): void;
  /** Runs the callbacks that have waited, in the order of their arrival. */
  resume(): void;
  readonly isPaused: boolean;
}

export const createPauser = (): Pauser => {
  const waiting: (() => void)[] = [];
  let isPaused = false;
  let draining = false;

  const pass = (run: () => void): void => {
    if (isPaused || draining) waiting.push(run);
    else run();
  };

  const guardEvents = (events: LinkEvents): LinkEvents => ({
    received: (bytes) => pass(() => events.received(bytes)),
    drained: () => pass(() => events.drained()),
    closed: (reason) => pass(() => events.closed(reason)),
  });

  const guardLink = (link: Link): Link => ({
    side: link.side,
    proven: link.proven,
    binding: link.binding,
    remoteAddress: link.remoteAddress,
    get unsentBytes() {
      return link.unsentBytes;
    },
    open: (events) => link.open(guardEvents(events)),
    send: (frame) => link.send(frame),
    close: () => link.close(),
  });

  const guardResult = (result: DialResult): DialResult =>
    result.status === 'open' ? { ...result, link: guardLink(result.link) } : result;

  const guardTransport = (transport: Transport): Transport => ({
    listen: (address, accept) =>
      transport.listen(address, (link) => pass(() => accept(guardLink(link)))),
    dial: (address, expected, done) =>
      transport.dial(address, expected, (result) => pass(() => done(guardResult(result)))),
    close: () => transport.close(),
  });

  const guardStore = (store: DurableStore): DurableStore => ({
    get: (key) => store.get(key),
    load: (prefix) => store.load(prefix),
    commit: (writes, done) => store.commit(writes, (error) => pass(() => done(error))),
    close: () => store.close(),
  });

  return {
    wrap(host) {
      const guarded: Partial<Host> = {
        store: guardStore(host.store),
        transport: guardTransport(host.transport),
        after(delayMs, run) {
          let isCancelled = false;
          const cancel = host.after(delayMs, () =>
            pass(() => {
              if (!isCancelled) run();
            }),
          );
          return () => {
            isCancelled = true;
            cancel();
          };
        },
      };
      // The wrapper inherits from the host, so that the host's counters stay up to date.
      return Object.assign(Object.create(host) as typeof host, guarded);
    },
    pause() {
      isPaused = true;
    },
    resume() {
      isPaused = false;
      if (draining) return;
      draining = true;
      // A callback may pause the node again. The remaining callbacks then stay in the queue.
      for (
        let run = waiting.shift();
        run !== undefined;
        run = isPaused ? undefined : waiting.shift()
      ) {
        run();
      }
      draining = false;
    },
    get isPaused() {
      return isPaused;
    },
  };
};
