/** The events of `murmuration-kit/node`, and the bounded queue from which a program reads them at its own pace. */
import type { RecordId } from '#contracts/identifiers.ts';

/**
 * An event of a node. It is reported after the change is durable on that node. People have their names from
 * `network.json`. The node also has other events, for the commands of the kit, and a later release may add some here:
 * ignore those that you do not know.
 */
export type NodeEvent =
  | { event: 'connected' | 'disconnected'; peer: string }
  /**
   * A ledger record and all records that it links to are stored. `status` is `accepted`, or the reason why it is
   * invalid.
   */
  | { event: 'delivered'; id: RecordId; topic: string; author: string; status: string }
  /** A record of a topic that is not a ledger is stored. */
  | { event: 'heard'; id: RecordId; topic: string; author: string }
  /** Somebody has opened a private topic for this node. To accept, call `gossip.open` with `by`. */
  | { event: 'invited'; topic: string; opener: string }
  /** The stewards have decided something. */
  | { event: 'certified'; id: RecordId; kind: string }
  /** This node has stopped signing, and `status` gives the reason. If `status` is null, it signs again. */
  | { event: 'signing'; status: string | null; reason: string }
  /** No node has answered at an address so far. This node keeps dialling it. */
  | { event: 'unanswered'; address: string; reason: string }
  /** The program reads too slowly, so events were dropped at this point. `lost` is their number. */
  | { event: 'overflow'; lost: number };

/** The most events that wait for a slow reader. Further events are dropped. */
export const EVENTS_WAITING_MAX = 1_024;

/** A queue of events. The node adds to it with `tell`, and the program iterates over `events`. */
export interface Reader {
  readonly events: AsyncIterableIterator<NodeEvent>;
  tell(event: NodeEvent): void;
  /** Ends the queue. Events that are already waiting can still be read. */
  end(): void;
}

/** Makes an empty queue. `ended` is called once, whether the node or the program ends the queue. */
export const createReader = (ended: () => void): Reader => {
  const waiting: NodeEvent[] = [];
  let lost = 0;
  let isOver = false;
  let wake = (): void => undefined;

  const tellLost = (): void => {
    if (lost > 0) waiting.push({ event: 'overflow', lost });
    lost = 0;
  };
  const end = (): void => {
    if (isOver) return;
    isOver = true;
    wake();
    ended();
  };

  async function* read(): AsyncGenerator<NodeEvent, undefined> {
    for (;;) {
      if (waiting.length === 0) tellLost();
      const next = waiting.shift();
      if (next) yield next;
      else if (isOver) return undefined;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  }

  const reading = read();
  return {
    events: {
      next: () => reading.next(),
      // `end` is called here and not in the generator, which would not notice the end of a loop that never began.
      return() {
        end();
        return reading.return(undefined);
      },
      [Symbol.asyncIterator]() {
        return this;
      },
    },
    tell(event) {
      if (isOver) return;
      if (waiting.length >= EVENTS_WAITING_MAX) lost += 1;
      else {
        tellLost();
        waiting.push(event);
      }
      wake();
    },
    end,
  };
};
