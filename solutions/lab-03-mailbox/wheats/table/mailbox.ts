/** One table of all messages with their states. It refuses while the oldest one has waited for half its timeout. */
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

interface Row {
  readonly message: number;
  readonly postedAt: number;
  state: 'waits' | 'under way' | 'over';
  answer?: 'handled' | 'failed' | 'deadline_exceeded' | 'aborted';
  isTold: boolean;
}

export const create: CreateQueue = (placesMax, patienceMs) => {
  let rows: Row[] = [];
  let closed = false;
  const inState = (state: Row['state']): Row[] => rows.filter((row) => row.state === state);

  return {
    post(now, message) {
      if (closed) return 'stopped';
      const waiting = inState('waits');
      const isLate = waiting.some(({ postedAt }) => now - postedAt > patienceMs / 2);
      if (waiting.length >= placesMax || isLate) return 'full';
      rows.push({ message, postedAt: now, state: 'waits', isTold: false });
      return 'accepted';
    },
    done(now, as) {
      for (const row of inState('under way')) {
        row.answer ??= as;
        row.state = 'over';
      }
    },
    close(how) {
      closed = true;
      if (how === 'finish') return;
      for (const row of rows) {
        row.answer ??= 'aborted';
        if (row.state === 'waits') row.state = 'over';
      }
    },
    next(now) {
      const isFree = inState('under way').length === 0;
      for (const row of rows) {
        const ageMs = now - row.postedAt;
        const isHopeless = isFree && row.state === 'waits' && ageMs > 0.8 * patienceMs;
        if (ageMs < patienceMs && !isHopeless) continue;
        row.answer ??= 'deadline_exceeded';
        if (row.state === 'waits') row.state = 'over';
      }
      const effects: Effect[] = [];
      for (const row of rows) {
        if (row.answer === undefined || row.isTold) continue;
        row.isTold = true;
        effects.push({ end: row.message, as: row.answer });
      }
      const [first] = inState('waits');
      if (isFree && first) {
        first.state = 'under way';
        effects.push({ begin: first.message });
      }
      rows = rows.filter(({ state }) => state !== 'over');
      return effects;
    },
  };
};
