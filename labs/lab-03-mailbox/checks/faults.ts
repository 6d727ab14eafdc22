/** Mailboxes with one fault each for question 03.9, in which the learner writes steps that expose each fault. */
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';

export const FAULTS = {
  'counts-from-the-begin':
    'counts the timeout of a caller from the moment when the handler begins its message, not from the post',
  'begins-too-early':
    'begins the next message when the caller of the running message was told deadline_exceeded',
} as const;
export type Fault = keyof typeof FAULTS;

interface Waiting {
  readonly message: number;
  until: number;
  isAnswered: boolean;
}

export const faulty =
  (fault: Fault): CreateQueue =>
  (_placesMax, patienceMs) => {
    const isFromBegin = fault === 'counts-from-the-begin';
    let waiting: Waiting[] = [];
    /** The messages that the handler is working on. Only the fault `begins-too-early` allows more than one. */
    const underWay: Waiting[] = [];
    let effects: Effect[] = [];
    const end = (each: Waiting, as: 'handled' | 'failed' | 'deadline_exceeded'): void => {
      if (!each.isAnswered) effects.push({ end: each.message, as });
      each.isAnswered = true;
    };
    return {
      post(now, message) {
        const until = isFromBegin ? Infinity : now + patienceMs;
        waiting.push({ message, until, isAnswered: false });
        return 'accepted';
      },
      done(_now, as) {
        end(underWay.shift()!, as);
      },
      close() {},
      next(now) {
        for (const each of [...underWay, ...waiting]) {
          if (each.until <= now) end(each, 'deadline_exceeded');
        }
        waiting = waiting.filter(({ isAnswered }) => !isAnswered);
        const isFree = isFromBegin
          ? underWay.length === 0
          : underWay.every(({ isAnswered }) => isAnswered);
        const first = isFree ? waiting.shift() : undefined;
        if (first) {
          if (isFromBegin) first.until = now + patienceMs;
          underWay.push(first);
          effects.push({ begin: first.message });
        }
        const decided = effects;
        effects = [];
        return decided;
      },
    };
  };
