/** 03.7: more messages than the handler can do. How many callers are served in time is the learner's decision. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import type { CreateQueue } from '#given/lab-03-mailbox';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { create as referenceCreate } from '#reference/layers/mailbox/core.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { createOf, play, type Event, type Story } from './play.ts';
import { timeLine } from './feedback.ts';

interface Load {
  readonly name: string;
  readonly messages: number;
  readonly placesMax: number;
  readonly patienceMs: number;
  readonly everyMs: number;
  /** One of these for each message, drawn by the seed. */
  readonly worksMs: readonly number[];
  readonly seed: string;
  /** One message near the beginning takes so long. */
  readonly slowMs?: number;
  /** So many messages come 1 ms apart, then nothing until the next `everyMs`. */
  readonly burst?: number;
  /** Nobody posts until it is done and the patience of everybody has ended. */
  readonly hasPause?: boolean;
}

const storyOf = (load: Load): Story => {
  const { messages, placesMax, patienceMs, everyMs, worksMs, seed } = load;
  const { slowMs, hasPause, burst = 1 } = load;
  const random = createRandom(seed);
  const pauseMs = hasPause ? slowMs! + patienceMs : 0;
  const slow = slowMs === undefined ? messages : messages / 10;
  const calls = Array.from({ length: messages }, (_, index) => {
    const workMs = random.pick(worksMs);
    const atMs = (Math.floor(index / burst) + 1) * everyMs + (index % burst);
    return {
      atMs: atMs + (index > slow ? pauseMs : 0),
      workMs: index === slow ? slowMs! : workMs,
    };
  });
  return { placesMax, patienceMs, calls };
};

const sum = (numbers: readonly number[]): number =>
  numbers.reduce((total, each) => total + each, 0);

/** How many messages the handler can do in this time, without those that nobody has the patience for. */
const couldServe = (load: Load): number => {
  const { calls } = storyOf(load);
  const works = calls.map(({ workMs }) => workMs!);
  const worth = works.filter((workMs) => workMs <= load.patienceMs);
  const lostMs = sum(works) - sum(worth);
  const wholeMs = calls.at(-1)!.atMs + load.patienceMs;
  return Math.min(worth.length, Math.floor((wholeMs - lostMs) / (sum(worth) / worth.length)));
};

interface Served {
  readonly served: number;
  /** From the post to the answer, on average, of those who were not served. */
  readonly toldAfterMs: number;
  /** Callers that were refused at once. */
  readonly turnedAway: number;
  /** Callers whose message was begun, and not done in time. */
  readonly tooLate: number;
  /** The last post that was refused, and what was before it. */
  readonly last?: readonly Event[];
  /** What happened to the first message that was begun too late. */
  readonly wasted?: readonly Event[];
  /** The post that an idle mailbox refused, and what was before it. */
  readonly refused?: readonly Event[];
  /** Callers whose message was ended unbegun, while the handler was free and got no other message. */
  readonly dropped: number;
  /** The first of these endings, and what was before it. */
  readonly drop?: readonly Event[];
  /** What was in front of the first message that was begun too late. */
  readonly inFront?: string;
}

/** Whether the handler gets a message at this moment, after this event. */
const isBegunAfter = (events: readonly Event[], index: number): boolean => {
  const { atMs } = events[index]!;
  for (let at = index + 1; events[at]?.atMs === atMs; at += 1) {
    if (events[at]!.on === 'begin') return true;
  }
  return false;
};

const serve = (create: CreateQueue, load: Load): Served => {
  const events = play(create, storyOf(load));
  const postedAt = new Map<number, number>();
  const begun = new Set<number>();
  const told: number[] = [];
  let served = 0;
  let turnedAway = 0;
  let tooLate = 0;
  let lastAt: number | undefined;
  let waiting = 0;
  let underWay = 0;
  let late: number | undefined;
  let refusedAt: number | undefined;
  let dropped = 0;
  let dropAt: number | undefined;
  const inFront = new Map<number, string>();
  for (const [index, event] of events.entries()) {
    if (event.on === 'post') {
      postedAt.set(event.message, event.atMs);
      inFront.set(event.message, `${waiting} wait in front, and the handler has ${underWay}`);
      if (event.answer === 'accepted') waiting += 1;
      else {
        told.push(0);
        turnedAway += 1;
        lastAt = index;
        if (waiting === 0 && underWay === 0) refusedAt ??= index;
      }
    } else if (event.on === 'begin') {
      begun.add(event.message);
      waiting -= 1;
      underWay += 1;
    } else if (event.on === 'done') underWay -= 1;
    else if (event.on === 'end') {
      if (!begun.has(event.message)) {
        waiting -= 1;
        if (underWay === 0 && !isBegunAfter(events, index)) {
          dropped += 1;
          dropAt ??= index;
        }
      }
      const waitedMs = event.atMs - postedAt.get(event.message)!;
      if (event.as === 'handled' && waitedMs <= load.patienceMs) served += 1;
      else {
        told.push(waitedMs);
        if (begun.has(event.message)) {
          late ??= event.message;
          tooLate += 1;
        }
      }
    }
  }
  const upTo = (index: number): readonly Event[] => events.slice(Math.max(0, index - 5), index + 1);
  return {
    served,
    turnedAway,
    tooLate,
    dropped,
    ...(dropAt !== undefined && { drop: upTo(dropAt) }),
    ...(lastAt !== undefined && { last: upTo(lastAt) }),
    toldAfterMs: told.length === 0 ? 0 : Math.round(sum(told) / told.length),
    ...(late !== undefined && {
      wasted: events.filter((event) => 'message' in event && event.message === late),
      inFront: inFront.get(late)!,
    }),
    ...(refusedAt !== undefined && {
      refused: upTo(refusedAt),
    }),
  };
};

const loadText = ({ name, messages, everyMs, placesMax, patienceMs, burst = 1 }: Load): string =>
  `${messages} messages, ${burst === 1 ? 'one' : `${burst} of them 1 ms apart,`} every ${everyMs} ms; the handler needs ${name}; ${placesMax} places, patience ${patienceMs} ms`;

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

const judge = (load: Load, found: Served): Finding | undefined => {
  const { served, turnedAway, tooLate, dropped, wasted = [], refused, last = [] } = found;
  const { drop = [], inFront = '' } = found;
  const input = loadText(load);
  if (refused) {
    return {
      diagnosis: 'refuses-when-idle',
      headline: 'An idle mailbox refuses a message',
      input,
      saw: 'full, while nobody waits and the handler is free',
      expected: 'accepted',
      because:
        'a message that can begin at once is the best chance to find out how fast the handler is now',
      trace: marked(refused, (event) => event === refused.at(-1), 'nobody waits'),
    };
  }
  const could = couldServe(load);
  if (served >= could / 2) return undefined;
  const common = {
    headline: `Only ${served} of ${load.messages} callers are served, and the handler can do ${could}`,
    input,
  };
  if (dropped > Math.max(turnedAway, tooLate)) {
    return {
      ...common,
      diagnosis: 'drops-when-free',
      saw: `${served} served; ${dropped} messages were ended and never begun, while the handler was free`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: 'only a message that begins can show how fast the handler is now',
      trace: marked(drop, (event) => event === drop.at(-1), 'the handler is free'),
      place: { file: 'mailbox.ts', symbol: 'next' },
    };
  }
  if (turnedAway > tooLate) {
    return {
      ...common,
      diagnosis: 'refuses-too-many',
      saw: `${served} served, ${turnedAway} refused`,
      expected: `at least ${Math.ceil(could / 2)} served`,
      because: 'the handler has time for more of them, and is idle between the messages',
      trace: marked(last, (event) => event === last.at(-1), 'it could be served in time'),
    };
  }
  return {
    ...common,
    diagnosis: 'serves-too-few',
    saw: `${served} served; the handler was busy with messages whose callers had no patience left`,
    expected: `at least ${Math.ceil(could / 2)} served`,
    because: 'a queue makes no handler faster, and work for a caller that has given up is lost',
    trace: marked(wasted, ({ on }) => on === 'begin', 'too late to be done in time').map(
      (line, index) => (index === 0 ? { ...line, text: `${line.text}; ${inFront}` } : line),
    ),
  };
};

/** The loads of the chapter, which are always tried. */
const LOADS: readonly Omit<Load, 'seed'>[] = [
  { name: '10 ms', messages: 2_000, placesMax: 32, patienceMs: 200, everyMs: 9, worksMs: [10] },
  { name: '10 ms', messages: 2_000, placesMax: 32, patienceMs: 200, everyMs: 5, worksMs: [10] },
  {
    name: '1 ms, and 40 ms for one of four',
    messages: 2_000,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 9,
    worksMs: [1, 1, 1, 40],
  },
  {
    name: '10 ms, and once 5000 ms',
    messages: 2_000,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 12,
    worksMs: [10],
    slowMs: 5_000,
  },
  {
    name: '10 ms, and once 5000 ms, followed by a pause',
    messages: 200,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 12,
    worksMs: [10],
    slowMs: 5_000,
    hasPause: true,
  },
  { name: '90 ms', messages: 600, placesMax: 32, patienceMs: 200, everyMs: 45, worksMs: [90] },
  {
    name: '10 ms, and once 250 ms',
    messages: 500,
    placesMax: 32,
    patienceMs: 200,
    everyMs: 400,
    worksMs: [10],
    slowMs: 250,
    burst: 10,
  },
];

/** Between a tenth and three times too much. */
const drawLoad = (random: Random): Omit<Load, 'seed'> => {
  const workMs = 5 + random.integer(16);
  const everyMs = Math.max(1, Math.floor(workMs / (1.1 + 2 * random.next())));
  const patienceMs = workMs * (10 + random.integer(20));
  const placesMax = 32 + random.integer(97);
  return {
    name: `${workMs} ms`,
    messages: 1_000,
    placesMax,
    patienceMs,
    everyMs,
    worksMs: [workMs],
  };
};

const servedByReference = remembering((load: Load) => serve(referenceCreate, load));

export const loadCheck: Check = check({
  id: '03.7',
  law: 'Under overload, goodput is at least half the maximum; an idle mailbox always accepts',
  points: 18,
  place: { file: 'mailbox.ts', symbol: 'post' },
  after: ['03.2', '03.4', '03.5'],
  inputs: ({ random }): readonly Load[] =>
    [...LOADS, drawLoad(random), drawLoad(random)].map((load, index) => ({
      ...load,
      seed: `${index} ${random.integer(1_000_000)}`,
    })),
  observe: (parts, load: Load) => serve(createOf(parts), load),
  judge,
  inputText: loadText,
  proves(count, yours, loads) {
    const [first] = loads;
    const reference = servedByReference(first!);
    const shares = yours.map(({ served }, index) => served / couldServe(loads[index]!));
    const worst = shares.indexOf(Math.min(...shares));
    const percent = (share: number): string => `${Math.min(100, Math.round(100 * share))} %`;
    const theirs = servedByReference(loads[worst]!).served / couldServe(loads[worst]!);
    return [
      `${count} loads. In the first load you serve ${yours[0]!.served} of ${first!.messages} callers`,
      `and tell the others after ${yours[0]!.toldAfterMs} ms`,
      `(the reference ${reference.served}, after ${reference.toldAfterMs} ms).`,
      `In your worst load you serve ${percent(shares[worst]!)} of what the handler can do`,
      `(the reference ${percent(theirs)}): ${loadText(loads[worst]!)}`,
    ].join(' ');
  },
});
