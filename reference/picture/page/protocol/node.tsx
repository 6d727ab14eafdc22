/**
 * Draws a node of the general protocol simulator (`reference/sim/protocol/`) on the page of a run: its state on its
 * card, and its actions on its lane.
 */
import { useMemo } from 'preact/hooks';
import type { Moments, NodeState } from '../../moments.ts';
import type { Card } from '../../recording.ts';
import type { DrawingRow, Layout } from '../layout.ts';

const VIEW_LINES_MAX = 5;

/**
 * Stacks all cards that the node has during the run and shows one, so that the drawing stays in place when the card
 * changes.
 */
export const NodeCard = ({ all, node }: { readonly all: Moments; readonly node: NodeState }) => {
  const cards = useMemo(() => {
    const states = all.moments.map(({ nodes }) => nodes.find(({ name }) => name === node.name));
    return [...new Set(states.map((state) => state!.card!))];
  }, [all, node.name]);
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

interface RowProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly row: DrawingRow;
}

/** Draws an action of a node. The text names the node, because on a phone it can cover all lanes. */
export const NodeDeed = ({ all, layout, row }: RowProps) => {
  const { kind, node, event, words } = all.moments[row.last]!;
  const lane = layout.lanes.find(({ name }) => name === node);
  const happened = all.recording.events[event];
  if (!lane || kind !== 'change') return null;
  return (
    <div
      class="change deed"
      data-kind={happened?.on === 'act' ? happened.reaction.effect : happened?.on}
      data-wrong={row.last === all.bad || undefined}
      style={{
        top: `${row.top + row.height - 2}px`,
        '--x': `${lane.x}px`,
        '--width': `${layout.widthPx}px`,
      }}
    >
      <span>{words.slice(0, -1)}</span>
    </div>
  );
};
