/**
 * The control server's stream of server-sent events. Each event has an id, so that a client can resume after a
 * disconnection.
 *
 * The newest events are kept in a bounded buffer. A client that reconnects sends the last id that it received
 * (`Last-Event-ID`), and gets the events since then. If the buffer does not reach back so far, or the node has
 * restarted, the client first gets the event `missed`.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { CreateMailbox } from '#contracts/mailbox.ts';
import type { Node } from '#contracts/node.ts';
import { eventView } from '#reference/operations/events.ts';
import { createWatcher, type Watcher } from './watcher.ts';

/** The most clients at one time. */
export const STREAMS_MAX = 16;
/** The most events that are kept for clients that reconnect, and the limit for their bytes. */
export const EVENTS_KEPT_MAX = 1_024;
export const EVENT_BYTES_KEPT_MAX = 1_048_576;
/** A comment is sent at this interval, so that both ends of a quiet stream learn that the other is there. */
const HEARTBEAT_MS = 15_000;

interface KeptEvent {
  readonly number: number;
  readonly text: string;
}

export interface EventStream {
  /** Serves a client until it leaves or is too slow. Returns false if there are `STREAMS_MAX` clients already. */
  serve(request: IncomingMessage, response: ServerResponse): boolean;
  /** Ends every stream. */
  close(): void;
}

const MISSED = 'data: {"event":"missed"}\n\n';

/** `epoch` distinguishes this start of the node from every other. */
export const createEventStream = (
  node: Node,
  epoch: string,
  createMailbox: CreateMailbox,
): EventStream => {
  const kept: KeptEvent[] = [];
  const watchers = new Set<Watcher>();
  let keptBytes = 0;
  let last = 0;

  const keep = (number: number, text: string): void => {
    kept.push({ number, text });
    keptBytes += text.length;
    while (kept.length > EVENTS_KEPT_MAX || keptBytes > EVENT_BYTES_KEPT_MAX) {
      keptBytes -= kept.shift()?.text.length ?? 0;
    }
  };

  const cancel = node.watch((event) => {
    last += 1;
    const text = `id: ${epoch}.${last}\ndata: ${JSON.stringify(eventView(node, event))}\n\n`;
    keep(last, text);
    for (const watcher of watchers) watcher.tell(text);
  });

  const heartbeat = setInterval(() => {
    for (const watcher of watchers) watcher.tell(': here\n\n');
  }, HEARTBEAT_MS);
  heartbeat.unref();

  /** The events that a client has missed since this id. */
  const missedSince = (id: string): string => {
    const [heardEpoch, text = ''] = id.split('.');
    const number = /^\d{1,15}$/.test(text) ? Number(text) : -1;
    const oldest = kept[0]?.number ?? last + 1;
    const reaches = heardEpoch === epoch && number >= oldest - 1 && number <= last;
    const texts = kept.filter((each) => !reaches || each.number > number).map((each) => each.text);
    return `${reaches ? '' : MISSED}${texts.join('')}`;
  };

  return {
    serve(request, response) {
      if (watchers.size >= STREAMS_MAX) return false;
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      response.write(': here\n\n');
      const heard = request.headers['last-event-id'];
      if (typeof heard === 'string') response.write(missedSince(heard));
      const watcher = createWatcher(response, createMailbox);
      watchers.add(watcher);
      response.on('close', () => watchers.delete(watcher));
      return true;
    },
    close() {
      cancel();
      clearInterval(heartbeat);
      for (const watcher of watchers) watcher.close();
    },
  };
};
