/** Another style: every call of `next` ends the messages that have waited for half their timeout, busy handler or not. */
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

export const create: CreateQueue = (placesMax, patienceMs) => {
  /** When each message without an answer was posted, the oldest first. */
  const open = new Map<number, number>();
  const effects: Effect[] = [];
  let running: number | undefined;
  let isClosed = false;

  const end = (message: number, as: 'handled' | 'failed' | 'deadline_exceeded' | 'aborted') => {
    if (open.delete(message)) effects.push({ end: message, as });
  };

  return {
    post(now, message) {
      if (isClosed) return 'stopped';
      const waiting = open.size - (running !== undefined && open.has(running) ? 1 : 0);
      if (waiting >= placesMax) return 'full';
      open.set(message, now);
      return 'accepted';
    },
    done(_now, as) {
      end(running!, as);
      running = undefined;
    },
    close(how) {
      isClosed = true;
      if (how === 'give up') for (const message of open.keys()) end(message, 'aborted');
    },
    next(now) {
      for (const [message, postedAt] of open) {
        const limitMs = message === running ? patienceMs : patienceMs / 2;
        if (now >= postedAt + limitMs) end(message, 'deadline_exceeded');
      }
      if (running === undefined) {
        [running] = open.keys();
        if (running !== undefined) effects.push({ begin: running });
      }
      return effects.splice(0);
    },
  };
};
