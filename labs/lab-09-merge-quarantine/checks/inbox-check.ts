/** How a check of the inbox is made: plays are tried, and the first list that is wrong is explained. */
import {
  check,
  TOP,
  type Check,
  type Finding,
  type Parts,
  type Place,
  type Probe,
} from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import type { Random } from '#reference/sim/random.ts';
import {
  callOf,
  CHANGED,
  firstWrong,
  limitsText,
  linesUpTo,
  listText,
  playInbox,
  playText,
  rightAfter,
  smallerPlays,
  type Lists,
  type Play,
} from './inbox-play.ts';

export type Why = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'>;

const placeOf = (symbol: string): Place => ({ file: 'inbox.ts', symbol });
export const ADD = placeOf('add');
export const LIST = placeOf('list');
const SAVE = placeOf('save');

/** A play up to its first wrong list. */
export interface Wrong {
  readonly play: Play;
  readonly list: readonly string[];
  readonly right: readonly string[];
  /** An item that should be in the list and is not, and one for which it is the other way round. */
  readonly lost: string | undefined;
  readonly extra: string | undefined;
}

/** To find a cause, a play is repeated without it. */
const WITHOUT = {
  beside: ({ beside: _, ...play }: Play): Play => play,
  saves: (play: Play): Play => ({
    ...play,
    steps: play.steps.map((step) => ({ ...step, saves: false })),
  }),
  restarts: (play: Play): Play => ({
    ...play,
    steps: play.steps.map((step) => ({ ...step, restarts: false })),
  }),
};

type Cause = keyof typeof WITHOUT;

export interface Seen {
  readonly lists: Lists;
  /** Without this, the lists are right. */
  readonly cause?: Cause | undefined;
}

/** What is wrong whatever the check is about. */
const whyAtAll = ({ play: { itemsMax }, list }: Wrong): Why | undefined => {
  if (list.includes(CHANGED)) {
    return {
      diagnosis: 'item-changed',
      headline: 'The list has an item that did not come like this',
      because: 'list returns each item with the key, id and claim that add got',
      place: LIST,
    };
  }
  if (list.length <= itemsMax) return undefined;
  return {
    diagnosis: 'fuller-than-its-limit',
    headline: `The inbox has room for ${counted(itemsMax, 'item')}, and holds ${list.length}`,
    because: 'every peer can send records, so a list without a limit fills the memory',
    place: ADD,
  };
};

/** What the cause changes about an explanation. */
const whyBy = (cause: Cause, { diagnosis }: Why): Partial<Why> => {
  if (cause === 'beside') {
    return {
      diagnosis: 'state-outside-create',
      headline: 'Two inboxes of one program share their state',
      because:
        'alone, this inbox is right; variables outside createInbox belong to all inboxes together',
      place: placeOf(TOP),
    };
  }
  if (cause === 'saves') {
    return {
      diagnosis: 'save-changes-the-inbox',
      headline: 'A call of save changes the inbox',
      because: 'without this call the list is right, and the node calls save after each change',
      place: SAVE,
    };
  }
  const because =
    'without the restart the list is right: look at what save returns as JSON, and what createInbox makes of it';
  const restart = { because, place: SAVE };
  if (diagnosis === 'leaves-too-early') return { ...restart, diagnosis: 'lost-by-a-restart' };
  return ['other-order', 'wrong-item-left'].includes(diagnosis)
    ? { ...restart, diagnosis: 'restart-forgets-the-order' }
    : restart;
};

const isUnfinished = (error: unknown): boolean =>
  error instanceof Error && error.name === 'Unfinished';

/** Whether a list of this play is wrong, or the inbox throws. */
const fails = (load: () => Parts, play: Play): boolean => {
  try {
    return (
      firstWrong(
        play,
        quietly(() => playInbox(load(), play)),
      ) >= 0
    );
  } catch (error) {
    return !isUnfinished(error);
  }
};

interface Inboxes {
  readonly id: '09.6' | '09.7' | '09.8';
  readonly law: string;
  readonly points: number;
  readonly after?: readonly string[];
  readonly inputs: (random: Random) => readonly Play[];
  /** Plays of earlier checks. While the inbox fails one, only basic plays are judged: the others would repeat that mistake. */
  readonly earlier?: () => readonly Play[];
  readonly probes: readonly Probe<Play, Seen | null>[];
  readonly why: (wrong: Wrong) => Why;
  readonly proves: string;
}

export const inboxCheck = ({ id, inputs, earlier, why, proves, ...rest }: Inboxes): Check =>
  check({
    ...rest,
    id,
    place: id === '09.7' ? LIST : ADD,
    inputs: ({ random }) => inputs(random),
    observe(parts, play: Play, _, load = () => parts): Seen | null {
      const mayRepeat = earlier && !play.isBasic && fails(load, play);
      if (mayRepeat && earlier().some((each) => fails(load, each))) return null;
      const lists = playInbox(load(), play);
      const last = firstWrong(play, lists);
      if (last < 0) return { lists };
      const cause = (['beside', 'saves', 'restarts'] as const).find((name) => {
        const plain = WITHOUT[name]({ ...play, steps: play.steps.slice(0, last + 1) });
        return !fails(load, plain);
      });
      return { lists, cause };
    },
    judge(play, seen) {
      if (!seen) return undefined;
      const { lists, cause } = seen;
      const last = firstWrong(play, lists);
      if (last < 0) return undefined;
      const [list, right] = [lists[last] ?? [], rightAfter(play)[last]!.list];
      const wrong = {
        play: { ...play, steps: play.steps.slice(0, last + 1) },
        list,
        right,
        lost: right.find((letter) => !list.includes(letter)),
        extra: list.find((letter) => !right.includes(letter)),
      };
      const explained = whyAtAll(wrong) ?? why(wrong);
      return {
        ...explained,
        ...(cause && whyBy(cause, explained)),
        input: limitsText(play),
        saw: `the list: ${listText(lists[last])}`,
        expected: `the list: ${listText(right)}`,
        trace: linesUpTo(play, lists, last),
        call: callOf(last),
      };
    },
    inputText: playText,
    smaller: smallerPlays,
    proves: () => proves,
  });
