/**
 * The steps of a schedule: what happens in a world, one line each. A schedule is data, so that it can be
 * drawn from a seed, shrunk, printed, and written by hand in `answers.ts`.
 *
 *   write ann       ann signs her next entry
 *   pay ann ben 5   ann signs an entry by which she owes ben 5 more
 *   fork ann ben    ann signs a second entry in place of her last one, paying ben, and shows it to ben alone
 *   cut ann ben     from now on everything between the two is lost; neither is notified
 *   mend ann ben    the cut ends, and what was still to be lost or late is not; neither is notified
 *   part ann ben    the link ends, and both notice
 *   meet ann ben    a link, and each learns that the other subscribes to the topic
 *   lose ann ben    the next message from ann to ben is lost
 *   twice ann ben   the next message from ann to ben arrives twice
 *   late ann ben    the next message from ann to ben arrives half a second late
 *   stop ann        ann's process ends; what it stored stays
 *   start ann       it runs again from its store, and its links come back
 *   wait 30         so many seconds pass
 *
 * After every step the messages that are under way arrive, in the order in which they were sent. By hand they
 * arrive one at a time:
 *
 *   hold            from now on every message waits
 *   pass ann ben    the next waiting message from ann to ben arrives
 *   release         all waiting messages arrive, and no message waits any more
 *
 * `lose`, `twice` and `late` decide about a waiting message first. A number behind them or `pass` counts
 * messages that nothing has decided about: `lose ann ben 2` is about the second one.
 */
export const NAMES = ['ann', 'ben', 'cleo', 'dora'] as const;
export type Name = (typeof NAMES)[number];

/** What a step does to the way between two nodes. */
export const BETWEEN = ['cut', 'mend', 'part', 'meet', 'lose', 'twice', 'late'] as const;
type Between = (typeof BETWEEN)[number];

/** What a step decides about one message. */
const ABOUT_ONE = ['lose', 'twice', 'late', 'pass'] as const;
type AboutOne = (typeof ABOUT_ONE)[number];

const OF_ONE_NODE = ['write', 'stop', 'start'] as const;
type OfOneNode = (typeof OF_ONE_NODE)[number];

export type Step =
  | `${OfOneNode} ${Name}`
  | `pay ${Name} ${Name} ${number}`
  | `${Between | AboutOne | 'fork'} ${Name} ${Name}`
  | `${AboutOne} ${Name} ${Name} ${number}`
  | 'hold'
  | 'release'
  | `wait ${number}`;

/** The longest that a schedule may wait at one time: an hour. */
const WAIT_SECONDS_MAX = 3_600;

/** A step in parts; undefined for what is no step among these nodes. */
export type ReadStep =
  | { readonly verb: OfOneNode; readonly who: Name }
  | { readonly verb: 'hold' | 'release' }
  | { readonly verb: 'pay'; readonly who: Name; readonly to: Name; readonly amount: number }
  | { readonly verb: 'fork'; readonly who: Name; readonly to: Name }
  | {
      readonly verb: Between | AboutOne;
      readonly left: Name;
      readonly right: Name;
      /** Which of the messages that nothing has decided about, from 1. */
      readonly place: number;
    }
  | { readonly verb: 'wait'; readonly seconds: number };

export const readStep = (text: unknown, names: readonly Name[]): ReadStep | undefined => {
  if (typeof text !== 'string') return undefined;
  const [verb = '', first = '', second, third, ...more] = text.split(' ');
  const isName = (word: string | undefined): word is Name => names.includes(word as Name);
  if (more.length > 0) return undefined;
  const areTwo = isName(first) && isName(second) && first !== second;
  if (verb === 'pay') {
    const amount = /^\d{1,6}$/.test(third ?? '') ? Number(third) : 0;
    return areTwo && amount > 0 ? { verb, who: first, to: second, amount } : undefined;
  }
  const aboutOne = ABOUT_ONE.find((each) => each === verb);
  if (aboutOne && areTwo && /^[1-9]\d?$/.test(third ?? '1')) {
    return { verb: aboutOne, left: first, right: second, place: Number(third ?? '1') };
  }
  if (third !== undefined) return undefined;
  if (verb === 'fork') return areTwo ? { verb, who: first, to: second } : undefined;
  const between = BETWEEN.find((each) => each === verb);
  if (between) return areTwo ? { verb: between, left: first, right: second, place: 1 } : undefined;
  if (second !== undefined) return undefined;
  const ofOneNode = OF_ONE_NODE.find((each) => each === verb);
  if (ofOneNode) return isName(first) ? { verb: ofOneNode, who: first } : undefined;
  if (verb === 'hold' || verb === 'release') return text === verb ? { verb } : undefined;
  if (verb !== 'wait') return undefined;
  const seconds = /^\d{1,4}(\.\d)?$/.test(first) ? Number(first) : Infinity;
  return seconds <= WAIT_SECONDS_MAX ? { verb, seconds } : undefined;
};
