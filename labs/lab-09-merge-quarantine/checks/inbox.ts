/** 09.6 to 09.8: an inbox that is full, one that gets old, and one with forgeries. */
import type { Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { inboxCheck, LIST, SAVE } from './inbox-check.ts';
import { TTL_DAYS, type Play, type Step } from './inbox-play.ts';

const LETTERS = Array.from('abcdefghijklmnopqrstuvwxy');

// --- 09.6 ---------------------------------------------------------------------------------------------

const adding = (count: number, dayOf: (place: number) => number): readonly Step[] =>
  LETTERS.slice(0, count).map((adds, place) => ({ day: dayOf(place), adds }));

/** Whether the clock was set back up to this step. */
const wasSetBack = (steps: readonly Step[], last: number): boolean =>
  steps.slice(1, last + 1).some(({ day }, place) => day < steps[place]!.day);

const fullCheck = inboxCheck({
  id: '09.6',
  law: 'The inbox is never fuller than its limit, and the oldest item leaves',
  points: 10,
  inputs(random) {
    const itemsMax = 3 + random.integer(4);
    return [
      { itemsMax: 3, steps: adding(2, () => 0) },
      { itemsMax: 2, steps: adding(3, () => 0) },
      { itemsMax: 3, steps: adding(2, () => 0), isBeside: true },
      // The clock is set back after each item.
      { itemsMax: 2, steps: adding(4, (place) => 4 - place) },
      { itemsMax, steps: adding(3 * itemsMax, (place) => place / 8) },
    ];
  },
  why({ itemsMax, steps }, right, list, last) {
    if (list.length > itemsMax) {
      return {
        diagnosis: 'fuller-than-its-limit',
        headline: `The inbox has room for ${itemsMax} items, and holds ${list.length}`,
        because: 'everybody can send claims, so a list without a limit fills the memory',
      };
    }
    if (wasSetBack(steps, last)) {
      return {
        diagnosis: 'clock-decides',
        headline: 'After the clock was set back, the wrong item is taken for the oldest',
        because: 'the item that came first is the oldest, whatever the clock showed',
      };
    }
    const isSame = right.toSorted().join() === list.toSorted().join();
    return {
      diagnosis: isSame ? 'other-order' : 'wrong-item-left',
      headline: isSame
        ? 'The newest item is not the first in the list'
        : 'The wrong items are in the inbox',
      because: isSame
        ? 'an operator looks at the newest items first'
        : 'if there is no room, the item that came first leaves, and no other one',
      ...(isSame && { place: LIST }),
    };
  },
  proves: 'three times as many items as there is room for, and a clock that was set back',
});

// --- 09.7 ---------------------------------------------------------------------------------------------

/** Whether something happens exactly at the end of an item. Programs may differ there. */
const isAtTheEnd = (steps: readonly Step[]): boolean =>
  steps.some(({ day }) => steps.some((other) => other.day === day + TTL_DAYS));

const drawLife = (random: Random): Play => {
  for (;;) {
    let day = 0;
    const steps = LETTERS.slice(0, 12).map((adds): Step => {
      day += 1 + random.integer(4);
      return { day, adds, ...(random.next() < 0.4 && { restarts: true }) };
    });
    if (!isAtTheEnd(steps)) return { itemsMax: 3, steps };
  }
};

const ageCheck = inboxCheck({
  id: '09.7',
  law: 'An item leaves after seven days, also if the node was restarted',
  points: 12,
  after: ['09.6'],
  inputs: (random) => [
    { itemsMax: 3, steps: [{ day: 0, adds: 'a' }, { day: 6.5 }, { day: 7.5 }] },
    {
      itemsMax: 3,
      steps: [
        { day: 0, adds: 'a' },
        { day: 1, restarts: true },
      ],
    },
    {
      itemsMax: 3,
      steps: [{ day: 0, adds: 'a' }, { day: 5, restarts: true }, { day: 7.5 }],
    },
    // The clock is set back.
    { itemsMax: 3, steps: [{ day: 3, adds: 'a' }, { day: 0 }, { day: 9.5 }, { day: 10.5 }] },
    { itemsMax: 3, steps: [{ day: 10, adds: 'a' }, { day: 2, adds: 'b' }, { day: 9.5 }] },
    {
      itemsMax: 2,
      steps: [...adding(2, (place) => place), { day: 2, adds: 'c', restarts: true }],
    },
    ...Array.from({ length: 12 }, () => drawLife(random)),
  ],
  why({ steps }, right, list, last) {
    const old = list.find((letter) => !right.includes(letter));
    const lost = right.find((letter) => !list.includes(letter));
    const wasRestarted = steps.slice(0, last + 1).some(({ restarts }) => restarts);
    const since = wasRestarted
      ? 'a restart changes nothing about the time at which an item came'
      : wasSetBack(steps, last)
        ? `the clock was set back, and an item leaves when now is ${TTL_DAYS} days later than at add`
        : '';
    if (old !== undefined) {
      const came = steps.findLast(({ adds }) => adds === old)?.day ?? 0;
      const isOld = steps[last]!.day >= came + TTL_DAYS;
      return {
        diagnosis: isOld ? 'stays-too-long' : 'restart-forgets-the-order',
        headline: isOld
          ? `Item ${old} came on day ${came}, and is still there on day ${steps[last]!.day}`
          : `Item ${old} is still there, and newer ones have taken its room`,
        because: isOld
          ? since || `an item stays for ${TTL_DAYS} days`
          : 'the item that came first leaves first, also after a restart',
      };
    }
    if (lost === undefined) {
      return {
        diagnosis: 'restart-forgets-the-order',
        headline: 'After the restart, the items are in another order',
        because: 'the newest item is the first in the list, also after a restart',
        place: SAVE,
      };
    }
    return {
      diagnosis: wasRestarted ? 'lost-by-a-restart' : 'leaves-too-early',
      headline: `Item ${lost} has left too early`,
      because: since || `an item stays for ${TTL_DAYS} days, if there is room`,
      ...(wasRestarted && { place: SAVE }),
    };
  },
  proves: '12 inboxes with 12 items each, restarted several times, and a clock that was set back',
});

// --- 09.8 ---------------------------------------------------------------------------------------------

const forgeryCheck = inboxCheck({
  id: '09.8',
  law: 'A forgery never replaces the true entry with the same id',
  points: 8,
  after: ['09.6', '09.7'],
  isAnyOrder: true,
  inputs(random) {
    const id = `${random.pick(['ann', 'ben', 'cleo'])}#${1 + random.integer(9)}`;
    const both = [
      { day: 0, adds: 'a', id },
      { day: 1, adds: 'b', id },
    ];
    return [
      { itemsMax: 4, steps: both },
      { itemsMax: 4, steps: [...both, { day: 2, restarts: true }] },
      { itemsMax: 4, steps: [both[0]!, { ...both[0]!, day: 1 }] },
      { itemsMax: 2, steps: [...both, { ...both[1]!, day: 2 }] },
      { itemsMax: 4, steps: [both[0]!, { ...both[0]!, day: 3 }, { day: 8 }] },
      { itemsMax: 2, steps: [...both, { ...both[0]!, day: 2 }, { day: 3, adds: 'c' }] },
      { itemsMax: 4, steps: [both[0]!, { day: 2, restarts: true }, { ...both[0]!, day: 3 }] },
      { itemsMax: 4, steps: [both[0]!, { ...both[0]!, day: 8 }] },
    ];
  },
  why({ steps }, right, list, last) {
    if (new Set(list).size < list.length) {
      return {
        diagnosis: 'same-claim-twice',
        headline: 'The same claim is in the inbox twice',
        because: 'several peers send the same claim, and it is still one claim',
      };
    }
    if (list.some((letter) => !right.includes(letter))) {
      return {
        diagnosis: 'copy-renews',
        headline: 'A claim came again, and its item is treated like a new one',
        because: 'a copy changes nothing, else a forger could keep an item there for ever',
      };
    }
    const isAgain = list.length === 0;
    const { adds } = steps[last]!;
    if (!isAgain && steps.slice(0, last).some((step) => step.adds === adds)) {
      return {
        diagnosis: 'copy-pushes-out',
        headline: 'A claim came again, and another item had to leave for it',
        because: 'a copy needs no room, else a forger could empty the inbox with one claim',
      };
    }
    return {
      diagnosis: isAgain ? 'kept-out-for-ever' : 'forgery-replaces',
      headline: isAgain
        ? 'A claim comes again after its item has left, and gets no new item'
        : 'Two claims with one id came, and only one of them is in the inbox',
      because: isAgain
        ? 'somebody still sends it, and the operator should see that'
        : 'everybody can write any id into a claim, and could push out the true entry',
    };
  },
  proves: 'two claims with one id, copies in a full inbox, and a claim that comes again later',
});

export const inboxChecks: readonly Check[] = [fullCheck, ageCheck, forgeryCheck];
