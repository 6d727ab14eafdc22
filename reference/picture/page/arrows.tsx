/**
 * Draws the gossip messages on the page of a run as arrows, from the moment at which they are sent to those at which
 * they arrive.
 */
import type { Moments } from '../moments.ts';
import type { Event } from '../recording.ts';
import { listed } from '../sentences.ts';
import { Blocks, fitting } from './blocks.tsx';
import { labelOf } from './labels.ts';
import type { Arrow, End, Layout } from './layout.ts';
import type { Look } from './look.ts';

type Say = Extract<Event, { readonly on: 'say' }>;

export interface ArrowProps {
  readonly arrow: Arrow;
  readonly all: Moments;
  readonly at: number;
  readonly layout: Layout;
  readonly look: Look;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The horizontal positions and the direction of an arrow, and whether its message arrives late. */
export const placesOf = ({ arrow, all, layout }: Pick<ArrowProps, 'arrow' | 'all' | 'layout'>) => {
  const said = all.recording.events[arrow.event] as Say;
  const { lanes, betweenPx, widthPx } = layout;
  const from = lanes.findIndex(({ name }) => name === said.node);
  const to = lanes.findIndex(({ name }) => name === said.to);
  // A node without a lane is placed beside the other node, on the outer side.
  const beside = (other: number): number => {
    const x = lanes[other]?.x ?? 0;
    const away = 40 + 0.45 * betweenPx;
    const isLeft = other < lanes.length / 2 ? x > away : x + away > widthPx;
    return isLeft ? x - away : x + away;
  };
  const fromPx = lanes[from]?.x ?? beside(to);
  const toPx = lanes[to]?.x ?? beside(from);
  const direction = Math.sign(toPx - fromPx) || 1;
  const gapPx = Math.min(betweenPx, Math.abs(toPx - fromPx));
  return {
    said,
    fromPx,
    toPx,
    direction,
    gapPx,
    isLate: said.fate === 'comes late' || !!said.held,
  };
};

export const line = (...points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

/** The head of an arrow that comes from `from`. */
export const tip = (from: Point, { x, y }: Point): string => {
  const length = Math.hypot(x - from.x, y - from.y) || 1;
  const [along, across] = [(x - from.x) / length, (y - from.y) / length];
  const [left, right] = [1, -1].map((side) => ({
    x: x - 8 * along - 5 * across * side,
    y: y - 8 * across + 5 * along * side,
  }));
  return line(left!, { x, y }, right!);
};

export const CROSS = 'l12 12m0 -12l-12 12';

/**
 * The length of the arrow of a lost message. It is longer in a narrow drawing, which has no room for a word after the
 * cross.
 */
const lostPx = (gapPx: number): number => gapPx * (gapPx < 170 ? 0.88 : 0.74);

export const ArrowLines = (props: ArrowProps) => {
  const { arrow, all, layout, look } = props;
  const { said, fromPx, toPx, direction, gapPx, isLate } = placesOf(props);
  const begin = { x: fromPx + 6 * direction, y: arrow.top };
  const turn = { x: fromPx + direction * Math.max(30, gapPx * 0.2), y: arrow.top + 7 };

  const pathOf = ({ as, moment }: End) => {
    const { middle } = layout.rowOf(moment);
    const isLater = middle > arrow.top;
    if (as === 'waits') return { solid: line(begin, turn), ring: turn };
    if (as === 'lost') {
      const x = fromPx + direction * lostPx(gapPx);
      const end = { x, y: isLater ? middle : arrow.top + 7 };
      const cross = `M${end.x - 6} ${end.y - 6}${CROSS}`;
      const last = isLater ? { x: turn.x, y: middle - 8 } : begin;
      return {
        solid: `${isLater ? line(begin, turn) : ''}${line(last, end)}`,
        ...(isLater && { dotted: line(turn, last) }),
        cross,
      };
    }
    const { landed } = all.moments[moment]!;
    const blocks = fitting(
      landed.map(({ entry }) => entry),
      look,
      landedPx(layout),
    ).widthPx;
    const end = { x: toPx - direction * (landed.length > 0 ? blocks / 2 + 4 : 7), y: middle };
    if (!isLate) return { solid: line(begin, end) + tip(begin, end) };
    const last = { x: turn.x, y: Math.max(turn.y, middle - 14) };
    return {
      solid: line(begin, turn) + line(last, end) + tip(last, end),
      dotted: line(turn, last),
    };
  };

  return (
    <g class="arrow" data-strong={said.said.entries.length > 0 || undefined}>
      {arrow.ends.map((end) => {
        const { solid, dotted, cross, ring } = {
          dotted: '',
          cross: '',
          ring: undefined,
          ...pathOf(end),
        };
        return (
          <g key={end.moment}>
            <path d={solid} />
            {dotted && <path class="dotted" d={dotted} />}
            {cross && <path class="cross" d={cross} />}
            {ring && <circle cx={ring.x} cy={ring.y} r="5" />}
          </g>
        );
      })}
    </g>
  );
};

/** How wide the blocks at a lane may be. */
export const landedPx = ({ betweenPx }: Layout): number => Math.max(40, betweenPx * 0.7);

const FATE_WORDS: { readonly [fate: string]: string } = {
  'comes late': 'late',
  'arrives twice': 'twice',
};

export const ArrowLabel = (props: ArrowProps) => {
  const { arrow, all, at, layout, look } = props;
  const { said: event, fromPx, toPx, direction, gapPx, isLate } = placesOf(props);
  const { said, fate, to, node } = event;
  const end = arrow.ends[0]!;
  const hasArrived = end.as === 'arrives' && (end.moment <= at || arrow.moment > at);
  const { landed } = all.moments[end.moment]!;
  const isAtLane =
    hasArrived && end.as === 'arrives' && landed.length > 0 && said.entries.length > 0;
  const before = all.moments[Math.max(0, arrow.moment - 1)]!;
  const isKnown = hasArrived && landed.length === 0 && said.entries.length > 0;
  const label = isKnown
    ? { blocks: [], asked: [], words: `${listed(said.entries.map(look.textOf), 2)} again` }
    : labelOf(
        said,
        before.nodes.find(({ name }) => name === to),
      );
  const isCut = before.nodes.some((each) => each.name === node && each.cutFrom.includes(to));
  const isLost = end.as === 'lost';
  const toWords = gapPx < 200 ? `to ${to}` : `to ${to}, ${FATE_WORDS[fate] ?? 'held back'}`;
  const waitWords = end.as === 'waits' ? toWords : FATE_WORDS[fate];
  const fateWords = isLost ? undefined : waitWords;
  if (isAtLane && fateWords === undefined) return null;
  const { middle } = layout.rowOf(end.moment);
  const part = (gapPx * 0.45) / Math.max(1, Math.abs(toPx - fromPx));
  const isFar = isLate && end.moment > arrow.moment;
  const y = isFar || end.as !== 'arrives' ? arrow.top + 4 : arrow.top + (middle - arrow.top) * part;
  // The arrow of a waiting or late message turns down near its sender's lane, so its label begins there.
  const isAside = isFar || end.as === 'waits';
  const side = isAside ? { 'data-from': direction > 0 ? 'left' : 'right' } : {};
  const wantedPx = fromPx + direction * (isAside ? 20 : gapPx * 0.45);
  // A long label near the edge is moved so that it stays inside the drawing.
  const halfPx = isAside ? 0 : Math.min(layout.widthPx, 10 + 7 * (label.words?.length ?? 0)) / 2;
  const x = Math.max(halfPx, Math.min(layout.widthPx - halfPx, wantedPx));
  const maxPx = gapPx * 0.62;
  return (
    <>
      <div
        class="label"
        {...side}
        style={{ left: `${x}px`, top: `${y}px`, maxWidth: `${layout.widthPx}px` }}
      >
        {!isAtLane && (
          <>
            <Blocks entries={label.blocks} as="held" look={look} maxPx={maxPx} />
            <Blocks entries={label.asked} as="asked" look={look} maxPx={maxPx} />
            {label.words !== undefined && <span class="words">{label.words}</span>}
          </>
        )}
        {fateWords !== undefined && <span class="words">{fateWords}</span>}
      </div>
      {isLost && gapPx >= 170 && (
        <div
          class="label"
          style={{
            left: `${fromPx + direction * (lostPx(gapPx) + 28)}px`,
            top: `${Math.max(middle, arrow.top + 7)}px`,
          }}
        >
          <span class="words">{isCut ? 'cut' : 'lost'}</span>
        </div>
      )}
    </>
  );
};
