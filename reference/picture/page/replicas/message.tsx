/**
 * Draws a message between the servers of a replicated log, or between the nodes of any protocol. It runs down beside
 * its sender's lane, and crosses over with its label in the row where it ends. A server sends to all others at once, so
 * straight arrows would hide each other.
 */
import { CROSS, line, placesOf, tip, type ArrowProps } from '../arrows.tsx';
import type { End } from '../layout.ts';

/** If the lanes are at least this far apart, a message is written in full. */
const WIDE_PX = 260;

const crossingOf = (props: ArrowProps, { as, moment }: End) => {
  const { fromPx, toPx, direction } = placesOf(props);
  const y = props.layout.rowOf(moment).middle;
  const shortPx = { arrives: 6, lost: 14, waits: 14 }[as];
  // A message of a node to itself runs down further from the lane, so that there is room for its arrow.
  if (fromPx === toPx) return { from: { x: fromPx - 26, y }, to: { x: toPx - shortPx, y } };
  return { from: { x: fromPx + 10 * direction, y }, to: { x: toPx - shortPx * direction, y } };
};

export const MessageLines = (props: ArrowProps) => {
  const { top, ends } = props.arrow;
  const { said, fromPx } = placesOf(props);
  const hasLane = props.all.recording.names.includes(said.node);
  return ends.map((end) => {
    const { from, to } = crossingOf(props, end);
    const corner = { x: from.x, y: top };
    return (
      <g class="arrow" key={end.moment}>
        {hasLane && <path class="under-way" d={line({ x: fromPx, y: top }, corner, from)} />}
        <path class={end.as === 'waits' ? 'dotted' : undefined} d={line(from, to)} />
        {end.as === 'arrives' && <path d={tip(from, to)} />}
        {end.as === 'lost' && <path class="cross" d={`M${to.x - 6} ${to.y - 6}${CROSS}`} />}
        {end.as === 'waits' && <circle cx={to.x} cy={to.y} r="5" />}
      </g>
    );
  });
};

/** Draws the labels of a message between the servers of a replicated log. */
export const MessageLabels = (props: ArrowProps) => {
  const { said, fate } = placesOf(props).said;
  const isWide = props.layout.betweenPx >= WIDE_PX && said.type !== 'other';
  return props.arrow.ends.map((end, place) => {
    const { from, to } = crossingOf(props, end);
    const isLate = end.isCopy || fate === 'comes late';
    const remark = isLate ? ', late' : place > 0 && ', again';
    return (
      <div
        class="message"
        key={end.moment}
        style={{
          top: `${from.y}px`,
          '--x': `${(from.x + to.x) / 2}px`,
          '--width': `${props.layout.widthPx}px`,
        }}
      >
        <span>
          {isWide ? said.text : said.label}
          {remark}
        </span>
      </div>
    );
  });
};
