/**
 * Batches the announcements (pushes of new records) that a node sends to a peer in quick succession into one message.
 *
 * A peer accepts only a limited number of messages a second, and a batch of records counts as one (`rates.ts`). An
 * author may sign a thousand entries a second. If each had a message of its own, most would be dropped, and the peer
 * would get the entries only after the next digest. So the first announcement is sent at once, and all that follow
 * within a time window are sent together at its end. Requests by id are batched in the same way. The order of records
 * is preserved.
 *
 * The windows of all peers in a topic end at the same time, so a message for several peers is encoded once.
 */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { BATCH_MAX, type Announce, type Request, type TopicMessage } from '#contracts/messages.ts';

/**
 * This window gives about forty batches a second for one peer and one topic. A peer accepts fifty messages a second
 * from a sender of the trust class Known, and a hundred from a Partner, so there is room for other messages. A person
 * does not notice 25 ms.
 */
export const ANNOUNCE_WINDOW_MS = 25;

/** The messages that can be batched. */
type Batchable = Announce | Request;

/** The messages of one kind for one peer in one topic. */
interface Queue {
  readonly peer: Did;
  /** The queued messages in order, each with the serial number of the `enqueue` call that added it. */
  waiting: { readonly number: number; readonly message: Batchable }[];
  /** The number of records and ids in `waiting`. */
  items: number;
  /** The monotonic time at which the last message was sent. */
  sentAt: number;
}

/** The current window of a topic. */
interface Window {
  readonly queues: Map<string, Queue>;
  cancel: Cancel;
}

export interface AnnounceBatcherOptions {
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  /** Sends a message of any length to each of these peers. */
  readonly send: (peers: readonly Did[], message: TopicMessage) => void;
}

/** Batches messages on their way from the effect runner to the peers. */
export interface AnnounceBatcher {
  /** Sends a message at once, or within `ANNOUNCE_WINDOW_MS` in a batch with others of its kind. */
  send(peers: readonly Did[], message: TopicMessage): void;
  /** Drops the messages that wait for this peer. */
  onDisconnected(peer: Did): void;
  onTopicClosed(topic: Topic): void;
  stop(): void;
}

const isBatchable = (message: TopicMessage): message is Batchable =>
  message.type === 'announce' || message.type === 'request';

const itemsIn = (message: Batchable): number =>
  message.ids.length + (message.type === 'announce' ? message.records.length : 0);

/** Merges messages into one. The caller must pass at least one message, and all must be of the same kind. */
const joined = (messages: readonly Batchable[]): Batchable => {
  const [first] = messages;
  const ids = [...new Set(messages.flatMap((message) => message.ids))];
  if (first!.type === 'request') return { ...first!, ids };
  const records = messages.flatMap((message) =>
    message.type === 'announce' ? message.records : [],
  );
  return { ...first!, records, ids };
};

const keyOf = (peer: Did, type: Batchable['type']): string => `${type} ${peer}`;

export const createAnnounceBatcher = ({ host, send }: AnnounceBatcherOptions): AnnounceBatcher => {
  const windows = new Map<Topic, Window>();
  let calls = 0;

  /** Sends the messages in these queues. Peers with the same queued messages share one call of `send`. */
  const flush = (queues: Iterable<Queue>): void => {
    const alike = new Map<string, { readonly peers: Did[]; readonly messages: Batchable[] }>();
    for (const queue of queues) {
      const { peer, waiting } = queue;
      if (waiting.length === 0) continue;
      const key = waiting.map(({ number }) => number).join();
      const group = alike.get(key) ?? {
        peers: [],
        messages: waiting.map(({ message }) => message),
      };
      group.peers.push(peer);
      alike.set(key, group);
      Object.assign(queue, { waiting: [], items: 0, sentAt: host.monotonic() });
    }
    for (const { peers, messages } of alike.values()) send(peers, joined(messages));
  };

  /** Whether the queue is empty and has sent nothing for the length of a window. */
  const isQuiet = ({ waiting, sentAt }: Queue): boolean =>
    waiting.length === 0 && host.monotonic() - sentAt >= ANNOUNCE_WINDOW_MS;

  /** Ends a window and sends its queued messages. The next window begins unless all queues are quiet. */
  const endWindow = (topic: Topic, { queues }: Window): void => {
    windows.delete(topic);
    for (const [key, queue] of queues) if (isQuiet(queue)) queues.delete(key);
    if (queues.size > 0) open(topic, queues);
    flush(queues.values());
  };

  const open = (topic: Topic, queues: Map<string, Queue>): Window => {
    const window: Window = {
      queues,
      cancel: host.after(ANNOUNCE_WINDOW_MS, () => endWindow(topic, window)),
    };
    windows.set(topic, window);
    return window;
  };

  const enqueue = (peers: readonly Did[], message: Batchable): void => {
    const { topic, type } = message;
    const { queues } = windows.get(topic) ?? open(topic, new Map());
    const number = ++calls;
    const now: Did[] = [];
    const full: Queue[] = [];
    for (const peer of peers) {
      const queue = queues.get(keyOf(peer, type));
      if (!queue || isQuiet(queue)) {
        const sentAt = host.monotonic();
        queues.set(keyOf(peer, type), { peer, waiting: [], items: 0, sentAt });
        now.push(peer);
        continue;
      }
      queue.waiting.push({ number, message });
      queue.items += itemsIn(message);
      if (queue.items >= BATCH_MAX) full.push(queue);
    }
    if (now.length > 0) send(now, message);
    flush(full);
  };

  return {
    send(peers, message) {
      if (isBatchable(message)) {
        enqueue(peers, message);
        return;
      }
      // Queued announcements are sent before a digest. The digest covers their records, so if it arrived first, the
      // peer would request them.
      if (message.type === 'digest') {
        const queues = windows.get(message.topic)?.queues;
        for (const peer of peers) {
          const queue = queues?.get(keyOf(peer, 'announce'));
          if (queue) flush([queue]);
        }
      }
      send(peers, message);
    },
    onDisconnected(peer) {
      for (const { queues } of windows.values()) {
        queues.delete(keyOf(peer, 'announce'));
        queues.delete(keyOf(peer, 'request'));
      }
    },
    onTopicClosed(topic) {
      windows.get(topic)?.cancel();
      windows.delete(topic);
    },
    stop() {
      for (const { cancel } of windows.values()) cancel();
      windows.clear();
    },
  };
};
