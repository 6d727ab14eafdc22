/** Given in lab 03 (mailbox): the types. The lab page explains each function and effect. */
import type { Effect as EffectOn, MailboxCore } from '#contracts/mailbox-core.ts';

/**
 * An action that your queue asks for. Effects are performed in the order in which `next` returns them.
 *
 *   { begin: 3 }                the handler begins message 3
 *   { end: 3, as: 'handled' }   the caller of message 3 gets this answer; it can also be
 *                               'failed', 'deadline_exceeded' or 'aborted'
 */
export type Effect = EffectOn<number>;

/** The result of `create`: the functions `post`, `done`, `close` and `next`. */
export type Queue = MailboxCore<number>;

/** Makes an empty mailbox. `capacity` messages can wait in it, and each caller waits at most `timeoutMs`. */
export type CreateQueue = (capacity: number, timeoutMs: number) => Queue;

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** The answer that a caller gets, and its time in milliseconds after the start. */
export interface Ending {
  readonly as: 'handled' | 'failed' | 'deadline_exceeded' | 'aborted' | 'full';
  readonly atMs: number;
}

/** The answer to question 03.8: how the call of each of three messages ends. */
export type Trace = Answer<
  {
    /** The timeout of each caller. */
    readonly patienceMs: number;
    /** The time at which the handler of the first message posts the second one. */
    readonly postsAtMs: number;
    /** The time at which the third message arrives. */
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
  /** How long the caller of this message must wait. It is set only for the fault `counts-from-the-begin`. */
  readonly waitsMs?: number;
}

/**
 * The answer to question 03.9: for each of two faults, at most five steps that show it. The question says which message
 * must show it. If the answer is a function, it is called once for each fault.
 */
export type Explain =
  | Schedules
  | ((fault: Explained, asked: Asked) => readonly Step[] | Schedules);
