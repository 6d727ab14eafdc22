/** Tints the drawing of a run and its slider for the time in which nodes are stopped or cut off from each other. */
import type { Moments, NodeState } from '../moments.ts';
import type { Recording } from '../recording.ts';
import type { Layout, DrawingRow } from './layout.ts';

/**
 * The nodes from which this node is cut off. In a large network most pairs never had a link, and those are left out.
 */
export const cutFrom = (
  { name, cutFrom: others }: NodeState,
  { apart = [], names }: Recording,
): readonly string[] => {
  const isNews = (other: string): boolean =>
    names.length <= 8 || !apart.some((pair) => pair.includes(name) && pair.includes(other));
  return others.filter(isNews);
};

interface TroubleProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly row: DrawingRow;
}

/**
 * Tints one row: between neighbours that are cut off from each other, or else along the lanes of nodes that are cut
 * off. The lane of a stopped node is tinted too.
 */
export const Trouble = ({ all, layout, row }: TroubleProps) => {
  const { lanes, rows, heightPx } = layout;
  const { nodes } = all.moments[row.last]!;
  const states = lanes.map(({ name }) => nodes.find((node) => node.name === name)!);
  const cuts = states.map((node) => cutFrom(node, all.recording));
  const isSplit = (place: number): boolean =>
    place + 1 < lanes.length && cuts[place]!.includes(lanes[place + 1]!.name);
  const areSplit = lanes.some((_, place) => isSplit(place));
  const [y, height] = [row.top, (rows[row.place + 1]?.top ?? heightPx) - row.top];
  return (
    <g class="trouble">
      {lanes.map(({ name, x }, place) => {
        const isAlong = !states[place]!.runs || (!areSplit && cuts[place]!.length > 0);
        return (
          <g key={name}>
            {isAlong && <rect x={x - 12} width={24} y={y} height={height} />}
            {isSplit(place) && <rect x={x} width={lanes[place + 1]!.x - x} y={y} height={height} />}
          </g>
        );
      })}
    </g>
  );
};

/** Rows in which something is stopped or cut, as parts of the slider: from 0 to 1. */
export const troublesIn = ({ moments, recording }: Moments, { rows }: Layout) => {
  const spans: { from: number; to: number }[] = [];
  const partOf = (place: number): number => place / Math.max(1, rows.length - 1);
  let isGoingOn = false;
  for (const { place, last } of rows) {
    const isTroubled = moments[last]!.nodes.some(
      (node) => !node.runs || cutFrom(node, recording).length > 0,
    );
    if (isTroubled && !isGoingOn) spans.push({ from: partOf(place), to: partOf(place) });
    if (isGoingOn) spans.at(-1)!.to = partOf(place);
    isGoingOn = isTroubled;
  }
  return spans;
};
