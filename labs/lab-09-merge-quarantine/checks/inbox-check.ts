/** How a check of the inbox is made: plays are tried, and the first list that is wrong is explained. */
import { check, TOP, type Check, type Finding, type Place } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import {
  linesUpTo,
  listText,
  playInbox,
  playText,
  rightLists,
  smallerPlays,
  TTL_DAYS,
  type Lists,
  type Play,
} from './inbox-play.ts';

type Why = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'>;

const placeOf = (symbol: string): Place => ({ file: 'inbox.ts', symbol });
const ADD = placeOf('add');
export const LIST = placeOf('list');
export const SAVE = placeOf('save');

interface Inboxes {
  readonly id: '09.6' | '09.7' | '09.8';
  readonly law: string;
  readonly points: number;
  readonly after?: readonly string[];
  readonly inputs: (random: Random) => readonly Play[];
  /** The order in the list is not judged. */
  readonly isAnyOrder?: boolean;
  readonly why: (
    play: Play,
    right: readonly string[],
    list: readonly string[],
    last: number,
  ) => Why;
  readonly proves: string;
}

export const inboxCheck = ({
  id,
  inputs,
  isAnyOrder = false,
  why,
  proves,
  ...rest
}: Inboxes): Check =>
  check({
    ...rest,
    id,
    place: id === '09.7' ? LIST : ADD,
    inputs: ({ random }) => inputs(random),
    observe: (parts, play: Play, _, load): Lists => playInbox(load?.() ?? parts, play),
    judge(play, lists) {
      const right = rightLists(play);
      const textOf = (list: readonly string[] | null | undefined): string =>
        listText(isAnyOrder && list ? list.toSorted() : list);
      const last = right.findIndex((list, place) => textOf(list) !== textOf(lists[place]));
      if (last < 0) return undefined;
      const found = {
        input: `an inbox with room for ${play.itemsMax}; an item stays for ${TTL_DAYS} days`,
        saw: `the list: ${listText(lists[last])}`,
        expected: `the list: ${listText(right[last])}`,
        trace: linesUpTo(play, lists, last),
      };
      if (play.isBeside) {
        return {
          ...found,
          diagnosis: 'state-outside-create',
          headline: 'Two inboxes of one program share their items',
          because: 'variables outside createInbox belong to all inboxes together',
          place: { file: 'inbox.ts', symbol: TOP },
        };
      }
      return { ...found, ...why(play, right[last]!, lists[last] ?? [], last) };
    },
    inputText: playText,
    smaller: smallerPlays,
    proves: () => proves,
  });
