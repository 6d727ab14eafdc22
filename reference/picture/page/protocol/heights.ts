/** The room that words on the lanes and arrows of any protocol need. Pure. */

/** As in the style sheet, which cuts what is longer. */
const [LINES_MAX, LINE_PX] = [3, 15];
/** A little more than the mean width of a letter, because lines break between words. */
const LETTER_PX = 7;

/** How much higher than one line a text is in a drawing of this width. */
export const extraHeightPx = (text: string, widthPx: number): number =>
  LINE_PX *
  Math.min(LINES_MAX - 1, Math.floor((text.length * LETTER_PX) / Math.max(1, widthPx - 16)));
