/**
 * Draws the entries that reach a node, on the page of a run. When the reader chooses that moment, they fly in from
 * their sender.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Moments } from '../moments.ts';
import { landedPx } from './arrows.tsx';
import { Blocks, fitting } from './blocks.tsx';
import type { Layout, DrawingRow } from './layout.ts';
import type { Look } from './look.ts';

interface LandingProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly look: Look;
  readonly row: DrawingRow;
  readonly isChosen: boolean;
}

const FLIGHT_MS = 380;
const isCalm = matchMedia('(prefers-reduced-motion: reduce)');

export const Landing = ({ all, layout, look, row, isChosen }: LandingProps) => {
  const { node, landed, event } = all.moments[row.last]!;
  const x = layout.lanes.find(({ name }) => name === node)?.x ?? 0;
  const box = useRef<HTMLDivElement>(null);
  const wasChosen = useRef(isChosen);
  useLayoutEffect(() => {
    const isNew = isChosen && !wasChosen.current;
    wasChosen.current = isChosen;
    const arrow = layout.arrows.find((each) => each.event === saidAt(all, event));
    const said = arrow && all.recording.events[arrow.event];
    const from = layout.lanes.find(({ name }) => said?.on === 'say' && name === said.node);
    if (!isNew || !arrow || !from || isCalm.matches) return;
    const [right, down] = [from.x - x, arrow.top - row.middle];
    box.current?.animate([{ translate: `${right}px ${down}px` }, { translate: '0 0' }], {
      duration: FLIGHT_MS,
      easing: 'cubic-bezier(.3,.1,.2,1)',
    });
  }, [isChosen]);
  if (landed.length === 0) return null;
  const entries = landed.map(({ entry }) => entry);
  const halfPx = fitting(entries, look, landedPx(layout)).widthPx / 2;
  // At the edge of a narrow drawing there is no room for half a block.
  const middlePx = Math.max(halfPx, Math.min(layout.widthPx - halfPx, x));
  return (
    <div class="label landed" ref={box} style={{ left: `${middlePx}px`, top: `${row.middle}px` }}>
      {(['held', 'waiting', 'dropped'] as const).map((as) => (
        <Blocks
          key={as}
          entries={landed.filter((each) => each.as === as).map(({ entry }) => entry)}
          as={as}
          look={look}
          maxPx={landedPx(layout)}
        />
      ))}
    </div>
  );
};

/** The index of the event that sent the message which arrives in this event. */
const saidAt = ({ recording }: Moments, event: number): number | undefined => {
  const happened = recording.events[event];
  return happened?.on === 'hear' ? happened.of : undefined;
};
