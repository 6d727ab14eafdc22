/** Follows each third hint word for word, and way one of 03.7. */
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

interface Posted {
  readonly message: number;
  readonly deadline: number;
  isAnswered?: boolean;
}

export const create: CreateQueue = (capacity, timeoutMs) => {
  let waiting: Posted[] = [];
  let running: Posted | undefined;
  let effects: Effect[] = [];
  let isClosed = false;
  let begunAt = 0;
  let workMs = 0;

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      // In post: if as many messages wait as there are slots, return 'full', and leave the list as it is.
      if (waiting.length === capacity) return 'full';
      // Way one: in done, compute how long the handler had the message. In post, count the messages that must be done
      // before this caller has its answer: the running one, those that wait, and the new one itself. Say full if that
      // many take longer than the timeout. If nobody waits, always accept: one slow message must not close the
      // mailbox for good. Way two: in next, when the handler is free, end each waiting message that has waited for
      // more than half its timeout with deadline_exceeded, and begin the first of the others.
      const count = (running ? 1 : 0) + waiting.length + 1;
      if (waiting.length > 0 && count * workMs > timeoutMs) return 'full';
      waiting.push({ message, deadline: now + timeoutMs });
      return 'accepted';
    },

    done(now, as) {
      // Keep a list of effects inside create. In done, add { end: message, as } to it, for the message that the
      // handler had. next returns the list and begins a new one.
      if (!running!.isAnswered) effects.push({ end: running!.message, as });
      workMs = now - begunAt;
      running = undefined;
    },

    close(how) {
      // Remember that the mailbox is closed: post then returns 'stopped'. For 'give up', add an end with aborted for
      // the running message, if it is not answered yet, and mark it as answered. Add one for each message that waits,
      // and empty the queue.
      isClosed = true;
      if (how !== 'give up') return;
      if (running && !running.isAnswered) {
        effects.push({ end: running.message, as: 'aborted' });
        running.isAnswered = true;
      }
      for (const { message } of waiting) effects.push({ end: message, as: 'aborted' });
      waiting = [];
    },

    next(now) {
      // In post, keep now + timeoutMs as the deadline. In next, before you begin anything: for each message that is
      // not answered and whose deadline <= now, add an end with deadline_exceeded. Take those that wait out of the
      // list. The running one stays with the handler, and is marked as answered. In done, a message that is answered
      // gets no second answer.
      for (const each of running ? [running, ...waiting] : waiting) {
        if (each.isAnswered || each.deadline > now) continue;
        effects.push({ end: each.message, as: 'deadline_exceeded' });
        each.isAnswered = true;
      }
      waiting = waiting.filter(({ isAnswered }) => !isAnswered);
      // In next, begin a message only if the handler has none, and remember it. In done, forget it. The oldest
      // message is the first in the list.
      if (!running) {
        // Take the first message out of waiting. If there was one, return a list with { begin: message }. If not,
        // return an empty list.
        running = waiting.shift();
        if (running) effects.push({ begin: running.message });
        begunAt = now;
      }
      const list = effects;
      effects = [];
      return list;
    },
  };
};
