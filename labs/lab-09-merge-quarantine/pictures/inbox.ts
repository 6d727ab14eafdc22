/**
 * Draws the timeline for checks 09.6 to 09.8 of lab 09 (merge and quarantine): the items that the inbox's `list`
 * returns after each step, up to the first wrong list.
 */
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture } from '#labs/pictures.ts';
import type { Chip, TimelineRow } from '#reference/picture/drawing.ts';
import type { Seen } from '../checks/inbox-check.ts';
import {
  CHANGED,
  eventText,
  firstWrong,
  limitsText,
  listText,
  rightAfter,
  timeText,
  ttlOf,
  type Play,
  type Step,
} from '../checks/inbox-play.ts';
import { DAY_MS } from '../given.ts';

const LANES_MAX = 4;
const ROWS_MAX = 14;

const timesIn = (list: readonly string[], letter: string): number =>
  list.filter((each) => each === letter).length;

/**
 * The state of an item in a list. For an absent item, it is null if the list has a changed item, which may be this one.
 */
const stateOf = (list: readonly string[], letter: string): Chip | null => {
  const times = timesIn(list, letter);
  if (times > 0) return { text: times === 1 ? 'listed' : `${times} times`, tone: 'active' };
  return list.includes(CHANGED) ? null : { text: 'absent', tone: 'off' };
};

const expiryText = (play: Play, { day, ms = 0 }: Step): string =>
  timeText({ day: day + Math.floor(ttlOf(play) / DAY_MS), ms: ms + (ttlOf(play) % DAY_MS) });

export const inboxPicture: Picture<Play, Seen> = {
  draw(play, { lists }, finding) {
    const last = finding ? firstWrong(play, lists) : play.steps.length - 1;
    const steps = play.steps.slice(0, last + 1);
    const model = rightAfter(play);
    const right = model[last]!.list;
    const letters = [...new Set(steps.flatMap(({ adds }) => adds ?? []))];
    const differing = letters.filter(
      (letter) => finding && timesIn(lists[last] ?? [], letter) !== timesIn(right, letter),
    );
    const chosen = [...new Set([...differing, ...letters.toReversed()])].slice(0, LANES_MAX);
    const lanes = letters.filter((letter) => chosen.includes(letter));
    const rows = steps.map((step, index): TimelineRow => {
      const list = lists[index];
      const isWrong = finding !== undefined && index === last;
      const note = model[index]!.isCopy ? 'a copy' : `due to expire on ${expiryText(play, step)}`;
      const result = step.isUnseen ? 'list is not called' : `list: ${listText(list)}`;
      return {
        time: timeText(step),
        text: `${eventText(step)}${step.adds === undefined ? '' : ` (${note})`}; ${result}`,
        states: lanes.map((letter) => {
          const hasCome = steps.findIndex(({ adds }) => adds === letter) <= index;
          const state = list && hasCome ? stateOf(list, letter) : null;
          return state && { ...state, isWrong: isWrong && differing.includes(letter) };
        }),
        isBreak: step.restarts,
        wrong: isWrong ? `expected: ${listText(right)}` : undefined,
      };
    });
    const [earlier, others] = [rows.length - ROWS_MAX, letters.length - lanes.length];
    return [
      {
        kind: 'timeline',
        title: 'The quarantine',
        caption: [
          `${limitsText(play)}.`,
          'The rows are in the order of the calls, and a list must have the newest item first.',
          ...(others > 0 ? [`There is no lane for ${counted(others, 'item')}.`] : []),
          ...(earlier > 0 ? [`The drawing leaves out ${counted(earlier, 'earlier step')}.`] : []),
        ].join(' '),
        legend: { active: 'list returns the item', off: 'list does not return it' },
        lanes: lanes.map((letter) => `item ${letter}`),
        rows: rows.slice(-ROWS_MAX),
      },
    ];
  },
  example: (inputs) => inputs.find(({ steps }) => steps.length > 2)!,
};
