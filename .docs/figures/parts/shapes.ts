/**
 * What the figures of the chapters are made of. Each file in the folder above draws one figure, and exports it as
 * `draw`. `test/docs/figures.test.ts` keeps `modules/pictures/` equal to what they draw.
 */
import { escapeXml, svgDocument, type Frame } from '../../../reference/commands/swarm/svg.ts';

/** The width of every figure. A phone shrinks it by a fifth at most, so that its text can still be read. */
export const WIDTH = 400;
/** On a slide, the text of a taller figure is too small. */
export const HEIGHT_MAX = 440;
/** A wide page shows a figure larger. */
const ZOOM = 1.3;

/**
 * The classes of shapes and texts. `blue` and `amber` are the two colours; a figure never relies on them alone.
 * `area` is filled lightly, and `solid` fully: text on it is `inverse`. A `plate` hides what lies under it.
 */
const STYLE = `
    .blue { --tone: var(--line); } .amber { --tone: var(--dash); }
    text { font: 13px Arial, Helvetica, sans-serif; fill: var(--tone, var(--ink)); text-anchor: middle; }
    text.halo { paint-order: stroke; stroke: var(--ground); stroke-width: 4; stroke-linejoin: round; }
    .start { text-anchor: start; } .end { text-anchor: end; } .strong { font-weight: 600; }
    .stroke, .area { fill: none; stroke: var(--tone, var(--ink)); stroke-width: 1.2; }
    .area { fill: var(--tone, var(--ink)); fill-opacity: 0.12; }
    .solid { fill: var(--tone, var(--ink)); } .inverse { --tone: var(--ground); }
    .plate { fill: var(--ground); stroke: var(--ink); }
    .dashed { stroke-dasharray: 4 3; } .dotted { stroke-dasharray: 1.5 2; } .faint { opacity: 0.4; }`;

export type Point = readonly [x: number, y: number];

const rounded = (value: number): number => Math.round(value * 10) / 10;
const pathOf = (...points: readonly Point[]): string =>
  `M${points.map((point) => point.map(rounded).join(' ')).join('L')}`;

/** One line of text, centred on the point unless its class is `start` or `end`. */
export const text = ([x, y]: Point, words: string, classes = ''): string =>
  `<text class="${classes}" x="${rounded(x)}" y="${rounded(y + 4.5)}">${escapeXml(words)}</text>`;

/** A straight line. */
export const line = (from: Point, to: Point, classes = ''): string =>
  `<path class="stroke ${classes}" d="${pathOf(from, to)}"/>`;

/** A line whose head ends at `to`. */
export const arrow = (from: Point, to: Point, classes = ''): string => {
  const angle = Math.atan2(to[1] - from[1], to[0] - from[0]);
  const [left, right] = [angle - 0.35, angle + 0.35].map((side): Point => [
    to[0] - 7 * Math.cos(side),
    to[1] - 7 * Math.sin(side),
  ]);
  return `${line(from, to, classes)}<path class="solid ${classes}" d="${pathOf(to, left!, right!)}Z"/>`;
};

/** A message that is lost at `to`. */
export const lost = (from: Point, [x, y]: Point): string =>
  [
    line(from, [x, y], 'amber'),
    line([x - 3, y - 3], [x + 3, y + 3], 'amber'),
    line([x - 3, y + 3], [x + 3, y - 3], 'amber'),
  ].join('');

/** A circle around the point. */
export const circle = ([x, y]: Point, radius: number, classes: string): string =>
  `<circle class="${classes}" cx="${rounded(x)}" cy="${rounded(y)}" r="${radius}"/>`;

/** A rectangle from its top left to its bottom right corner. */
export const box = ([x, y]: Point, [right, bottom]: Point, classes: string, radius = 4): string =>
  `<rect class="${classes}" x="${rounded(x)}" y="${rounded(y)}" width="${rounded(right - x)}" height="${rounded(bottom - y)}" rx="${radius}"/>`;

/** The size of a figure, as it is drawn and as it is shown. */
export const frameOf = (height: number): Omit<Frame, 'title'> => ({
  width: WIDTH,
  height,
  attributes: `width="${WIDTH * ZOOM}" height="${Math.round(height * ZOOM)}" role="img"`,
});

/** The SVG file. It has its own background, which is light or dark as the reader prefers. */
export const figure = (title: string, height: number, shapes: readonly string[]): string =>
  svgDocument({ ...frameOf(height), title, style: STYLE }, shapes);
