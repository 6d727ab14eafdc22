/**
 * Draws as text how the state spreads in `npm run swarm world`: a strip over time for each region, or maps of the
 * plane. It uses no colour.
 */
import type { Moment } from '#reference/swarm/worlds/spread.ts';
import { fitted } from '../../../terminal/fitted.ts';
import { grouped, percent } from '../chart.ts';
import type { WorldPlayed } from './play.ts';

const COLUMNS_MAX = 80;

const shadeOf = (share: number | null): string => {
  if (share === null) return ' ';
  if (share === 0) return '·';
  return share === 1 ? '█' : '░▒▓'[Math.floor(3 * share)]!;
};

const inRows = <Item>(items: readonly Item[], perRow: number): (readonly Item[])[] =>
  Array.from({ length: Math.ceil(items.length / perRow) }, (_, row) =>
    items.slice(row * perRow, (row + 1) * perRow),
  );

const legend = ({ moments }: WorldPlayed, columns: number): string[] => {
  const items = ['· none', '░ under 1/3', '▒ under 2/3', '▓ not all', '█ all'];
  if (moments.some(({ shares }) => shares.includes(null))) items.push('blank: no agent');
  const perRow = columns < COLUMNS_MAX ? Math.max(1, Math.floor(columns / 13)) : items.length;
  return inRows(items, perRow).map((row) => `  ${row.join('  ')}`);
};

const strips = (moments: readonly Moment[], columns: number): string[] => {
  const last = moments.at(-1)!;
  const ends = last.shares.map((share) => (share === null ? '' : percent(share)));
  const endWidth = Math.max(...ends.map((end) => end.length));
  const room = Math.max(1, columns - endWidth - 7);
  // If all moments fit, each one gets the same number of columns.
  const width = room < moments.length ? room : room - (room % moments.length);
  const shown = Array.from(
    { length: width },
    (_, column) => moments[Math.ceil(((column + 1) * moments.length) / width) - 1]!,
  );
  return [
    ...ends.map((end, region) => {
      const strip = shown.map(({ shares }) => shadeOf(shares[region] ?? null)).join('');
      return `${String(region + 1).padStart(4)} ${strip} ${end.padStart(endWidth)}`.trimEnd();
    }),
    `     0${` ${grouped(last.timeMs)} ms`.padStart(width - 1)}`,
  ];
};

const MAPS = 4;
const MAP_WIDTH = 16;
const MAP_GAP = '  ';

/** The maps show equal steps of time, up to the last change of the informed share. */
const maps = (moments: readonly Moment[], columns: number): string[] => {
  const { informed, present } = moments.at(-1)!;
  const last =
    1 + moments.findLastIndex((at) => at.informed !== informed || at.present !== present);
  const steps = Array.from({ length: MAPS }, (_, map) => Math.ceil(((map + 1) * last) / MAPS));
  const drawn = [...new Set(steps)].map((step) => {
    const { timeMs, shares } = moments[step]!;
    const cells = shares.map((share) => shadeOf(share).repeat(2));
    const rows = inRows(cells, Math.sqrt(cells.length)).map((row) => row.join(''));
    const share = percent(moments[step]!.informed / moments[step]!.present);
    return [`${grouped(timeMs)} ms`, ...rows, share];
  });
  const fitting = Math.floor(columns / (MAP_WIDTH + MAP_GAP.length));
  return inRows(drawn, fitting >= MAPS ? MAPS : Math.max(1, Math.min(2, fitting))).flatMap(
    (row) => [
      ...row[0]!.map((_, line) =>
        row
          .map((map) => MAP_GAP + map[line]!.padEnd(MAP_WIDTH))
          .join('')
          .trimEnd(),
      ),
      '',
    ],
  );
};

/** The chart with its heading and legend, in lines of at most `columns`. The run must have a moment. */
export const textChart = (played: WorldPlayed, columns: number): string[] => {
  const width = Math.min(columns, COLUMNS_MAX);
  const [heading, draw] = played.world.places
    ? ['agents that hold the state, on the plane; the writer is in the centre:', maps]
    : ['agents that hold the state, by region and time; the writer is in region 1:', strips];
  return [...fitted([heading], width), ...draw(played.moments, width), ...legend(played, width)];
};
