/**
 * Defines and parses the steps of a schedule, which is the script for a run of the simulated gossip network. A schedule
 * is data, so that it can be generated from a seed, shrunk, printed, and written by hand in `answers.ts`.
 *
 *   write ann       ann signs her next entry
 *   pay ann ben 5   ann signs an entry by which she owes ben 5 more
 *   fork ann ben    ann signs a second entry in place of her last one, paying ben, and sends it to ben alone
 *   cut ann ben     from now on everything between the two is lost; neither is notified
 *   mend ann ben    the cut ends, and planned losses and delays are cancelled; neither is notified
 *   part ann ben    the connection ends, and both are notified
 *   meet ann ben    the two connect, and each learns that the other subscribes to the topic
 *   lose ann ben    the next message from ann to ben is lost
 *   twice ann ben   the next message from ann to ben arrives twice
 *   late ann ben    the next message from ann to ben arrives half a second late
 *   stop ann        ann's process ends; what it stored stays
 *   start ann       it runs again from its store, and its connections come back
 *   wait 30         30 seconds pass
 *
 * After every step, the messages in flight arrive in the order in which they were sent. These steps let them arrive one
 * at a time:
 *
 *   hold            from now on every message waits
 *   pass ann ben    the next waiting message from ann to ben arrives
 *   release         all waiting messages arrive, and no message waits any more
 *
 * `lose`, `twice` and `late` apply to waiting messages before future ones. A number after them or after `pass` selects
 * among the messages to which no step has applied yet: `lose ann ben 2` loses the second one.
 */
export const NAMES = ['ann', 'ben', 'cleo', 'dora'] as const;
export type Name = (typeof NAMES)[number];

/** The verbs that affect the connection between two nodes. */
export const BETWEEN = ['cut', 'mend', 'part', 'meet', 'lose', 'twice', 'late'] as const;
type Between = (typeof BETWEEN)[number];

/** The verbs that decide what happens to one message. */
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

/** A parsed step. `readStep` returns undefined for a text that is not a valid step for the given nodes. */
export type ReadStep =
  | { readonly verb: OfOneNode; readonly who: Name }
  | { readonly verb: 'hold' | 'release' }
  | { readonly verb: 'pay'; readonly who: Name; readonly to: Name; readonly amount: number }
  | { readonly verb: 'fork'; readonly who: Name; readonly to: Name }
  | {
      readonly verb: Between | AboutOne;
      readonly left: Name;
      readonly right: Name;
      /** The message's position, from 1, among those to which no step has applied yet. */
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
