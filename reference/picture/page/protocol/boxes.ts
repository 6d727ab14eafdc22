/**
 * Pure functions that fit texts between the lanes, on the page of a run of the general protocol simulator
 * (`reference/sim/protocol/`). A box stands on the lane of its node, and ends before the lanes of the neighbours.
 */
import type { Moments } from '../../moments.ts';
import type { Columns } from '../columns.ts';

/** The height of a line, as in the style sheet. */
const LINE_PX = 15;
/** A longer text is cut off. The footer has the whole text of the chosen moment. */
const LINES_MAX = 8;
/** A little more than the mean width of a letter. The letters of a compact drawing are smaller. */
const [LETTER_PX, COMPACT_LETTER_PX] = [7, 6.2];
/** The padding and the border on both sides of a text. */
const [FRAME_PX, COMPACT_FRAME_PX] = [16, 8];
/** The distance from a neighbour's lane. Its messages run down 10 px beside it, unless there is no room to spare. */
const [CLEARANCE_PX, COMPACT_CLEARANCE_PX] = [14, 4];
const WIDTH_MAX_PX = 560;

/** A text on a lane, and the room that it has. */
export interface Box {
  readonly text: string;
  readonly node: string;
  /** The position of the node's lane. */
  readonly x: number;
  /** The box stays between these positions. */
  readonly leftPx: number;
  readonly rightPx: number;
  readonly lines: number;
  /** How much higher than one line the text is. */
  readonly extraPx: number;
}

/** How many lines of this length a text needs. Lines break between words, and within a word that is too long. */
const linesOf = (text: string, length: number): number => {
  let [lines, used] = [0, length];
  for (const word of text.split(' ')) {
    if (used + 1 + word.length <= length) used += 1 + word.length;
    else [lines, used] = [lines + Math.ceil(word.length / length), word.length % length || length];
  }
  return lines;
};

const boxOf = (columns: Columns, node: string, words: string): Box | undefined => {
  // A browser would break a line after the hyphen of an arrow.
  const text = words.replaceAll(' -> ', ' → ');
  const { lanes, betweenPx, widthPx, isCompact } = columns;
  const x = lanes.find(({ name }) => name === node)?.x;
  if (x === undefined) return undefined;
  const reachPx = Math.min(
    WIDTH_MAX_PX / 2,
    betweenPx - (isCompact ? COMPACT_CLEARANCE_PX : CLEARANCE_PX),
  );
  const [leftPx, rightPx] = [Math.max(0, x - reachPx), Math.min(widthPx, x + reachPx)];
  const [framePx, letterPx] = isCompact
    ? [COMPACT_FRAME_PX, COMPACT_LETTER_PX]
    : [FRAME_PX, LETTER_PX];
  const length = Math.max(1, Math.floor((rightPx - leftPx - framePx) / letterPx));
  const lines = Math.min(LINES_MAX, linesOf(text, length));
  return { text, node, x, leftPx, rightPx, lines, extraPx: LINE_PX * (lines - 1) };
};

/**
 * The box for what a node does at a moment, if it has one. A message has its label where it ends, so one that is sent
 * before a crash also gets a box where it begins.
 */
export const deedBoxOf = (
  { moments, recording: { events } }: Moments,
  place: number,
  columns: Columns,
): Box | undefined => {
  const { kind, words, event } = moments[place]!;
  const happened = events[event];
  if (!happened || kind === 'pause' || happened.node === undefined) return undefined;
  const { node } = happened;
  if (happened.on === 'say') {
    const text = `sends ${happened.said.text!} to ${happened.to}`;
    return happened.isBeforeCrash && happened.fate === 'arrives'
      ? boxOf(columns, node, text)
      : undefined;
  }
  if (kind === 'hear' || kind === 'miss') return undefined;
  // The lane says who acts.
  const sentence = happened.on === 'timer' ? `timer "${happened.timer}"` : words.replace(/\.$/, '');
  return boxOf(
    columns,
    node,
    sentence.startsWith(`${node} `) ? sentence.slice(node.length + 1) : sentence,
  );
};

/**
 * The label of the message that this event sends: on the lane of its receiver, or of its sender while it waits. It
 * names the fate of the message, because the page of a user's own protocol has no lab that explains its symbols.
 */
export const labelBoxOf = (
  { recording: { events } }: Moments,
  event: number,
  { as, isCopy }: { readonly as: 'arrives' | 'lost' | 'waits'; readonly isCopy?: boolean },
  columns: Columns,
): Box | undefined => {
  const say = events[event];
  if (say?.on !== 'say') return undefined;
  const remark = { arrives: isCopy ? ', again' : '', lost: ', lost', waits: ', held back' }[as];
  const text = say.said.text! + remark;
  const [near, far] = as === 'waits' ? [say.node, say.to] : [say.to, say.node];
  return boxOf(columns, near, text) ?? boxOf(columns, far, text);
};

/** The properties with which the style sheet places a box. It is centred on `x`, as far as its room allows. */
export const boxStyle = (
  { leftPx, rightPx, lines }: Box,
  x: number,
): Record<string, string | number> => ({
  left: `${leftPx}px`,
  '--x': `${x - leftPx}px`,
  '--width': `${rightPx - leftPx}px`,
  '--lines': lines,
});
