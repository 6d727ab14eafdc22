/** The plain solution: it measures the last message, and refuses a caller who would wait too long. */
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

interface Waiting {
  readonly message: number;
  readonly until: number;
  isAnswered: boolean;
}

export const create: CreateQueue = (capacity, timeoutMs) => {
  let waiting: Waiting[] = [];
  /** The running message, which the handler has. */
  let current: Waiting | undefined;
  let begunAt = 0;
  /** How long the handler needed last time. */
  let workMs = 0;
  let isClosed = false;
  let effects: Effect[] = [];

  /** The first answer to a message is its only one. */
  const end = (each: Waiting, as: 'handled' | 'failed' | 'deadline_exceeded' | 'aborted') => {
    if (!each.isAnswered) effects.push({ end: each.message, as });
    each.isAnswered = true;
  };

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      if (waiting.length >= capacity) return 'full';
      // The caller gets its answer after the running message, those that wait, and its own are handled.
      if (waiting.length > 0 && (waiting.length + 2) * workMs > timeoutMs) return 'full';
      waiting.push({ message, until: now + timeoutMs, isAnswered: false });
      return 'accepted';
    },

    done(now, as) {
      if (current) end(current, as);
      workMs = now - begunAt;
      current = undefined;
    },

    close(how) {
      isClosed = true;
      if (how === 'finish') return;
      for (const each of current ? [current, ...waiting] : waiting) end(each, 'aborted');
      waiting = [];
    },

    next(now) {
      const late = [...(current ? [current] : []), ...waiting].filter(({ until }) => until <= now);
      for (const each of late) end(each, 'deadline_exceeded');
      waiting = waiting.filter(({ until }) => until > now);
      if (!current) {
        current = waiting.shift();
        begunAt = now;
        if (current) effects.push({ begin: current.message });
      }
      const decided = effects;
      effects = [];
      return decided;
    },
  };
};
