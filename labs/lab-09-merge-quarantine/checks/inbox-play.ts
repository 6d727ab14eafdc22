/**
 * Runs a play on the learner's inbox of lab 09 (merge and quarantine). A play is a scenario in which items arrive, time
 * passes and the node restarts. A simple model computes what `list` must return after each step.
 */
import type { Parts, TraceLine } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import { WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { DAY_MS, itemOf, type Item } from '../given.ts';
import { functionsOf } from '../parts.ts';

export const TTL_DAYS = 7;
const HOUR_MS = DAY_MS / 24;

export interface Step {
  /** The time of the step is `day` days and `ms` milliseconds after the beginning. */
  readonly day: number;
  readonly ms?: number;
  /** The letter that names the record which arrives in this step. */
  readonly adds?: string;
  /** The id that this record states; by default one that no other record has. */
  readonly id?: string;
  /** The record itself; by default an object. */
  readonly claim?: Json;
  readonly restarts?: boolean;
  /** `save` is called, and the node goes on without a restart. */
  readonly saves?: boolean;
  /** `list` is not called after this step. */
  readonly isUnseen?: boolean;
}

export interface Play {
  readonly itemsMax: number;
  /** The default is seven days. */
  readonly ttlMs?: number;
  readonly steps: readonly Step[];
  /** Whether the clock begins at 0, instead of a realistic wall clock time. */
  readonly isFromZero?: boolean;
  /** Keys have 64 digits, of which only the last ones differ. */
  readonly hasLongKeys?: boolean;
  /**
   * If set, another inbox gets an item before the tested inbox is made. With `between`, that also happens before each
   * step, and the other inbox has other limits.
   */
  readonly beside?: 'before' | 'between';
  /** Whether the play needs no rule of an earlier check. Only the keys in a list are then judged, in any order. */
  readonly isBasic?: boolean;
}

/** The letters in the list after each step; null where there is no list. */
export type Lists = readonly (readonly string[] | null)[];

/** Stands in a list for an item that differs from every item that was added. */
export const CHANGED = '(a changed item)';

export const timeOf = ({ day, ms = 0 }: Step): number => day * DAY_MS + ms;
export const ttlOf = ({ ttlMs = TTL_DAYS * DAY_MS }: Play): number => ttlMs;

export const timeText = ({ day, ms = 0 }: Step): string => {
  if (ms === 0) return `day ${day}`;
  if (ms % HOUR_MS === 0) return `day ${day} + ${ms / HOUR_MS} h`;
  return `day ${day} ${ms < 0 ? '-' : '+'} ${Math.abs(ms)} ms`;
};

/** The label for the console output of a step. */
export const callOf = (index: number): string => `step ${index + 1}`;

export const playInbox = (parts: Parts, play: Play): Lists => {
  const { itemsMax, steps, beside, isFromZero, hasLongKeys, isBasic } = play;
  const textOf = (item: Partial<Item> | undefined): string =>
    JSON.stringify(isBasic ? [item?.key] : [item?.key, item?.id, item?.claim]);
  const { createInbox } = functionsOf(parts);
  const beginMs = isFromZero ? 0 : WALL_CLOCK_MS;
  const limits = { itemsMax, ttlMs: ttlOf(play) };
  const others = beside === 'between' ? { itemsMax: 2, ttlMs: DAY_MS } : limits;
  const useAnother = () => quietly(() => createInbox({ ...others }).add(beginMs, itemOf('z')));
  if (beside) useAnother();
  let inbox = createInbox({ ...limits });
  const letters = new Map<string, string>(beside ? [[textOf(itemOf('z')), 'z']] : []);
  const playStep = (step: Step): Lists[number] => {
    const now = beginMs + timeOf(step);
    if (beside === 'between') useAnother();
    if (step.saves) inbox.save();
    // The file on the disk holds JSON.
    if (step.restarts)
      inbox = createInbox(
        { ...limits },
        JSON.parse(JSON.stringify(inbox.save()) ?? 'null') as Json,
      );
    if (step.adds !== undefined) {
      const key = hasLongKeys ? step.adds.padStart(64, 'f') : step.adds;
      const item = {
        ...itemOf(key, step.id),
        ...(step.claim !== undefined && { claim: step.claim }),
      };
      letters.set(textOf(item), step.adds);
      inbox.add(now, item);
    }
    const list: unknown = step.isUnseen ? null : inbox.list(now);
    return Array.isArray(list)
      ? list.map((item: Partial<Item>) => letters.get(textOf(item)) ?? CHANGED)
      : null;
  };
  return steps.map((step, index) => named(callOf(index), () => playStep(step)));
};

/** The model after a step. */
export interface Right {
  /** The expected list, the newest item first. It is empty if `list` is not called. */
  readonly list: readonly string[];
  /** The record of this step had an item already. */
  readonly isCopy: boolean;
  /** The latest time at which an item has expired so far. */
  readonly expiredMs: number;
  /** An item has expired in this step, and one that came before it has not. */
  readonly isOutOfTurn: boolean;
}

export const rightAfter = (play: Play): readonly Right[] => {
  /** When each item expires, the oldest first. */
  const ends = new Map<string, number>();
  let expiredMs = Number.NEGATIVE_INFINITY;
  return play.steps.map((step) => {
    const { adds, isUnseen } = step;
    const now = timeOf(step);
    let isOutOfTurn = false;
    ends.forEach((endMs, letter) => {
      if (now < endMs) return;
      expiredMs = Math.max(expiredMs, endMs);
      isOutOfTurn ||= letter !== ends.keys().next().value;
      ends.delete(letter);
    });
    const isCopy = adds !== undefined && ends.has(adds);
    if (adds !== undefined && !isCopy) ends.set(adds, now + ttlOf(play));
    if (ends.size > play.itemsMax) ends.delete(ends.keys().next().value!);
    return { list: isUnseen ? [] : [...ends.keys()].reverse(), isCopy, expiredMs, isOutOfTurn };
  });
};

/** The index of the first step after which the list is wrong, or -1. */
export const firstWrong = (play: Play, lists: Lists): number => {
  const textOf = (list: Lists[number] | undefined) =>
    (play.isBasic ? list?.toSorted() : list)?.join();
  return rightAfter(play).findIndex(
    ({ list }, index) => !play.steps[index]!.isUnseen && textOf(list) !== textOf(lists[index]),
  );
};

const claimText = (claim: Json): string => {
  const text = JSON.stringify(claim).replaceAll('\u2028', '\\u2028');
  return text.length > 60 ? `${text.slice(0, 20)}... (${text.length} characters)` : text;
};

/** What happens in a step, without its time. */
export const eventText = ({ adds, id, claim, restarts, saves }: Step): string => {
  const withId = id === undefined ? '' : ` with the id ${JSON.stringify(id)}`;
  const withClaim = claim === undefined ? '' : `, its claim is ${claimText(claim)}`;
  const deeds = [
    ...(saves ? ['save is called'] : []),
    ...(restarts ? ['the node restarts'] : []),
    ...(adds === undefined ? [] : [`entry ${adds} comes${withId}${withClaim}`]),
  ];
  return deeds.join(', and ') || 'nothing comes';
};

const stepText = (step: Step): string => `${timeText(step)}: ${eventText(step)}`;

export const listText = (list: readonly string[] | null | undefined): string => {
  if (!list) return 'no list';
  return list.length > 15
    ? `${list[0]} to ${list.at(-1)}, ${list.length} items`
    : list.join(' ') || 'empty';
};

/** All steps, with the list after each. */
export const playLines = ({ steps }: Play, lists: Lists): readonly TraceLine[] =>
  steps.map((step, index) => ({
    text: `${stepText(step)}; ${step.isUnseen ? 'list is not called' : `list: ${listText(lists[index])}`}`,
  }));

/** The trace lines of the last steps, up to the wrong one. */
export const linesUpTo = (play: Play, lists: Lists, last: number): readonly TraceLine[] =>
  playLines(play, lists)
    .slice(0, last + 1)
    .map((line, index) => (index === last ? { ...line, bad: true, mark: 'wrong' } : line))
    .slice(-8);

export const limitsText = (play: Play): string => {
  const { itemsMax, isFromZero, hasLongKeys, beside } = play;
  const days = ttlOf(play) / DAY_MS;
  return [
    `itemsMax is ${itemsMax}, and ttlMs is ${Number.isInteger(days) ? counted(days, 'day') : ttlOf(play)}`,
    ...(isFromZero ? ['on day 0, now is 0'] : []),
    ...(hasLongKeys ? ['the keys have 64 digits, and differ in the last one'] : []),
    ...(beside === 'before' ? ['another inbox was made before, and got item z'] : []),
    ...(beside === 'between' ? ['an inbox with other limits gets item z before each step'] : []),
  ].join('; ');
};

/** The most steps of a play that is printed step by step. A longer play is also only halved in shrinking. */
const SHORT_MAX = 40;

export const playText = (play: Play): string =>
  `${limitsText(play)}; ${play.steps.length > SHORT_MAX ? `${play.steps.length} steps` : play.steps.map(stepText).join('; ')}`;

/**
 * Whether the clock never goes back to a time before an item expired. The lab page does not say whether such an item
 * returns.
 */
export const isSettled = (play: Play): boolean =>
  rightAfter(play).every(({ expiredMs }, index) => timeOf(play.steps[index]!) >= expiredMs);

/**
 * Smaller plays for shrinking: without half of the steps, without one step, or without the restart and the call of
 * `save` in one step.
 */
export const smallerPlays = (play: Play): readonly Play[] => {
  const { steps } = play;
  const half = steps.length >> 1;
  const some = steps.length > SHORT_MAX ? [] : steps;
  const fewer = some.map((_, index) => steps.toSpliced(index, 1));
  const plainer = some.flatMap(({ restarts, saves, ...step }, index) =>
    restarts || saves ? [steps.with(index, step)] : [],
  );
  return half === 0
    ? []
    : [steps.slice(0, half), steps.slice(half), ...fewer, ...plainer]
        .map((each) => ({ ...play, steps: each }))
        .filter(isSettled);
};
