/**
 * The herald: announcements that follow each other closely go to a peer in one message.
 *
 * A peer takes only so many messages a second, and a batch of records counts as one (`rates.ts`). An author may sign a
 * thousand entries a second. If each had a message of its own, most would be dropped, and the peer would get the
 * entries only after the next digest. So the first announcement goes at once. All that follow within a window go
 * together at its end. Requests by id are joined in the same way. The order of records stays.
 *
 * All windows of a topic end at the same time. So a message that several peers get is encoded once.
 */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import { BATCH_MAX, type Announce, type Request, type TopicMessage } from '#contracts/messages.ts';

/**
 * At most forty messages a second to one peer about one topic. A peer takes fifty a second from a Known sender, and a
 * hundred from a Partner, so there is room for others. A person does not notice 25 ms.
 */
export const ANNOUNCE_WINDOW_MS = 25;

/** Messages that can be joined. */
type Gathered = Announce | Request;

/** The messages of one kind for one peer in one topic. */
interface Line {
  readonly peer: Did;
  /** In the order of the calls, with the number of the call. */
  waiting: { readonly number: number; readonly message: Gathered }[];
  /** How many records and ids wait. */
  items: number;
  /** When the last message was sent. */
  saidAt: number;
}

/** The current window of a topic. */
interface Window {
  readonly lines: Map<string, Line>;
  cancel: Cancel;
}

/** A clock, timers, and who sends what the herald passes on. */
export interface HeraldOptions {
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  /** A message of any length, to each of these. */
  readonly send: (peers: readonly Did[], message: TopicMessage) => void;
}

/** Joins messages on their way from the performer to the peers. */
export interface Herald {
  /** Sends a message now, or joined with the next ones of its kind within ANNOUNCE_WINDOW_MS. */
  send(peers: readonly Did[], message: TopicMessage): void;
  /** Drops the messages that wait for this peer. */
  disconnected(peer: Did): void;
  closed(topic: Topic): void;
  stop(): void;
}

const isGathered = (message: TopicMessage): message is Gathered =>
  message.type === 'announce' || message.type === 'request';

const itemsIn = (message: Gathered): number =>
  message.ids.length + (message.type === 'announce' ? message.records.length : 0);

/** Joins messages of one kind. There is at least one. */
const joined = (messages: readonly Gathered[]): Gathered => {
  const [first] = messages;
  const ids = [...new Set(messages.flatMap((message) => message.ids))];
  if (first!.type === 'request') return { ...first!, ids };
  const records = messages.flatMap((message) =>
    message.type === 'announce' ? message.records : [],
  );
  return { ...first!, records, ids };
};

const keyOf = (peer: Did, type: Gathered['type']): string => `${type} ${peer}`;

/** A herald that has sent nothing yet. */
export const createHerald = ({ host, send }: HeraldOptions): Herald => {
  const windows = new Map<Topic, Window>();
  let calls = 0;

  /** Sends what waits in these lines. Peers that get the same messages are served together. */
  const flush = (lines: Iterable<Line>): void => {
    const alike = new Map<string, { readonly peers: Did[]; readonly messages: Gathered[] }>();
    for (const line of lines) {
      const { peer, waiting } = line;
      if (waiting.length === 0) continue;
      const key = waiting.map(({ number }) => number).join();
      const group = alike.get(key) ?? {
        peers: [],
        messages: waiting.map(({ message }) => message),
      };
      group.peers.push(peer);
      alike.set(key, group);
      Object.assign(line, { waiting: [], items: 0, saidAt: host.monotonic() });
    }
    for (const { peers, messages } of alike.values()) send(peers, joined(messages));
  };

  /** Whether nothing was sent in this line for the length of a window. */
  const isQuiet = ({ waiting, saidAt }: Line): boolean =>
    waiting.length === 0 && host.monotonic() - saidAt >= ANNOUNCE_WINDOW_MS;

  /** Ends a window. The next one begins if a message was sent lately. */
  const turn = (topic: Topic, { lines }: Window): void => {
    windows.delete(topic);
    for (const [key, line] of lines) if (isQuiet(line)) lines.delete(key);
    if (lines.size > 0) open(topic, lines);
    flush(lines.values());
  };

  const open = (topic: Topic, lines: Map<string, Line>): Window => {
    const window: Window = {
      lines,
      cancel: host.after(ANNOUNCE_WINDOW_MS, () => turn(topic, window)),
    };
    windows.set(topic, window);
    return window;
  };

  const gather = (peers: readonly Did[], message: Gathered): void => {
    const { topic, type } = message;
    const { lines } = windows.get(topic) ?? open(topic, new Map());
    const number = ++calls;
    const now: Did[] = [];
    const full: Line[] = [];
    for (const peer of peers) {
      const line = lines.get(keyOf(peer, type));
      if (!line || isQuiet(line)) {
        const saidAt = host.monotonic();
        lines.set(keyOf(peer, type), { peer, waiting: [], items: 0, saidAt });
        now.push(peer);
        continue;
      }
      line.waiting.push({ number, message });
      line.items += itemsIn(message);
      if (line.items >= BATCH_MAX) full.push(line);
    }
    if (now.length > 0) send(now, message);
    flush(full);
  };

  return {
    send(peers, message) {
      if (isGathered(message)) {
        gather(peers, message);
        return;
      }
      // A digest names what is announced. If it came first, the peer would ask for those records.
      if (message.type === 'digest') {
        const lines = windows.get(message.topic)?.lines;
        for (const peer of peers) {
          const line = lines?.get(keyOf(peer, 'announce'));
          if (line) flush([line]);
        }
      }
      send(peers, message);
    },
    disconnected(peer) {
      for (const { lines } of windows.values()) {
        lines.delete(keyOf(peer, 'announce'));
        lines.delete(keyOf(peer, 'request'));
      }
    },
    closed(topic) {
      windows.get(topic)?.cancel();
      windows.delete(topic);
    },
    stop() {
      for (const { cancel } of windows.values()) cancel();
      windows.clear();
    },
  };
};
