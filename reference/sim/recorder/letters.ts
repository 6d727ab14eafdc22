/**
 * Puts the events of a recorded simulation in order, and matches each received message with the event that sent it. A
 * "letter" is one sent message.
 */
import type { TopicMessage } from '#contracts/messages.ts';
import type { Event, Fate, Said } from '#reference/picture/recording.ts';
import { idsIn, keyOf } from './said.ts';

/** The time at which a message is sent or received, its sender and its receiver. */
export interface Way {
  readonly atMs: number;
  readonly node: string;
  readonly to: string;
}

/** A sent message, with the times at which it was received. */
interface Letter {
  readonly key: string;
  readonly way: Way;
  readonly message: TopicMessage;
  readonly heardMs: number[];
  /** Whether the message was merged with others into one announcement: see `joined`. */
  isPart: boolean;
}

/** An event, or the sending or receiving of a message, before its index in the recording is known. */
type Noted =
  | { readonly atMs: number; readonly event: Event }
  | { readonly atMs: number; readonly letter: Letter; readonly isHeard: boolean };

export interface Letters {
  note(event: Event): void;
  say(way: Way, message: TopicMessage): void;
  /** Notes that a node receives a message. A message that no recorded node sent is noted as sent now. */
  hear(way: Way, message: TopicMessage): void;
  /**
   * All events in order of time, merged with `steps`. Messages that may still be in flight at the end are left out.
   * Messages are described only here, because many entries get their names after they were sent.
   */
  events(
    steps: readonly Event[],
    endMs: number,
    saidIn: (message: TopicMessage) => Said,
  ): readonly Event[];
}

/** A message that takes longer than this is late. */
const LATE_MS = 500;

const fateOf = ({ way, heardMs }: Letter): Fate => {
  const [first] = heardMs;
  if (first === undefined) return 'is lost';
  if (heardMs.length > 1) return 'arrives twice';
  return first - way.atMs > LATE_MS ? 'comes late' : 'arrives';
};

/**
 * The newest letters, not yet received, that together contain exactly the entries of `message`; [] if there are none.
 */
const partsOf = (letters: readonly Letter[], message: TopicMessage): readonly Letter[] => {
  const rest = [...idsIn(message)];
  const parts: Letter[] = [];
  for (const letter of letters.toReversed()) {
    const ids = idsIn(letter.message);
    const isPart = letter.message.type === message.type && letter.heardMs.length === 0;
    if (!isPart || !ids.every((id) => rest.includes(id))) continue;
    parts.push(letter);
    for (const id of ids) rest.splice(rest.indexOf(id), 1);
    if (rest.length === 0) return parts;
  }
  return [];
};

export const createLetters = (): Letters => {
  const noted: Noted[] = [];
  /** The letters for each pair of sender and receiver, oldest first. */
  const sent = new Map<string, Letter[]>();

  const post = (way: Way, message: TopicMessage): Letter => {
    const letter: Letter = { key: keyOf(message), way, message, heardMs: [], isPart: false };
    noted.push({ atMs: way.atMs, letter, isHeard: false });
    const pair = `${way.node} ${way.to}`;
    sent.getOrInsertComputed(pair, () => []).push(letter);
    return letter;
  };

  /**
   * A node that waits for its disk merges its announcements. They are recorded as one message, sent at the time of the
   * last.
   */
  const joined = (letters: readonly Letter[], message: TopicMessage): Letter | undefined => {
    const parts = message.type === 'announce' ? partsOf(letters, message) : [];
    const [last] = parts;
    if (!last) return undefined;
    for (const part of parts) part.isPart = true;
    return post(last.way, message);
  };

  return {
    note: (event) => void noted.push({ atMs: event.atMs, event }),
    say: (way, message) => void post(way, message),
    hear(heard, message) {
      const { atMs, node, to } = heard;
      const key = keyOf(message);
      // The fastest link takes a millisecond, so a message that is sent at this moment cannot be the one that arrives.
      const letters = (sent.get(`${node} ${to}`) ?? []).filter(
        ({ way, isPart }) => way.atMs < atMs && !isPart,
      );
      const alike = letters.filter((letter) => letter.key === key);
      const letter =
        alike.find(({ heardMs }) => heardMs.length === 0) ??
        alike.at(-1) ??
        joined(letters, message) ??
        post(heard, message);
      letter.heardMs.push(atMs);
      noted.push({ atMs, letter, isHeard: true });
    },
    events(steps, endMs, saidIn) {
      const due = steps
        .filter(({ atMs }) => atMs <= endMs)
        .map((event): Noted => ({ atMs: event.atMs, event }));
      const isOver = ({ way, heardMs, isPart }: Letter): boolean =>
        !isPart && (heardMs.length > 0 || way.atMs + LATE_MS <= endMs);
      const all = [...due, ...noted]
        .filter((each) => 'event' in each || isOver(each.letter))
        .toSorted((left, right) => left.atMs - right.atMs);
      const places = new Map<Letter, number>();
      return all.map((each, place): Event => {
        if ('event' in each) return each.event;
        const { atMs, letter, isHeard } = each;
        if (isHeard) return { atMs, on: 'hear', node: letter.way.to, of: places.get(letter)! };
        places.set(letter, place);
        return { on: 'say', ...letter.way, said: saidIn(letter.message), fate: fateOf(letter) };
      });
    },
  };
};
