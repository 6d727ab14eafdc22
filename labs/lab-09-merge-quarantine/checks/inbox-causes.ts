/**
 * Finds out whether a failure in an inbox check of lab 09 (merge and quarantine) belongs to an earlier check. A play (a
 * scenario for the inbox) needs the rules of several checks, so it is repeated without the events that only the later
 * checks test.
 */
import type { Parts } from '#checkpoint';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { CHANGED, playInbox, rightAfter, timeOf, type Play, type Step } from './inbox-play.ts';

/** The steps of the play without copies of records. Each new item has its own key and id. */
const withoutCopies = (play: Play): readonly Step[] => {
  const model = rightAfter(play);
  return play.steps.map(({ adds, id: _, ...step }, index) =>
    adds === undefined || model[index]!.isCopy ? step : { ...step, adds: `${adds}.${index}` },
  );
};

/** For each earlier check, reduces the steps of a play to what that check tests. For 09.6, a day shrinks to 86 s. */
const STEPS_FOR = {
  '09.6': (play: Play): readonly Step[] =>
    withoutCopies(play).map((step) => {
      return {
        ...step,
        day: 0,
        ms: Math.floor(timeOf(step) / 1_000),
        restarts: false,
        saves: false,
      };
    }),
  '09.7': withoutCopies,
};

export type Earlier = keyof typeof STEPS_FOR;

/** All kinds of mistake in the lists of a play, so that a wrong order does not hide a wrong item. */
const mistakesIn = (load: () => Parts, play: Play): ReadonlySet<'fields' | 'items' | 'order'> => {
  const mistakes = new Set<'fields' | 'items' | 'order'>();
  if (playInbox(load(), play).flat().includes(CHANGED)) mistakes.add('fields');
  const model = rightAfter(play);
  for (const [index, keys] of playInbox(load(), { ...play, isBasic: true }).entries()) {
    const [list, right] = [keys ?? [], model[index]!.list];
    if (list.toSorted().join() !== right.toSorted().join()) mistakes.add('items');
    else if (list.join() !== right.join() && !mistakes.has('items')) mistakes.add('order');
  }
  return mistakes;
};

/** The same step, with a call of `list` before its record is added and another one afterwards. */
const watched = ({ adds, isUnseen: _, ...step }: Step): readonly Step[] =>
  adds === undefined ? [step] : [step, { ...step, adds, restarts: false, saves: false }];

/**
 * Whether each mistake in this play also occurs in its reduced steps for the earlier check, perhaps only with extra
 * calls of `list`.
 */
export const isInherited = (load: () => Parts, play: Play, earlier: Earlier): boolean =>
  passesQuietly(() => {
    const plain = STEPS_FOR[earlier](play);
    const theirs = [plain, plain.flatMap(watched)].flatMap((steps) => [
      ...mistakesIn(load, { ...play, steps }),
    ]);
    // A list with wrong items cannot have the right order.
    if (theirs.includes('items')) theirs.push('order');
    return theirs.length > 0 && [...mistakesIn(load, play)].every((each) => theirs.includes(each));
  });
