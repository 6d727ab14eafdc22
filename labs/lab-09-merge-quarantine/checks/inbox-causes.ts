/** A play mixes the rules of several checks. To find whose rule is broken, it is repeated without the later rules. */
import type { Parts } from '#checkpoint';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { CHANGED, playInbox, rightAfter, timeOf, type Play, type Step } from './inbox-play.ts';

/** No copy comes, and each new item has a key and an id of its own. */
const withoutCopies = (play: Play): readonly Step[] => {
  const model = rightAfter(play);
  return play.steps.map(({ adds, id: _, ...step }, index) =>
    adds === undefined || model[index]!.isCopy ? step : { ...step, adds: `${adds}.${index}` },
  );
};

/** The steps of a play, with nothing in them that this check does not try. For 09.6, a day shrinks to 86 s. */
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

/** All that is wrong in the lists of a play, so that a wrong order does not hide a wrong item. */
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

/** The same step, with a list before its record comes and after it. */
const watched = ({ adds, isUnseen: _, ...step }: Step): readonly Step[] =>
  adds === undefined ? [step] : [step, { ...step, adds, restarts: false, saves: false }];

/** Whether each mistake in this play also shows in its steps for the earlier check, perhaps only between two lists. */
export const isInherited = (load: () => Parts, play: Play, earlier: Earlier): boolean =>
  passesQuietly(() => {
    const plain = STEPS_FOR[earlier](play);
    const theirs = [plain, plain.flatMap(watched)].flatMap((steps) => [
      ...mistakesIn(load, { ...play, steps }),
    ]);
    // A list with wrong items can have no right order.
    if (theirs.includes('items')) theirs.push('order');
    return theirs.length > 0 && [...mistakesIn(load, play)].every((each) => theirs.includes(each));
  });
