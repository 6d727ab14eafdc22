/**
 * Runs and judges the long loads of check 03.7 (mailbox under overload): counts the callers that are served in time,
 * and what happens to the others.
 */
import type { Finding, TraceLine } from '#checkpoint';
import type { CreateQueue } from '#given/lab-03-mailbox';
import { sum } from '#reference/layers/shared/sum.ts';
import { createRandom } from '#reference/sim/random.ts';
import { play, type Event, type Story } from './play.ts';
import { timeLine } from './feedback.ts';

export interface Load {
  readonly name: string;
  readonly messages: number;
  readonly placesMax: number;
  readonly patienceMs: number;
  readonly everyMs: number;
  /** The possible work times. The seed chooses one for each message. */
  readonly worksMs: readonly number[];
  readonly seed: string;
  /** The work time of one slow message near the beginning. */
  readonly slowMs?: number;
  /** The number of messages in a burst. They arrive `apartMs` apart, and a new burst begins every `everyMs`. */
  readonly burst?: number;
  /** The time between the messages of a burst. The default is 1. */
  readonly apartMs?: number;
  /** Whether posting pauses after the slow message, until that message is done and every deadline has passed. */
  readonly hasPause?: boolean;
  /** An opening phase, whose messages have their own interval and work time. */
  readonly opening?: {
    readonly messages: number;
    readonly everyMs: number;
    readonly workMs: number;
  };
  /** What `now` is at 0 ms. */
  readonly startMs?: number;
  /** Whether the result includes all events, which a picture needs. */
  readonly isDetailed?: boolean;
}

/** The index of the slow message. Without one, it is beyond the last. */
const slowIndexOf = ({ messages, slowMs }: Load): number =>
  slowMs === undefined ? messages : messages / 10;

export const storyOf = (load: Load): Story => {
  const { messages, placesMax, patienceMs, everyMs, worksMs, seed } = load;
  const { slowMs, hasPause, opening, burst = 1, apartMs = 1, startMs = 0 } = load;
  const random = createRandom(seed);
  const pauseMs = hasPause ? slowMs! + patienceMs : 0;
  const savedMs = opening ? opening.messages * (everyMs - opening.everyMs) + everyMs : 0;
  const slow = slowIndexOf(load);
  const calls = Array.from({ length: messages }, (_, index) => {
    if (opening && index < opening.messages)
      return { atMs: index * opening.everyMs, workMs: opening.workMs };
    const workMs = worksMs.length > 1 ? random.pick(worksMs) : worksMs[0]!;
    const atMs = (Math.floor(index / burst) + 1) * everyMs + (index % burst) * apartMs - savedMs;
    return {
      atMs: atMs + (index > slow ? pauseMs : 0),
      workMs: index === slow ? slowMs! : workMs,
    };
  });
  return { placesMax, patienceMs, calls, startMs };
};

/**
 * Returns how many messages the handler can process during the story, without those that take longer than the timeout.
 */
const couldServe = ({ calls, patienceMs }: Story): number => {
  const works = calls.map(({ workMs }) => workMs!);
  const worth = works.filter((workMs) => workMs <= patienceMs);
  const lostMs = sum(works) - sum(worth);
  const wholeMs = calls.at(-1)!.atMs + patienceMs;
  return Math.min(worth.length, Math.floor((wholeMs - lostMs) / (sum(worth) / worth.length)));
};

export interface Served {
  readonly served: number;
  /** How many the handler could serve. */
  readonly could: number;
  /** The average time from the post to the answer, for callers that were not served. */
  readonly toldAfterMs: number;
  /** Callers that were refused at once. */
  readonly turnedAway: number;
  /** The first message that was refused. */
  readonly firstRefused?: number;
  /** Callers whose message was begun, and not done in time. */
  readonly tooLate: number;
  /** Callers whose message was done in time, but who did not get the answer `handled` in time. */
  readonly untold: number;
  /** The last refused post, with the events just before it. */
  readonly last?: readonly Event[];
  /** What happened to the first message that was begun too late. */
  readonly wasted?: readonly Event[];
  /** Callers whose message was ended before its deadline, in place of being begun. */
  readonly dropped: number;
  /** The last of these early endings, with the events just before it. */
  readonly drop?: readonly Event[];
  /** A text that says how many messages were ahead of the first message that was begun too late. */
  readonly inFront?: string;
  /** All events. They are included only if the load has `isDetailed`. */
  readonly events?: readonly Event[];
}

export const serve = (create: CreateQueue, load: Load): Served => {
  const story = storyOf(load);
  const events = play(create, story);
  const postedAt = new Map<number, number>();
  const begun = new Set<number>();
  const doneInTime = new Set<number>();
  const served = new Set<number>();
  const told: number[] = [];
  let turnedAway = 0;
  let firstRefused: number | undefined;
  let lastAt: number | undefined;
  let waiting = 0;
  let underWay = 0;
  let dropped = 0;
  let dropAt: number | undefined;
  const inFront = new Map<number, string>();
  for (const [index, event] of events.entries()) {
    if (event.on === 'post') {
      postedAt.set(event.message, event.atMs);
      inFront.set(event.message, `${waiting} waiting in front of it, ${underWay} running`);
      if (event.answer === 'accepted') waiting += 1;
      else {
        told.push(0);
        turnedAway += 1;
        firstRefused ??= event.message;
        lastAt = index;
      }
    } else if (event.on === 'begin') {
      begun.add(event.message);
      waiting -= 1;
      underWay += 1;
    } else if (event.on === 'done') {
      underWay -= 1;
      if (event.atMs - postedAt.get(event.message)! < load.patienceMs)
        doneInTime.add(event.message);
    } else if (event.on === 'end') {
      const waitedMs = event.atMs - postedAt.get(event.message)!;
      if (!begun.has(event.message)) {
        waiting -= 1;
        if (waitedMs < load.patienceMs) {
          dropped += 1;
          dropAt = index;
        }
      }
      if (event.as === 'handled' && waitedMs <= load.patienceMs) served.add(event.message);
      else told.push(waitedMs);
    }
  }
  const unserved = [...begun].filter((message) => postedAt.has(message) && !served.has(message));
  const tooLate = unserved.filter((message) => !doneInTime.has(message));
  const [late] = tooLate;
  const upTo = (index: number): readonly Event[] => events.slice(Math.max(0, index - 5), index + 1);
  return {
    served: served.size,
    could: couldServe(story),
    turnedAway,
    tooLate: tooLate.length,
    untold: unserved.length - tooLate.length,
    dropped,
    ...(load.isDetailed && { events }),
    ...(firstRefused !== undefined && { firstRefused }),
    ...(dropAt !== undefined && { drop: upTo(dropAt) }),
    ...(lastAt !== undefined && { last: upTo(lastAt) }),
    toldAfterMs: told.length === 0 ? 0 : Math.round(sum(told) / told.length),
    ...(late !== undefined && {
      wasted: events.filter((event) => 'message' in event && event.message === late),
      inFront: inFront.get(late)!,
    }),
  };
};

export const loadText = (load: Load): string => {
  const { name, messages, everyMs, placesMax, patienceMs } = load;
  const { opening, startMs, burst = 1, apartMs = 1 } = load;
  return [
    `${messages} messages, ${burst === 1 ? 'one' : `${burst} of them ${apartMs} ms apart,`} every ${everyMs} ms`,
    `the handler needs ${name}`,
    ...(opening
      ? [
          `but the first ${opening.messages} come every ${opening.everyMs} ms and take ${opening.workMs} ms`,
        ]
      : []),
    `${placesMax} slots, timeout ${patienceMs} ms`,
    ...(startMs ? [`now is ${startMs} at 0 ms`] : []),
  ].join('; ');
};

/** What became of the callers of a load. */
export const totalsOf = ({ messages }: Load, found: Served): readonly TraceLine[] => [
  { text: `served in time: ${found.served} of ${messages} callers` },
  { text: `refused at once: ${found.turnedAway}` },
  { text: `removed from the queue before the deadline: ${found.dropped}` },
  { text: `begun, but not finished in time: ${found.tooLate}` },
];

const marked = (
  events: readonly Event[],
  isBad: (event: Event) => boolean,
  mark: string,
): TraceLine[] => {
  const bad = events.findIndex(isBad);
  return timeLine(events).map((line, index) =>
    index === bad ? { ...line, bad: true, mark } : line,
  );
};

export const judgeLoad = (load: Load, found: Served): Finding | undefined => {
  const { served, turnedAway, tooLate, untold, dropped, wasted = [], last = [] } = found;
  const { drop = [], inFront = '', firstRefused = 0 } = found;
  const input = loadText(load);
  const { could } = found;
  if (served >= could / 2) return undefined;
  const common = {
    headline: `Only ${served} of ${load.messages} callers are served, and the handler can do ${could}`,
    input,
  };
  if (served + untold >= could / 2) {
    return {
      ...common,
      diagnosis: 'no-answer-after-the-work',
      saw: `${served} served; ${untold} more messages were done in time, and their callers were not told handled`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: 'a caller is served only if it is told handled by its deadline',
      place: { file: 'mailbox.ts', symbol: 'done' },
    };
  }
  // The handler has either had too little to do, or has worked for callers that had already timed out.
  const wasIdle = served + untold + tooLate < could / 2;
  if (wasIdle && dropped > turnedAway) {
    return {
      ...common,
      diagnosis: 'drops-when-free',
      saw: `${served} served; ${dropped} messages were ended before their deadline, and never begun`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: `the handler had time for more of them within their timeout of ${load.patienceMs} ms; if next sheds by a time that done measures, print that time`,
      trace: marked(drop, (event) => event === drop.at(-1), 'the last one that is shed'),
      place: { file: 'mailbox.ts', symbol: 'next' },
    };
  }
  if (wasIdle && turnedAway > 0) {
    const slow = slowIndexOf(load) + 1;
    const refusals: Finding = {
      ...common,
      diagnosis: 'refuses-too-many',
      saw: `${served} served, ${turnedAway} refused`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: 'the handler has time for more of them within their timeouts',
      trace: marked(last, (event) => event === last.at(-1), 'the last refusal'),
    };
    if (firstRefused <= slow) return refusals;
    return {
      ...refusals,
      saw: `no refusal before the slow message, number ${slow}, and ${turnedAway} after it`,
      because: `every later message took ${load.worksMs[0]} ms, so what done learns from one slow message must not count for ever`,
      place: { file: 'mailbox.ts', symbol: 'done' },
    };
  }
  if (wasIdle) {
    return {
      ...common,
      diagnosis: 'never-begins',
      saw: `${served} served; the handler got only ${served + untold + tooLate} accepted messages`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: 'a free handler gets the oldest waiting message from the first call of next',
      place: { file: 'mailbox.ts', symbol: 'next' },
    };
  }
  return {
    ...common,
    diagnosis: 'serves-too-few',
    saw: `${served} served; ${tooLate} messages were begun, and not done before their deadline`,
    expected: `at least ${Math.ceil(could / 2)} served`,
    because: load.opening
      ? 'the handler has become slower, which only messages that end too late can show; post or next must then shed more'
      : 'a caller waits for all messages in front and for its own, and work that ends at the deadline is too late; post or next must shed more',
    place: { file: 'mailbox.ts', symbol: dropped > 0 ? 'next' : 'post' },
    trace: marked(wasted, ({ on }) => on === 'begin', 'too late to be done in time').map(
      (line, index) => (index === 0 ? { ...line, text: `${line.text}; ${inFront}` } : line),
    ),
  };
};
