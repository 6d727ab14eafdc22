/**
 * A mailbox: a queue in front of one handler.
 *
 * The queue only decides. It calls no handler, sets no timer and sends
 * no answer: `next` returns what is to be done, and the program around
 * your code does it. `example.test.ts` shows this call by call.
 *
 * The comments say what must be true, not how to get there. Three
 * properties hold for the whole file:
 *
 *   - A message is a number: 1, 2, 3 and so on. Times are in
 *     milliseconds, and `now` never goes back. It can be large, or have
 *     a fraction such as 0.25.
 *   - An accepted message gets one answer. A refused message gets no
 *     other answer than the one of `post`.
 *   - All state is inside `create`, because one program has several
 *     mailboxes (03.1).
 */
import { todo } from '#checkpoint';
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

/**
 * `capacity` messages can wait, at least 1. `timeoutMs` is how long
 * each caller waits: above 0, or `Infinity`.
 */
export const create: CreateQueue = (capacity, timeoutMs) => {
  /**
   * Accepted messages that the handler has not begun. You may keep more
   * about each than its number.
   */
  const waiting: number[] = [];

  return {
    /**
     * A caller posts a message, and gets its answer at once:
     * 'accepted', 'full' or 'stopped'.
     *
     * 03.3 Up to `capacity` messages wait, and the next caller is
     * told 'full'. The running message, which the handler has, takes
     * no slot.
     *
     * 03.7 Under overload, serve at least half of the callers that the
     * handler could serve in time. Which load you shed for that is your
     * decision. You may say 'full' although a slot is free. And `next`
     * may end waiting messages early, with 'deadline_exceeded'. Do
     * neither if the handler is so fast that no caller comes near its
     * timeout. An idle mailbox always accepts.
     */
    post(now, message) {
      waiting.push(message);
      return 'accepted';
    },

    /**
     * The handler has finished its message: it returned ('handled') or
     * it threw ('failed').
     *
     * 03.2 Only now is it free again.
     *
     * 03.4 The caller of this message is told which of the two it was.
     * No other message suffers from it.
     */
    done(now, as) {},

    /**
     * 03.6 The mailbox is closed, and `post` says 'stopped' from
     * now on. It can be closed again, in either way, but nothing
     * undoes 'give up'.
     *
     *   'finish'    accepted messages are still handled, under the same
     *               timeouts as before
     *   'give up'   nothing more is begun, and every caller without an
     *               answer is told 'aborted'
     */
    close(how) {
      todo('03.6');
    },

    /**
     * Returns the effects to perform now, in order, or `[]` if there
     * are none.
     *
     * 03.1 Every accepted message is begun once, as soon as the
     * handler is free for it, unless its deadline has come or you shed
     * it (03.7).
     *
     * 03.2 The handler has one message at a time, in the order of
     * the posts.
     *
     * 03.5 The deadline of a message is `timeoutMs` after its post. A
     * caller that has no answer by then is told 'deadline_exceeded' at
     * that moment, and nothing else later, even if the handler never
     * comes back.
     */
    next(now): readonly Effect[] {
      return todo('03.1');
    },
  };
};
