/** Follows way two of the third hint of 03.7. The rest is as in `by-hints`. */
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

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      if (waiting.length === capacity) return 'full';
      waiting.push({ message, deadline: now + timeoutMs });
      return 'accepted';
    },

    done(_now, as) {
      if (!running!.isAnswered) effects.push({ end: running!.message, as });
      running = undefined;
    },

    close(how) {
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
      for (const each of running ? [running, ...waiting] : waiting) {
        if (each.isAnswered || each.deadline > now) continue;
        effects.push({ end: each.message, as: 'deadline_exceeded' });
        each.isAnswered = true;
      }
      waiting = waiting.filter(({ isAnswered }) => !isAnswered);
      if (!running) {
        // Way two: in next, when the handler is free, end each waiting message that has waited for more than half its
        // timeout with deadline_exceeded, and begin the first of the others.
        while (waiting[0] && waiting[0].deadline - now < timeoutMs / 2) {
          effects.push({ end: waiting.shift()!.message, as: 'deadline_exceeded' });
        }
        running = waiting.shift();
        if (running) effects.push({ begin: running.message });
      }
      const list = effects;
      effects = [];
      return list;
    },
  };
};
