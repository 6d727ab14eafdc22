/**
 * Runs a story (a test scenario) of lab 03 in virtual time, and returns its events: callers post, a handler works, and
 * the mailbox under test decides. `next` is called at the same points as in the shell, the code that drives a mailbox
 * in the reference node.
 */
import type { Parts } from '#checkpoint';
import type { CreateQueue, Effect, Queue } from '#given/lab-03-mailbox';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';

/** What the handler does with a message. */
export interface Work {
  /** The work time, or `null` if the handler never returns. */
  readonly workMs: number | null;
  readonly isFailing?: boolean;
  /** A message that the handler posts to its own mailbox after `workMs`. It returns when that message is answered. */
  readonly asks?: Work;
}

export interface Call extends Work {
  readonly atMs: number;
}

export interface Story {
  readonly placesMax: number;
  readonly patienceMs: number;
  /** The posts, in the order of their times. They are the messages 1, 2, 3 and so on. */
  readonly calls: readonly Call[];
  readonly closes?: readonly { readonly atMs: number; readonly how: 'finish' | 'give up' }[];
  /** What `now` is at 0 ms of the story. The default is 0. */
  readonly startMs?: number;
  /** The story is played only up to this time, so answers may be missing at its end. */
  readonly untilMs?: number;
  /**
   * How a second mailbox of the same program is used: it gets this call before the story, or takes turns with the
   * mailbox under test. With `always` it runs even between `done` and `next`, where the shell lets nothing else run.
   */
  readonly beside?: 'post' | 'begin' | 'close' | 'turns' | 'always';
  /** Messages with the same deadline share one call of `next`. The shell has a timer for each. */
  readonly sharesTimers?: boolean;
  /** Whether the judge ignores the breaches that a control explains (see `blame.ts`). */
  readonly isLenient?: boolean;
}

/** The message that an effect names. */
interface Numbered {
  readonly message: number;
  /** The number as text, if JSON would change it: `NaN`. */
  readonly literal?: string;
}

const numbered = (message: number): Numbered => {
  const literal = literalOf(message);
  return literal === JSON.stringify(message) ? { message } : { message, literal };
};

export const numberText = ({ message, literal }: Numbered): string => literal ?? String(message);

export type Event = { readonly atMs: number } & (
  | { readonly on: 'post'; readonly message: number; readonly answer: string }
  | ({ readonly on: 'begin' } & Numbered)
  | { readonly on: 'done'; readonly message: number; readonly as: 'handled' | 'failed' }
  | ({ readonly on: 'end'; readonly as: string } & Numbered)
  | { readonly on: 'close'; readonly how: string }
  /** `next` returned something else than a list of effects. */
  | { readonly on: 'odd'; readonly text: string }
);

/** The function under test. */
export const createOf = (parts: Parts): CreateQueue => parts['mailbox']!['create'] as CreateQueue;

/** Returns a string unchanged, and any other value as a literal. */
const wordOf = (value: unknown): string => (typeof value === 'string' ? value : literalOf(value));

const isBegin = (effect: unknown): effect is Extract<Effect, { readonly begin: number }> =>
  typeof (effect as { readonly begin?: unknown } | undefined)?.begin === 'number';

const OTHER_TIMEOUT_MS = 7;
const OTHER_WORK_MS = 100_000;

/**
 * Creates a second mailbox, with a slow handler and a clock of its own, and returns a function that runs one turn of
 * it. In each turn one message arrives and times out. Its messages have the same numbers as those of the mailbox under
 * test. It may shed them, and then gets no `done`.
 */
const createTurns = (create: CreateQueue): (() => void) => {
  const other = create(1, OTHER_TIMEOUT_MS);
  let turns = 0;
  let isBusy = false;
  const look = (now: number): void => {
    const effects: unknown = other.next(now);
    isBusy ||= Array.isArray(effects) && effects.some(isBegin);
  };
  return () => {
    const now = turns * OTHER_WORK_MS;
    if (isBusy) {
      isBusy = false;
      other.done(now, 'handled');
      look(now);
    }
    // No post comes after a call of `next` at the same moment.
    other.post(now + 1, ++turns);
    look(now + 1);
    look(now + 1 + OTHER_TIMEOUT_MS);
  };
};

/**
 * Uses a second mailbox before the story begins. It gets two messages, and the mailbox under test gets no message 2.
 */
const disturb = (other: Queue, beside: Story['beside']): void => {
  other.post(0, 1);
  other.post(0, 2);
  if (beside === 'begin') other.next(0);
  if (beside !== 'close') return;
  try {
    other.close('give up');
    other.next(0);
  } catch {
    // 03.6 reports that close is not written yet.
  }
};

/** The name of a call, for the lines that it prints: `post 2 at 10 ms`. */
export const callText = (call: string, atMs: number): string => `${call} at ${atMs} ms`;

/**
 * Runs a story, and returns its events. Set `isFromBegin` for a mailbox that counts the timeout from the begin of a
 * message, so that `next` is also called at that deadline.
 */
export const play = (create: CreateQueue, story: Story, isFromBegin = false): readonly Event[] => {
  const {
    placesMax,
    patienceMs,
    calls,
    closes = [],
    startMs = 0,
    untilMs = Infinity,
    beside,
  } = story;
  const clock = createScheduler(0);
  const queue = create(placesMax, patienceMs);
  const takeTurn = beside === 'turns' || beside === 'always' ? createTurns(create) : undefined;
  if (beside && !takeTurn) disturb(create(placesMax, patienceMs), beside);
  const events: Event[] = [];
  /** The work of each message that was accepted and has not begun. */
  const open = new Map<number, Work>();
  /** Handlers that wait for the answer to a message. */
  const asking = new Map<number, () => void>();
  const deadlines = new Set<number>();
  let posted = calls.length;
  let isLookDue = false;

  const call = <Value>(name: string, act: (now: number) => Value): Value => {
    const isTurn = beside === 'always' || events.at(-1)?.on !== 'done';
    if (takeTurn && isTurn && events.length > 0) named('the other mailbox', takeTurn);
    return named(callText(name, clock.now()), () => act(startMs + clock.now()));
  };

  const look = (): void => {
    const effects: unknown = call('next', (now) => queue.next(now));
    if (!Array.isArray(effects)) {
      events.push({ atMs: clock.now(), on: 'odd', text: literalOf(effects) });
      return;
    }
    for (const effect of effects as Partial<Record<string, unknown>>[]) {
      if (isBegin(effect)) begin(effect.begin);
      else if (typeof effect?.['end'] === 'number') {
        const { end, as } = effect as Extract<Effect, { readonly end: number }>;
        events.push({ atMs: clock.now(), on: 'end', ...numbered(end), as: wordOf(as) });
        asking.get(end)?.();
        asking.delete(end);
      } else events.push({ atMs: clock.now(), on: 'odd', text: literalOf([effect]) });
    }
  };

  const begin = (message: number): void => {
    events.push({ atMs: clock.now(), on: 'begin', ...numbered(message) });
    const work = open.get(message);
    if (work === undefined) return;
    open.delete(message);
    const { workMs, isFailing = false, asks } = work;
    const done = (): void => {
      const as = isFailing ? 'failed' : 'handled';
      events.push({ atMs: clock.now(), on: 'done', message, as });
      call('done', (now) => queue.done(now, as));
      look();
    };
    if (isFromBegin) clock.after(patienceMs, look);
    if (workMs === null) return;
    clock.after(workMs, () => {
      if (asks === undefined) done();
      // The answer comes in the middle of `look`, and the handler goes on after it.
      else if (!post(++posted, asks, () => clock.after(0, done))) clock.after(0, done);
    });
  };

  /** Posts a message, and returns whether it was accepted. */
  const post = (message: number, work: Work, answered?: () => void): boolean => {
    const answer = wordOf(call(`post ${message}`, (now) => queue.post(now, message)));
    events.push({ atMs: clock.now(), on: 'post', message, answer });
    if (answer !== 'accepted') return false;
    open.set(message, work);
    if (answered) asking.set(message, answered);
    const deadlineMs = clock.now() + patienceMs;
    if (!story.sharesTimers || !deadlines.has(deadlineMs)) clock.at(deadlineMs, look);
    deadlines.add(deadlineMs);
    // All posts of one moment come before the call of `next`.
    if (!isLookDue) {
      isLookDue = true;
      clock.after(0, () => {
        isLookDue = false;
        look();
      });
    }
    return true;
  };

  for (const [index, each] of calls.entries()) clock.at(each.atMs, () => post(index + 1, each));
  for (const { atMs, how } of closes) {
    clock.at(atMs, () => {
      events.push({ atMs: clock.now(), on: 'close', how });
      call('close', () => queue.close(how));
      look();
    });
  }
  // The limit stops a mailbox that begins the same message again and again.
  const eventsMax = 20 * (calls.length + 5);
  while (events.length < eventsMax && clock.now() < untilMs && clock.step());
  return events;
};
