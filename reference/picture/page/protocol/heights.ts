/**
 * A pure function that estimates the height of texts on lanes and arrows, on the page of a run of the general protocol
 * simulator (`reference/sim/protocol/`).
 */

/** These values are the same as in the style sheet, which cuts off longer texts. */
const [LINES_MAX, LINE_PX] = [3, 15];
/** A little more than the mean width of a letter, because lines break between words. */
const LETTER_PX = 7;

/** How much higher than one line a text is in a drawing of this width. */
export const extraHeightPx = (text: string, widthPx: number): number =>
  LINE_PX *
  Math.min(LINES_MAX - 1, Math.floor((text.length * LETTER_PX) / Math.max(1, widthPx - 16)));
