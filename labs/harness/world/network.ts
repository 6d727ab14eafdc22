/**
 * The network of a world: which nodes are linked, and what becomes of a message between two of them.
 *
 *   linked    both can send to each other
 *   cut       a link on which every message is lost, and nobody notices
 *   fate      what a schedule has decided about a message in one direction: lost, twice, late
 *   holding   messages wait until a step decides about them
 *
 * Every message is noted when it is sent, together with its fate.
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

/** What a network notes. A `miss` is the loss of a message that waited. */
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

/** A message under way. */
export interface InFlight<Message> {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  /** The place of the `say` among the events. */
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
  /** The cut ends, and messages that were still to be lost, doubled or late are not. */
  mend(left: string, right: string): void;
  /**
   * Decides about a message in this direction: the first, second, ... of those that nothing has decided
   * about, messages that wait before those that will be sent. One that arrives need not be waited for.
   */
  decide(from: string, to: string, fate: Exclude<Fate, 'waits'>, place: number): void;
  /** The messages that wait, oldest first. */
  waiting(): readonly InFlight<Message>[];
  /** Those of the waiting messages arrive that are meant. */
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
  /** By direction, `ann ben`: about the next messages. Nothing is decided where a place is empty. */
  const fates = new Map<string, (Fate | undefined)[]>();
  /** What arrives at once. */
  const queue: InFlight<Message>[] = [];
  /** Everything is late by the same time, so the first to be sent is the first to arrive. */
  const late: Late<Message>[] = [];
  /** What waits, in the order in which it was sent. */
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

  /** These have waited; now this becomes of them. */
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
      // Nobody can tell which message will be sent, so none is passed before it waits.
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
