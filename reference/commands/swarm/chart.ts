/** The chart of `npm run swarm`: the share of informed agents after each round, as bars for a terminal or as SVG. */
import type { SwarmPlayed } from './play.ts';
import { escapeXml, svgDocument, type Frame } from './svg.ts';

const BAR_WIDTH = 40;
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

/** A bar of block characters, to an eighth of one. */
export const barOf = (share: number, width = BAR_WIDTH): string => {
  const eighths = Math.round(share * width * 8);
  return '█'.repeat(Math.floor(eighths / 8)) + EIGHTHS[eighths % 8]!;
};

/** Formats a count with spaces between thousands. */
export const grouped = (count: number): string =>
  String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ' ');

/** Formats a share as a percentage. Only a share of exactly 1 is shown as 100 %, and only exactly 0 as 0 %. */
export const percent = (share: number): string => {
  if (share === 0 || share === 1) return `${share * 100} %`;
  const digits = share > 0.999 || share < 0.001 ? 4 : 1;
  const text = (Math.floor(share * 100 * 10 ** digits) / 10 ** digits).toFixed(digits);
  return Number(text) === 0 ? '< 0.0001 %' : `${text} %`;
};

/** After this many rounds in a row with the same figure, further ones are collapsed into one line. */
const SAME_MAX = 2;

/**
 * One line for each round, with the share that the mean-field model expects if that is known. A long series of rounds
 * without a change becomes one line.
 */
export const textChart = ({ rounds, correct, expected }: SwarmPlayed): string[] => {
  const lines: string[] = [];
  let same = 0;
  for (const [index, { round, informed }] of rounds.entries()) {
    same = rounds[index - 1]?.informed === informed ? same + 1 : 0;
    if (same > SAME_MAX) lines.pop();
    if (same >= SAME_MAX && index + 1 < rounds.length) {
      lines.push('   ...');
      continue;
    }
    const oracle = expected && (expected[round - 1] ?? 1);
    const beside = oracle === undefined ? '' : `   expected ${percent(oracle)}`;
    const bar = barOf(informed / correct).padEnd(BAR_WIDTH);
    lines.push(
      `  ${String(round).padStart(4)}  ${bar}  ${percent(informed / correct).padStart(9)}${beside}`,
    );
  }
  return lines;
};

/** The size of a chart; its text does not shrink with it. `attributes` replace those of the `svg` element. */
type ChartFrame = Pick<Frame, 'width' | 'height' | 'attributes'>;

const FULL_SIZE: ChartFrame = { width: 720, height: 360 };
const [LEFT, RIGHT, TOP, BOTTOM] = [56, 16, 44, 44];

/** The informed share over the rounds, beside the expected share if that is known. */
export const svgChart = (
  title: string,
  { rounds, correct, expected }: SwarmPlayed,
  frame: ChartFrame = FULL_SIZE,
): string => {
  const { width, height } = frame;
  const last = Math.max(1, rounds.length, expected?.length ?? 0);
  const x = (round: number): number => LEFT + (round / last) * (width - LEFT - RIGHT);
  const y = (share: number): number => height - BOTTOM - share * (height - TOP - BOTTOM);
  const point = (round: number, share: number): string =>
    `${x(round).toFixed(1)},${y(share).toFixed(1)}`;
  const line = (shares: readonly number[]): string =>
    [point(0, 1 / correct), ...shares.map((share, index) => point(index + 1, share))].join(' ');
  const shares = rounds.map(({ informed }) => informed / correct);
  const step = Math.ceil(last / 12);
  const ticks = Array.from({ length: Math.floor(last / step) + 1 }, (_, index) => index * step);
  const attributes = `role="img" aria-label="${escapeXml(title).replaceAll('"', '&quot;')}"`;
  return svgDocument({ title, attributes, ...frame }, [
    `<text x="${LEFT}" y="24">${escapeXml(title)}</text>`,
    ...[0, 0.25, 0.5, 0.75, 1].flatMap((share) => [
      `<path class="grid" d="M${LEFT} ${y(share)}H${width - RIGHT}"/>`,
      `<text x="${LEFT - 8}" y="${y(share) + 4}" text-anchor="end">${share * 100} %</text>`,
    ]),
    ...ticks.map(
      (round) =>
        `<text x="${x(round).toFixed(1)}" y="${height - BOTTOM + 20}" text-anchor="middle">${round}</text>`,
    ),
    `<text x="${width - RIGHT}" y="${height - 6}" text-anchor="end">round; solid: agents that know, dashed: as expected</text>`,
    ...(expected ? [`<polyline class="oracle" points="${line(expected)}"/>`] : []),
    `<polyline class="line" points="${line(shares)}"/>`,
    ...shares.map(
      (share, index) =>
        `<circle class="dot" cx="${x(index + 1).toFixed(1)}" cy="${y(share).toFixed(1)}" r="3"/>`,
    ),
  ]);
};
