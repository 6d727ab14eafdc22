/**
 * Builds a check of the operator's inbox in lab 09 (merge and quarantine). The check runs plays (scenarios of arrivals,
 * time and restarts), and explains the first wrong result of `list`.
 */
import {
  check,
  TOP,
  type Check,
  type FailedInput,
  type Finding,
  type Place,
  type Probe,
} from '#checkpoint';
import { counted } from '#labs/harness/context/layout.ts';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import type { Random } from '#reference/sim/random.ts';
import { isInherited, type Earlier } from './inbox-causes.ts';
import {
  callOf,
  CHANGED,
  firstWrong,
  limitsText,
  linesUpTo,
  listText,
  playInbox,
  playLines,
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
  /** `lost` is an item that is missing from the list, and `extra` is an item that should not be in it. */
  readonly lost: string | undefined;
  readonly extra: string | undefined;
}

/** Removes one possible cause of a failure from a play. If the play then passes, the cause is found. */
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
  /** The part of the play without which the lists are right. */
  readonly cause?: Cause | undefined;
  /** The earlier checks whose rules are enough to show the same mistakes. */
  readonly inherited?: readonly Earlier[];
}

const SHARED_STATE: Omit<Why, 'because'> = {
  diagnosis: 'state-outside-create',
  headline: 'Two inboxes of one program share their state',
  place: placeOf(TOP),
};

const NO_LIST: Why = {
  diagnosis: 'returns-no-list',
  headline: 'list does not return an array',
  because: 'the node expects an array of items, also if the inbox is empty',
  place: LIST,
};

/** Explains the mistakes that are the same for all inbox checks. */
const whyAtAll = ({ play: { itemsMax, beside }, list }: Wrong): Why | undefined => {
  if (beside && list.includes('z'))
    return { ...SHARED_STATE, because: 'only the other inbox got item z' };
  if (list.includes(CHANGED)) {
    return {
      diagnosis: 'item-changed',
      headline: 'list returns an item that differs from what add got',
      because: 'list returns each item with the key, id and claim that add got',
      place: LIST,
    };
  }
  if (list.length <= itemsMax) return undefined;
  return {
    diagnosis: 'fuller-than-its-limit',
    headline: `The inbox has room for ${counted(itemsMax, 'item')}, and holds ${list.length}`,
    because: 'every peer can send entries, so a list without a limit fills the memory',
    place: ADD,
  };
};

/** The fields of an explanation that are replaced when this cause is found. */
const whyBy = (cause: Cause, { diagnosis }: Why): Partial<Why> => {
  if (cause === 'beside') {
    return {
      ...SHARED_STATE,
      because:
        'alone, this inbox is right; variables outside createInbox belong to all inboxes together',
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

const hasRestart = ({ input }: FailedInput<Play>): boolean =>
  input.steps.some(({ restarts }) => restarts);

interface Inboxes {
  readonly id: '09.6' | '09.7' | '09.8';
  readonly law: string;
  readonly points: number;
  readonly after?: readonly Earlier[];
  readonly inputs: (random: Random) => readonly Play[];
  readonly probes: readonly Probe<Play, Seen>[];
  readonly why: (wrong: Wrong) => Why;
  readonly proves: string;
}

export const inboxCheck = ({ id, inputs, why, proves, ...rest }: Inboxes): Check =>
  check({
    ...rest,
    id,
    place: id === '09.7' ? LIST : ADD,
    inputs: ({ random }) => inputs(random),
    observe(parts, play: Play, _, load = () => parts): Seen {
      const lists = playInbox(load(), play);
      const last = firstWrong(play, lists);
      if (last < 0) return { lists };
      const cause = (['beside', 'saves', 'restarts'] as const).find((name) => {
        const plain = WITHOUT[name]({ ...play, steps: play.steps.slice(0, last + 1) });
        return passesQuietly(() => firstWrong(plain, playInbox(load(), plain)) < 0);
      });
      const inherited = rest.after?.filter((earlier) => isInherited(load, play, earlier)) ?? [];
      return { lists, cause, inherited };
    },
    causes({ input, observation, thrownAt }) {
      if (input.isBasic) return [];
      if (!thrownAt) return (observation?.inherited ?? []).map((earlier) => ({ check: earlier }));
      const isSame = (theirs: FailedInput): boolean => theirs.thrownAt === thrownAt;
      return [
        ...(rest.after ?? []).map((earlier) => ({ check: earlier, isSame })),
        // If a restart has corrupted the state, the code can throw at any line.
        { check: '09.7', isSame: hasRestart, control: WITHOUT.restarts(input) },
      ];
    },
    judge(play, { lists, cause }) {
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
      const explained = lists[last] ? (whyAtAll(wrong) ?? why(wrong)) : NO_LIST;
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
    describe: (play, { lists }) => playLines(play, lists),
    inputText: playText,
    smaller: smallerPlays,
    proves: () => proves,
  });
