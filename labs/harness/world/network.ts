/**
 * The simulated network of the checks of labs 07 (gossip) and 15 (Raft). It tracks which nodes are linked, and what
 * happens to each message between two of them.
 *
 *   linked    both can send to each other
 *   cut       a link on which every message is lost, and neither node notices
 *   fate      what a schedule has decided about a message in one direction: lost, duplicated or delayed
 *   holding   messages wait until a step decides about them
 *
 * Every message is recorded when it is sent, together with its fate.
 */
import type { Fate } from '#reference/picture/recording.ts';
import type { Timeline } from './timeline.ts';

const LATE_MS = 500;

/** A name for two nodes, whichever is named first. */
export const pairName = (left: string, right: string): string =>
  left < right ? `${left} ${right}` : `${right} ${left}`;

/** What a step decides about one message. */
export const FATES = {
  pass: 'arrives',
  lose: 'is lost',
  twice: 'arrives twice',
  late: 'comes late',
} as const;

/**
 * The events that the network records. A `say` is the sending of a message, and a `miss` is the loss of one that
 * waited.
 */
export type Traffic<Said> =
  | {
      readonly on: 'say';
      readonly node: string;
      readonly to: string;
      readonly said: Said;
      readonly fate: Fate;
      readonly held?: true;
    }
  | { readonly on: 'miss'; readonly node: string; readonly of: number };

/** A message in transit. */
export interface InFlight<Message> {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  /** The index of the `say` event in which the message was sent. */
  readonly of: number;
}

export interface Late<Message> extends InFlight<Message> {
  readonly atMs: number;
}

export interface Network<Message, Said> {
  link(left: string, right: string): void;
  /** The link ends; messages that wait on it are lost. */
  unlink(left: string, right: string): void;
  isLinked(left: string, right: string): boolean;
  /** From now on every message between the two is lost, and so are those that wait. */
  cut(left: string, right: string): void;
  /** Ends a cut, and cancels the pending decisions to lose, duplicate or delay messages between the two. */
  mend(left: string, right: string): void;
  /**
   * Decides the fate of the message at position `place`, from 1, among the undecided messages in this direction.
   * Waiting messages are counted first, and then those that will be sent. For a message that is not sent yet, `arrives`
   * has no effect.
   */
  decide(from: string, to: string, fate: Exclude<Fate, 'waits'>, place: number): void;
  /** The messages that wait, oldest first. */
  waiting(): readonly InFlight<Message>[];
  /** Lets the waiting messages for which `isMeant` is true arrive. */
  pass(isMeant: (inFlight: InFlight<Message>) => boolean): void;
  /** From now on messages wait. */
  hold(): void;
  /** Every message that waits arrives, and none waits any more. */
  release(): void;
  /** Sends a message. `said` is what the timeline keeps of it. */
  send(from: string, to: string, message: Message, said: Said): void;
  /** Notes a message that the caller delivers itself: it arrives, whatever was decided. */
  inject(from: string, to: string, message: Message, said: Said): InFlight<Message>;
  /** Takes out the next message that arrives at once. */
  next(): InFlight<Message> | undefined;
  /** The next message that comes late. */
  nextLate(): Late<Message> | undefined;
  /** Takes out what `nextLate` returns. */
  takeLate(): void;
}

export const createNetwork = <Message, Said>(
  timeline: Pick<Timeline<Traffic<Said>>, 'nowMs' | 'note' | 'decide'>,
): Network<Message, Said> => {
  const linked = new Set<string>();
  const cuts = new Set<string>();
  /** The fates of the next messages, by direction, such as `ann ben`. An empty slot means that nothing is decided. */
  const fates = new Map<string, (Fate | undefined)[]>();
  /** The messages that arrive at once. */
  const queue: InFlight<Message>[] = [];
  /** The delayed messages. All have the same delay, so the first to be sent is the first to arrive. */
  const late: Late<Message>[] = [];
  /** The waiting messages, in the order in which they were sent. */
  let waiting: InFlight<Message>[] = [];
  let isHolding = false;

  const note = (
    from: string,
    to: string,
    message: Message,
    fate: Fate,
    said: Said,
  ): InFlight<Message> => {
    const held = fate === 'waits' && { held: true as const };
    const of = timeline.note({ on: 'say', node: from, to, said, fate, ...held });
    return { from, to, message, of };
  };

  const fateOf = (from: string, to: string): Fate => {
    const pair = pairName(from, to);
    if (!linked.has(pair) || cuts.has(pair)) return 'is lost';
    return fates.get(`${from} ${to}`)?.shift() ?? (isHolding ? 'waits' : 'arrives');
  };

  /** Sends a message on its way, as was decided about it. */
  const carry = (inFlight: InFlight<Message>, fate: Fate): void => {
    if (fate === 'arrives') queue.push(inFlight);
    if (fate === 'arrives twice') queue.push(inFlight, inFlight);
    if (fate === 'comes late') late.push({ ...inFlight, atMs: timeline.nowMs + LATE_MS });
    if (fate === 'waits') waiting.push(inFlight);
  };

  /** Gives this fate to the waiting messages for which `isMeant` is true. */
  const settle = (isMeant: (inFlight: InFlight<Message>) => boolean, fate: Fate): void => {
    const meant = waiting.filter(isMeant);
    waiting = waiting.filter((inFlight) => !isMeant(inFlight));
    for (const inFlight of meant) {
      timeline.decide(inFlight.of, fate);
      if (fate === 'is lost') timeline.note({ on: 'miss', node: inFlight.to, of: inFlight.of });
      carry(inFlight, fate);
    }
  };

  const loseWaiting = (left: string, right: string): void => {
    const pair = pairName(left, right);
    settle(({ from, to }) => pairName(from, to) === pair, 'is lost');
  };

  return {
    link: (left, right) => void linked.add(pairName(left, right)),
    unlink(left, right) {
      linked.delete(pairName(left, right));
      loseWaiting(left, right);
    },
    isLinked: (left, right) => linked.has(pairName(left, right)),
    cut(left, right) {
      cuts.add(pairName(left, right));
      loseWaiting(left, right);
    },
    mend(left, right) {
      cuts.delete(pairName(left, right));
      fates.delete(`${left} ${right}`);
      fates.delete(`${right} ${left}`);
    },
    decide(from, to, fate, place) {
      const open = waiting.filter((inFlight) => inFlight.from === from && inFlight.to === to);
      const decided = open[place - 1];
      if (decided) {
        settle((inFlight) => inFlight === decided, fate);
        return;
      }
      // Only a waiting message can be passed, because it is not known which message will be sent later.
      if (fate === 'arrives') return;
      const way = `${from} ${to}`;
      const next = [...(fates.get(way) ?? [])];
      let at = -1;
      for (let left = place - open.length; left > 0; left--) {
        do at += 1;
        while (next[at] !== undefined);
      }
      next[at] = fate;
      fates.set(way, Array.from(next));
    },
    waiting: () => waiting,
    pass: (isMeant) => settle(isMeant, 'arrives'),
    hold: () => void (isHolding = true),
    release() {
      isHolding = false;
      settle(() => true, 'arrives');
    },
    send(from, to, message, said) {
      const fate = fateOf(from, to);
      carry(note(from, to, message, fate, said), fate);
    },
    inject: (from, to, message, said) => note(from, to, message, 'arrives', said),
    next: () => queue.shift(),
    nextLate: () => late[0],
    takeLate: () => void late.shift(),
  };
};
