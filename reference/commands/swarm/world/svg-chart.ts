/**
 * Draws as SVG how the state spreads in `npm run swarm world`: a curve over time for each region, or a map of the plane
 * with the times of arrival.
 */
import type { Point } from '#reference/swarm/worlds/nearest.ts';
import { wrapAnsi } from '#reference/terminal/width.cjs';
import { grouped, percent } from '../chart.ts';
import { escapeXml, svgDocument } from '../svg.ts';
import type { WorldPlayed } from './play.ts';

/** The picture is narrow enough that its text can be read on a phone. */
const WIDTH = 420;
const MARGIN = 16;
const LINE = 18;
const LINE_CHARACTERS = 52;

const STYLE = `
    svg { background: var(--ground); } .lacking { fill: var(--faint); opacity: 0.5; }
    .never { stroke: var(--dash); } .mark { fill: none; stroke: var(--ink); stroke-width: 1.5; }`;

/** The elements of a part of the picture, whose top is at y = 0. */
interface Part {
  readonly height: number;
  readonly elements: readonly string[];
}

const round = (number: number): number => Math.round(10 * number) / 10;

const label = (x: number, y: number, text: string, anchor = 'start'): string =>
  `<text x="${round(x)}" y="${round(y)}" text-anchor="${anchor}">${escapeXml(text)}</text>`;

const paragraph = (text: string): Part => {
  const lines = wrapAnsi(text, LINE_CHARACTERS).split('\n');
  return {
    height: LINE * lines.length + 10,
    elements: lines.map((line, index) => label(MARGIN, LINE * index + 13, line)),
  };
};

const [LEFT, RIGHT, ROW, ROW_GAP] = [40, WIDTH - 84, 26, 6];

const curves = ({ moments }: WorldPlayed): Part[] => {
  const { timeMs: endMs, shares: ends } = moments.at(-1)!;
  const x = (timeMs: number): number => round(LEFT + ((RIGHT - LEFT) * timeMs) / (endMs || 1));
  const rows = ends.map((end, region): Part => {
    const points = moments.map(
      ({ timeMs, shares }) => `${x(timeMs)},${round(ROW * (1 - (shares[region] ?? 0)))}`,
    );
    const elements = [
      label(LEFT - 8, 18, String(region + 1), 'end'),
      `<rect class="lacking" x="${LEFT}" width="${RIGHT - LEFT}" height="${ROW}"/>`,
      `<polygon class="dot" points="${LEFT},${ROW} ${points.join(' ')} ${x(endMs)},${ROW}"/>`,
      label(WIDTH - MARGIN, 18, end === null ? 'no agent' : percent(end), 'end'),
    ];
    return { height: ROW + ROW_GAP, elements };
  });
  const ticks = [...new Set([0, endMs / 2, endMs])].flatMap((timeMs) => [
    `<path class="mark" d="M${x(timeMs)} -4v6"/>`,
    label(x(timeMs), 16, `${grouped(timeMs)} ms`, 'middle'),
  ]);
  return [
    ...rows,
    { height: 28, elements: ticks },
    paragraph(
      'Each row is a region. The writer is in region 1. The blue area shows the share of the agents that hold the state.',
    ),
  ];
};

/** Positions are random, so the first agents of a larger swarm are a fair sample. */
const DOTS_MAX = 3_000;
/** The opacity of the dots for each span of time, the earliest first. */
const OPACITIES = [1, 0.7, 0.45, 0.25];

const map = (played: WorldPlayed, places: readonly Point[]): Part[] => {
  const { receivedMs, members, moments, figures } = played;
  const side = WIDTH - 2 * MARGIN;
  const radius = round(Math.min(5, 110 / Math.sqrt(Math.min(places.length, DOTS_MAX))));
  const spanMs = Math.max(1, Math.ceil(figures.lastMs / OPACITIES.length));
  const dot = (x: number, y: number, atMs: number, size: number): string => {
    if (atMs === Infinity) {
      return `<path class="never" d="M${round(x - size)} ${round(y - size)}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}"/>`;
    }
    const opacity = OPACITIES[Math.max(0, Math.ceil(atMs / spanMs) - 1)]!;
    return `<circle class="dot" cx="${round(x)}" cy="${round(y)}" r="${size}" opacity="${opacity}"/>`;
  };
  const dots = places
    .slice(0, DOTS_MAX)
    .flatMap(({ x, y }, agent) =>
      members.isPresent(agent, moments.at(-1)!.timeMs)
        ? [dot(MARGIN + side * x, side * y, receivedMs[agent]!, radius)]
        : [],
    );
  const keys = [...OPACITIES.map((_, span) => (span + 1) * spanMs), Infinity].flatMap(
    (atMs, key) => {
      const [x, y] = [MARGIN + 5 + (side / 3) * (key % 3), 8 + LINE * Math.floor(key / 3)];
      const text = atMs === Infinity ? 'not received' : `by ${grouped(atMs)} ms`;
      return [dot(x, y, atMs, 4), label(x + 10, y + 4, text)];
    },
  );
  const frame = `<rect class="grid" fill="none" x="${MARGIN}" width="${side}" height="${side}"/>`;
  const writer = `<circle class="mark" cx="${WIDTH / 2}" cy="${side / 2}" r="9"/>`;
  const sample = places.length > DOTS_MAX ? ` Only the first ${DOTS_MAX} agents are drawn.` : '';
  return [
    { height: side + 12, elements: [frame, ...dots, writer] },
    { height: 2 * LINE + 8, elements: keys },
    paragraph(`Each mark shows when an agent received the state. The ring is the writer.${sample}`),
  ];
};

/** One self-contained picture, for a light or a dark page. The run must have a moment. */
export const svgChart = (title: string, played: WorldPlayed): string => {
  const { places } = played.world;
  let top = MARGIN;
  const parts = [paragraph(title), ...(places ? map(played, places) : curves(played))].flatMap(
    ({ height, elements }) => {
      top += height;
      return [`<g transform="translate(0 ${top - height})">`, ...elements, '</g>'];
    },
  );
  return svgDocument({ width: WIDTH, height: top, title, style: STYLE, indent: '' }, parts);
};
