/**
 * Checks 09.6 to 09.8 of lab 09 (merge and quarantine) test the operator's inbox: its size limit, the expiry of items
 * across restarts, and forgeries and copies.
 */
import type { Check } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import { BEYOND, EMPTY_VALUES, INHERITED_NAMES } from '#labs/harness/checks/awkward.ts';
import { DAY_MS } from '../given.ts';
import { ADD, inboxCheck, LIST, type Why, type Wrong } from './inbox-check.ts';
import { mixedPlays } from './inbox-mixed.ts';
import {
  rightAfter,
  timeOf,
  timeText,
  TTL_DAYS,
  ttlOf,
  type Play,
  type Step,
} from './inbox-play.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxy';

/** Steps that add one record for each letter. */
const adding = (letters: string, dayOf: (index: number) => number = () => 0): readonly Step[] =>
  Array.from(letters, (adds, index) => ({ day: dayOf(index), adds }));

/** The same steps, with a call of `list` only after the last one. An operator does not look all the time. */
const unseen = (steps: readonly Step[]): readonly Step[] =>
  steps.map((step, index) => ({ ...step, isUnseen: index < steps.length - 1 }));

const basic = (steps: readonly Step[]): Play => ({ itemsMax: 4, steps, isBasic: true });

const wasSetBack = ({ steps }: Play): boolean =>
  steps.slice(1).some((step, index) => timeOf(step) < timeOf(steps[index]!));

// --- 09.6 ---------------------------------------------------------------------------------------------

const many = (length: number): readonly Step[] =>
  Array.from({ length }, (_, index) => ({ day: 0, adds: `r${index + 1}` }));

const whyFull = ({ lost, extra }: Wrong): Why =>
  lost === undefined && extra === undefined
    ? {
        diagnosis: 'other-order',
        headline: 'The list does not have the items from the newest to the oldest',
        because: 'the item that came last is the first in the list, whatever its key or its time',
        place: LIST,
      }
    : {
        diagnosis: 'wrong-item-left',
        headline:
          lost === undefined
            ? `Item ${extra} should have left the inbox`
            : `Item ${lost} is not in the inbox`,
        because:
          'each entry gets an item; only if there is no room, the item that came first leaves',
        place: ADD,
      };

/** Steps that add one record for each letter. The clock moves so little that no item comes close to expiring. */
const ticking = (letters: string, tickMs: number): readonly Step[] =>
  Array.from(letters, (adds, index) => ({ day: 0, ms: index * tickMs, adds }));

const FULL_PLAYS: readonly Play[] = [
  { itemsMax: 3, steps: adding('ab') },
  { itemsMax: 2, steps: adding('abc') },
  // The node makes a new inbox when the operator drops an item.
  { itemsMax: 3, steps: adding('ab'), beside: 'before' },
  { itemsMax: 2, steps: ticking('abcd', -1_000) },
  { itemsMax: 5, steps: ticking(LETTERS.slice(0, 15), 1_000) },
  { itemsMax: 3, steps: [{ day: 0 }, ...adding('cadbe')] },
  { itemsMax: 2, steps: unseen(adding('abcde')) },
  { itemsMax: BEYOND.bits8, steps: unseen(many(BEYOND.bits8 + 1)) },
];

const fullCheck = inboxCheck({
  id: '09.6',
  law: 'The inbox is never fuller than its limit, and the oldest item leaves',
  points: 10,
  inputs: () => FULL_PLAYS,
  probes: [
    {
      name: 'room-for-one',
      inputs: () => [{ itemsMax: 1, steps: adding('abc') }],
      text: () => 'the inbox fails if itemsMax is 1',
    },
  ],
  why(wrong) {
    if (!wasSetBack(wrong.play)) return whyFull(wrong);
    return {
      diagnosis: 'clock-decides',
      headline: 'After the clock was set back, the wrong item is taken for the oldest',
      because: 'the item that came first is the oldest, whatever the clock showed',
    };
  },
  proves: 'more items than there is room for, a second inbox, and a clock that was set back',
});

// --- 09.7 ---------------------------------------------------------------------------------------------

/** Steps that add an item at `ms`, and list the inbox 1 ms before and exactly when the item is `days` days old. */
const lifeOf = (days: number, ms = 0, between: readonly Step[] = []): readonly Step[] => [
  { day: 0, ms, adds: 'a' },
  ...between,
  { day: days, ms: ms - 1 },
  { day: days, ms },
];

const RESTART: Step = { day: 1, restarts: true };
/** b came after a, and expires before it. */
const B_EXPIRES_FIRST: readonly Step[] = [
  { day: 10, adds: 'a' },
  { day: 2, adds: 'b' },
];

/** Records with a part that looks like a saved state or like JSON, or that handwritten copying code would damage. */
const ODD_RECORDS = [
  'null',
  '{"a":1}',
  'a\nb\u2028,|',
  [[1], null, 0.5],
  { at: 1, item: null, key: 'a' },
  JSON.parse('{"__proto__":{"a":1}}') as Json,
  '.'.repeat(BEYOND.bits16),
].map((memo, index): Step => ({ day: 0, adds: LETTERS[index]!, claim: { memo } }));

const agePlays = (): readonly Play[] => [
  basic([{ day: 0, adds: 'a' }, { day: 6.5 }, { day: 7.5 }]),
  basic([{ day: 0, adds: 'a' }, RESTART]),
  basic([{ day: 0, adds: 'a' }, { day: 5, restarts: true }, { day: 7.5 }]),
  basic(lifeOf(TTL_DAYS)),
  basic(lifeOf(TTL_DAYS, 999, [RESTART, RESTART])),
  {
    itemsMax: 2,
    steps: [...adding('ab', (index) => index), { day: 2, adds: 'c', restarts: true }],
  },
  // The clock is set back.
  { itemsMax: 3, steps: [{ day: 3, adds: 'a' }, { day: 0 }, { day: 9.5 }, { day: 10.5 }] },
  { itemsMax: 3, steps: [...B_EXPIRES_FIRST, { day: 9.5 }] },
  { itemsMax: 3, steps: [{ day: 20, adds: 'a' }, { day: 0 }] },
  // Several items expire at once.
  { itemsMax: 4, steps: [...adding('abc'), { day: 1, adds: 'd' }, { day: 7.5 }] },
  { itemsMax: 3, steps: [RESTART, ...adding('ab', () => 1), { day: 1, saves: true }] },
  { itemsMax: 3, steps: [...B_EXPIRES_FIRST, { day: 3, restarts: true }, { day: 9.5 }] },
  { itemsMax: 3, steps: unseen([...adding('cab'), RESTART, RESTART, { day: 1, adds: 'd' }]) },
  { itemsMax: BEYOND.bits8, steps: unseen([...many(BEYOND.bits8 + 1), RESTART]) },
  { itemsMax: 7, steps: unseen([...ODD_RECORDS, RESTART]) },
  { itemsMax: 2, steps: [...adding('abcd'), { day: 0, adds: 'e', restarts: true }] },
  { itemsMax: 120, steps: unseen([...many(120), { day: 7 }]) },
  ...mixedPlays(false),
];

const whyOld = (wrong: Wrong): Why => {
  const { play, lost, extra } = wrong;
  const now = play.steps.at(-1)!;
  const cameAt = (letter: string | undefined) => play.steps.find(({ adds }) => adds === letter)!;
  const hasExpired = (step: Step): boolean => timeOf(now) >= timeOf(step) + ttlOf(play);
  const because =
    'an item is in the list as long as now is less than ttlMs after the now of its add';
  if (extra !== undefined && hasExpired(cameAt(extra))) {
    return {
      diagnosis: 'stays-too-long',
      headline: `Item ${extra} came on ${timeText(cameAt(extra))}, and is still there on ${timeText(now)}`,
      because,
    };
  }
  if (lost === undefined || extra !== undefined) return whyFull(wrong);
  const later = play.steps.slice(play.steps.indexOf(cameAt(lost)));
  if (now.adds !== undefined && later.some((step) => step.adds !== undefined && hasExpired(step))) {
    return {
      diagnosis: 'expired-item-takes-room',
      headline: `Item ${lost} has left when ${now.adds} came, although there was room`,
      because: 'another item had expired by then, and an expired item takes no room',
      place: ADD,
    };
  }
  return { diagnosis: 'leaves-too-early', headline: `Item ${lost} has left too early`, because };
};

const ageCheck = inboxCheck({
  id: '09.7',
  law: 'An item leaves after exactly seven days, also if the node was restarted',
  points: 12,
  after: ['09.6'],
  inputs: agePlays,
  probes: [
    {
      name: 'other-ttl',
      inputs: () =>
        [DAY_MS, 60 * DAY_MS, 1_500, 1].map((ttlMs) => ({
          ...basic([
            { day: 0, adds: 'a' },
            { day: 0, ms: ttlMs - 1, restarts: true },
            { day: 0, ms: ttlMs },
          ]),
          ttlMs,
        })),
      text: ({ ttlMs }) => `the inbox fails if ttlMs is ${ttlMs}, not seven days`,
    },
    {
      name: 'room-of-expired',
      inputs: () => [{ itemsMax: 2, steps: unseen([...B_EXPIRES_FIRST, { day: 9, adds: 'c' }]) }],
      text: () => 'add counts an expired item after the clock was set back',
    },
    {
      name: 'two-inboxes',
      inputs: () => [
        { itemsMax: 3, steps: [...adding('bc'), ...lifeOf(TTL_DAYS)], beside: 'between' },
      ],
      text: () => 'createInbox fails if two inboxes are in use at once',
    },
  ],
  why: whyOld,
  proves: 'items up to their last millisecond, with restarts, and with a clock that was set back',
});

// --- 09.8 ---------------------------------------------------------------------------------------------

const whyAgain = (wrong: Wrong): Why => {
  const { play, list, lost, extra } = wrong;
  if (new Set(list).size < list.length) {
    return {
      diagnosis: 'same-claim-twice',
      headline: 'The same entry is in the inbox twice',
      because: 'several peers send the same entry, and an entry whose key is there changes nothing',
    };
  }
  const { steps } = play;
  const again = steps.findLastIndex(
    ({ adds }, index) =>
      adds !== undefined && steps.findIndex((step) => step.adds === adds) < index,
  );
  if (again < 0) {
    const idOf = (letter?: string): string | undefined =>
      steps.find(({ adds }) => adds === letter)?.id;
    const isForged = idOf(lost) !== undefined && list.some((letter) => idOf(letter) === idOf(lost));
    if (!isForged) return whyFull(wrong);
    return {
      diagnosis: 'forgery-replaces',
      headline: 'Two entries with one id came, and only one of them is in the inbox',
      because:
        'a forger can write any id into an entry, so only the whole key tells two entries apart',
    };
  }
  const { adds } = steps[again]!;
  if (!rightAfter(play)[again]!.isCopy) {
    return {
      diagnosis: 'kept-out-for-ever',
      headline: `Entry ${adds} comes again after its item has left, and is not treated as a new one`,
      because:
        'an entry whose item has expired or was pushed out gets a new item: the newest, with a new time',
    };
  }
  const isPushedOut =
    again === steps.length - 1 && lost !== undefined && lost !== adds && extra === undefined;
  return isPushedOut
    ? {
        diagnosis: 'copy-pushes-out',
        headline: `Entry ${adds} came again, and another item had to leave for it`,
        because: 'a copy needs no room, else a forger could empty the inbox with one entry',
      }
    : {
        diagnosis: 'copy-renews',
        headline: `Entry ${adds} came again while its item was there, and that changed the inbox`,
        because:
          'a copy changes neither the time nor the position of an item, else a forger could keep it for ever',
      };
};

const AWKWARD_COPIES: readonly Play[] = [
  { itemsMax: 4, steps: adding('aba') },
  { itemsMax: 2, steps: adding('abca') },
  { itemsMax: 2, steps: [...adding('abc'), { ...RESTART, adds: 'a' }] },
  { itemsMax: 4, steps: [{ day: 0, adds: 'a' }, { day: 7, ms: -1, adds: 'a' }, { day: 7 }] },
  { itemsMax: 4, steps: [...adding('aa', (index) => 7 * index), { day: 13 }] },
  { itemsMax: 4, steps: unseen(adding('aba', (index) => 4 * index)) },
  { itemsMax: 4, steps: [...adding('aa', (index) => 3 - 3 * index), { day: 8 }] },
  { itemsMax: 4, steps: [...B_EXPIRES_FIRST, { day: 9.5, adds: 'b' }, { day: 12 }] },
  {
    itemsMax: 4,
    steps: [
      { day: 0, adds: 'a' },
      { day: 0, adds: 'b', id: 'a' },
      { day: 0, adds: 'c', id: 'd' },
      ...adding('d'),
    ],
  },
  { itemsMax: BEYOND.bits8, steps: unseen([...many(BEYOND.bits8 + 1), { day: 0, adds: 'r2' }]) },
];

/**
 * Steps in which record a arrives with these fields, another record arrives, the node restarts, and a arrives again.
 */
const throughAll = (fields: Partial<Step>): readonly Step[] => [
  { day: 0, adds: 'a', ...fields },
  { day: 0, adds: 'b' },
  RESTART,
  { day: 2, adds: 'a', ...fields },
];

const forgeryCheck = inboxCheck({
  id: '09.8',
  law: 'A forgery never replaces the true entry, and a copy changes nothing',
  points: 8,
  after: ['09.6', '09.7'],
  inputs(random) {
    const id = `${random.pick(['ann', 'ben', 'cleo'])}#${1 + random.integer(9)}`;
    const [a, b] = [
      { day: 0, adds: 'a', id },
      { day: 1, adds: 'b', id },
    ];
    return [
      basic([a, { ...b, day: 0 }]),
      basic([a, a]),
      { itemsMax: 4, steps: [a, b, { day: 2, restarts: true }] },
      { itemsMax: 4, steps: [a, { ...a, day: 1 }] },
      { itemsMax: 2, steps: [a, b, { ...b, day: 2 }] },
      { itemsMax: 4, steps: [a, { ...a, day: 3 }, { day: 8 }] },
      { itemsMax: 2, steps: [a, b, { ...a, day: 2 }, { day: 3, adds: 'c' }] },
      { itemsMax: 4, steps: [a, { day: 2, restarts: true }, { ...a, day: 3 }] },
      { itemsMax: 4, steps: [a, { ...a, day: 8 }] },
      ...AWKWARD_COPIES,
      ...mixedPlays(true),
    ];
  },
  // The node never passes such values, so they are only probes (tests without points). They belong to this check,
  // because they can also break the handling of copies.
  probes: [
    {
      name: 'clock-at-zero',
      inputs: () => [
        {
          itemsMax: 4,
          steps: lifeOf(TTL_DAYS, 0, [RESTART, { day: 2, adds: 'a' }]),
          isFromZero: true,
        },
      ],
      text: () => 'the inbox fails for an item that comes when now is 0',
    },
    {
      name: 'empty-claim',
      inputs: () =>
        [...EMPTY_VALUES, 'null'].map((claim) => ({ itemsMax: 4, steps: throughAll({ claim }) })),
      text: ({ steps }) => `the inbox fails for the claim ${JSON.stringify(steps[0]!.claim)}`,
    },
    {
      name: 'odd-id',
      inputs: () =>
        ['', ...INHERITED_NAMES].map((id) => ({ itemsMax: 4, steps: throughAll({ id }) })),
      text: ({ steps }) => `the inbox fails for the id "${steps[0]!.id}"`,
    },
    {
      name: 'similar-keys',
      inputs: () => [{ itemsMax: 4, steps: adding('abab'), hasLongKeys: true }],
      text: () => 'add confuses keys that differ only in their last digit',
    },
  ],
  why: whyAgain,
  proves: 'two entries with one id, copies in a full inbox, and an entry that comes again later',
});

export const inboxChecks: readonly Check[] = [fullCheck, ageCheck, forgeryCheck];
