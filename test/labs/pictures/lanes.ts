/** Reads the lanes of a timeline as a person does. */
import type { Timeline } from '#reference/picture/drawing.ts';

/** The bars of each lane from the top, by the name of the lane. A marked one ends with `!`. */
export const barsIn = ({ lanes, rows }: Timeline) =>
  Object.fromEntries(
    lanes.map((name, lane) => {
      const texts = rows.map(
        ({ states: { [lane]: chip } }) => chip && chip.text + (chip.isWrong ? '!' : ''),
      );
      return [name, texts.filter((text, row) => text && text !== texts[row - 1])];
    }),
  );
