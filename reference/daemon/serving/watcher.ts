/**
 * Writes the control server's events to one client (a watcher), which may read more slowly than they happen.
 *
 * Each watcher has its own mailbox, so a slow one costs a bounded queue and delays nobody else. Events that do not fit
 * are dropped, and the stream reports that in their place: `{"event":"overflow","lost":12}`. A client that does not
 * read for a while is disconnected.
 */
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { CreateMailbox } from '#contracts/mailbox.ts';
import { after } from '#reference/host/timer.ts';

/** The most events that wait for one slow watcher, and the limit for their bytes. */
export const EVENTS_WAITING_MAX = 256;
export const EVENT_BYTES_WAITING_MAX = 1_048_576;
/** The stream ends if an event cannot be written within this time. */
export const EVENT_MS_MAX = 30_000;

export interface Watcher {
  /** Takes one event, as it is written on the wire. */
  tell(block: string): void;
  /** Ends the stream. Waiting events are dropped. */
  close(): void;
}

/** Streams to a response whose head is written. */
export const createWatcher = (response: ServerResponse, createMailbox: CreateMailbox): Watcher => {
  let waitingBytes = 0;
  /** The number of events that were dropped since the last one that was queued. */
  let lost = 0;

  const overflow = (): string =>
    lost === 0 ? '' : `data: ${JSON.stringify({ event: 'overflow', lost })}\n\n`;

  const mailbox = createMailbox<string>({
    lengthMax: EVENTS_WAITING_MAX,
    deadline: { ms: EVENT_MS_MAX, after },
    async handle(text, handling) {
      if (!response.write(text)) await once(response, 'drain', { signal: handling.signal });
    },
    ended(text, ending) {
      waitingBytes -= text.length;
      if (ending !== 'handled') response.destroy();
      // The next event may be far off, so the overflow is reported as soon as there is room.
      else if (lost > 0 && mailbox.length === 0) post('');
    },
  });

  /** Queues a text, after the report of any overflow. Returns whether there was room for both. */
  const post = (text: string): boolean => {
    const whole = overflow() + text;
    if (waitingBytes + whole.length > EVENT_BYTES_WAITING_MAX) return false;
    if (mailbox.post(whole) !== 'accepted') return false;
    waitingBytes += whole.length;
    lost = 0;
    return true;
  };

  response.on('close', () => void mailbox.abort());
  return {
    tell(block) {
      if (!post(block)) lost += 1;
    },
    close: () => void response.end(),
  };
};
