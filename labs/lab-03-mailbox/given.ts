/** Given: the types of lab 03. The lab page explains each function and effect. */
import type { Effect as EffectOn, MailboxCore } from '#contracts/mailbox-core.ts';

/**
 * A decision. Decisions are carried out in the order in which `next` returns them.
 *
 *   { begin: 3 }                the handler begins message 3
 *   { end: 3, as: 'handled' }   the caller of message 3 gets this answer; it can also be
 *                               'failed', 'deadline_exceeded' or 'aborted'
 */
export type Effect = EffectOn<number>;

/** What `create` returns: the functions `post`, `done`, `close` and `next`. */
export type Queue = MailboxCore<number>;

/** Makes an empty mailbox. `capacity` messages can wait in it, and each caller waits at most `timeoutMs`. */
export type CreateQueue = (capacity: number, timeoutMs: number) => Queue;

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** How a call ends, and how many milliseconds after the start. */
export interface Ending {
  readonly as: 'handled' | 'failed' | 'deadline_exceeded' | 'aborted' | 'full';
  readonly atMs: number;
}

/** 03.8 The endings of three messages. */
export type Trace = Answer<
  {
    /** The timeout of each caller. */
    readonly patienceMs: number;
    /** When the first handler posts the second message. */
    readonly postsAtMs: number;
    /** When the third message comes. */
    readonly thirdAtMs: number;
  },
  { readonly first: Ending; readonly second: Ending; readonly third: Ending }
>;

/**
 * One step of a schedule:
 *
 *   'post 30'   a message comes, and the handler needs 30 ms for it
 *   'fail 30'   a message comes, and the handler throws after 30 ms
 *   'wait 50'   50 ms pass
 */
export type Step = `${'post' | 'fail' | 'wait'} ${number}`;

type Explained = 'counts-from-the-begin' | 'begins-too-early';
type Schedules = { readonly [fault in Explained]: readonly Step[] };

interface Asked {
  readonly message: number;
  /** `counts-from-the-begin` only: how long the caller of this message must wait. */
  readonly waitsMs?: number;
}

/**
 * 03.9 For each of two faults at most five steps that show it. The question says which message must show it. A
 * function is called once for each fault.
 */
export type Explain =
  | Schedules
  | ((fault: Explained, asked: Asked) => readonly Step[] | Schedules);
