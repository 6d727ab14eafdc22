/**
 * Draws a node of the general protocol simulator (`reference/sim/protocol/`) on the page of a run: its state on its
 * card, and its actions and the labels of its messages on its lane.
 */
import { useMemo } from 'preact/hooks';
import type { Moments, NodeState } from '../../moments.ts';
import type { Card } from '../../recording.ts';
import { placesOf, type ArrowProps } from '../arrows.tsx';
import { MARK_PX, type DrawingRow, type Layout } from '../layout.ts';
import { boxStyle, labelBoxOf, type Box } from './boxes.ts';

const VIEW_LINES_MAX = 5;
/** A long run has thousands of cards, and the longest of them are enough to reserve the room. */
const STACKED_MAX = 40;

/**
 * Stacks the cards that the node has during the run and shows one, so that the drawing stays in place when the card
 * changes.
 */
export const NodeCard = ({ all, node }: { readonly all: Moments; readonly node: NodeState }) => {
  const longest = useMemo(() => {
    const states = all.moments.map(({ nodes }) => nodes.find(({ name }) => name === node.name));
    return [...new Set(states.map((state) => state!.card!))]
      .sort((a, b) => JSON.stringify(b).length - JSON.stringify(a).length)
      .slice(0, STACKED_MAX);
  }, [all, node.name]);
  const cards = [...new Set([...longest, node.card!])];
  return (
    <div class="own-cards">
      {cards.map((card, place) => (
        <div key={place} data-shown={card === node.card || undefined}>
          {viewLines(card).map((line, row) => (
            <p class="in-memory" key={row} title={line}>
              {line}
            </p>
          ))}
          <Fact name="disk" text={card.stored} />
          <Fact name="emitted" text={card.emitted} />
        </div>
      ))}
    </div>
  );
};

const viewLines = ({ view }: Card): readonly string[] =>
  view.length > VIEW_LINES_MAX
    ? [...view.slice(0, VIEW_LINES_MAX - 1), view.slice(VIEW_LINES_MAX - 1).join(', ')]
    : view;

const Fact = ({ name, text }: { readonly name: string; readonly text: string | undefined }) =>
  text === undefined ? null : (
    <p title={text}>
      <small>{name}</small> {text}
    </p>
  );

interface DeedProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly row: DrawingRow;
  readonly box: Box;
}

/** Draws an action of a node, or a fault that hits it. */
export const NodeDeed = ({ all, layout, row, box }: DeedProps) => {
  const { kind, event } = all.moments[row.last]!;
  const happened = all.recording.events[event]!;
  const bottomPx = row.top + row.height - 2 - (kind === 'change' ? 0 : MARK_PX);
  return (
    <div
      class="change deed"
      data-node={box.node}
      data-kind={happened.on === 'act' ? happened.reaction.effect : happened.on}
      data-wrong={row.last === all.bad || undefined}
      data-compact={layout.isCompact || undefined}
      style={{ top: `${bottomPx}px`, ...boxStyle(box, box.x) }}
    >
      <span>{box.text}</span>
    </div>
  );
};

/** Draws the label of a message above its arrow. */
export const NodeMessageLabels = (props: ArrowProps) => {
  const { all, arrow, layout } = props;
  const { said, direction, gapPx } = placesOf(props);
  return arrow.ends.map((end) => {
    const box = labelBoxOf(all, arrow.event, end, layout);
    if (!box) return null;
    const side = box.node === said.to ? -direction : direction;
    const style = boxStyle(box, box.x + (side * gapPx) / 2);
    return (
      <div
        class="message"
        key={end.moment}
        data-node={box.node}
        data-compact={layout.isCompact || undefined}
        style={{ top: `${layout.rowOf(end.moment).middle}px`, ...style }}
      >
        <span>{box.text}</span>
      </div>
    );
  });
};
