/** `watch` without keys, as in a pipe: prints one report after the other, until a signal ends the process. */
import type { CommandContext } from '../../context/context.ts';
import { shown } from '../../context/places.ts';
import { linesOf, rowsBelow } from '../grade-lab.ts';
import { firstLines } from '../verdict/headline.ts';
import { typeLines } from '../verdict/types.ts';
import { gradeAtSaves, type Watched } from './regrading.ts';

export const watchPiped = (grading: Watched, context: CommandContext): Promise<void> =>
  gradeAtSaves(grading, context, (isFirst, how) => {
    const { places, paint } = context;
    const { folder, pathOf } = grading.subject;
    const said: string[] = [];
    const head = (): string => `${shown(places, folder)}: ${how()}; Ctrl-C ends it`;
    const above = (): string[] => [...((isFirst && context.noted) || []), head(), ...said];
    /** The first part of a report replaces the last report. */
    const say = (...lines: readonly string[]): void => {
      const isBegun = said.length > 0;
      if (!isBegun && !isFirst) context.clear();
      context.say(...(isBegun ? [] : [paint.faint(head())]), ...lines);
      said.push(...lines);
    };
    return {
      first: (check) => say(...firstLines(check, paint)),
      verdict: (result, notes) =>
        say(
          ...notes,
          ...linesOf(grading, result, { ...context, noted: [...above(), ...notes] }, true),
        ),
      types: (finding) => say(...typeLines(finding, pathOf, paint, rowsBelow(grading, above()))),
    };
  });
