/**
 * A divider that resizes the workbench pane beside it, by pointer or by the arrow keys. The style sheet decides the
 * layout: each pane's `--size` names the CSS variable that holds its size in that layout. So every layout remembers
 * sizes of its own.
 */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Learner, Sizes } from '../../work/learner.ts';

interface DividerProps {
  readonly learner: Learner;
  readonly label: string;
  /** The side of the divider on which its pane is. */
  readonly pane: 'before' | 'after';
}

const PERCENT = { min: 15, max: 85, step: 2 };

/** Returns the variables for the element that contains all panes. */
export const styleOf = (sizes: Sizes = {}): Record<string, string> =>
  Object.fromEntries(
    Object.entries(sizes).flatMap(([name, percent]) => (percent ? [[name, `${percent}%`]] : [])),
  );

const isStacked = (pane: Element): boolean =>
  getComputedStyle(pane.parentElement!).flexDirection === 'column';

/** Returns this length as a percentage of the room that the pane shares with the others. */
const percentOf = (pane: Element, { width, height }: Pick<DOMRect, 'width' | 'height'>): number => {
  const room = pane.parentElement!.getBoundingClientRect();
  return 100 * (isStacked(pane) ? height / room.height : width / room.width);
};

const sizeOf = (pane: Element): number => percentOf(pane, pane.getBoundingClientRect());

export const Divider = ({ learner, label, pane: side }: DividerProps): JSX.Element => {
  const element = useRef<HTMLDivElement>(null);
  const [now, setNow] = useState({ percent: PERCENT.min, isStacked: false });
  /** Where the drag began, and the size of the pane then. */
  const drag = useRef<{ readonly from: PointerEvent; readonly percent: number }>(undefined);
  const paneOf = (): Element =>
    element.current![side === 'before' ? 'previousElementSibling' : 'nextElementSibling']!;
  const sign = side === 'before' ? 1 : -1;

  useLayoutEffect(() => {
    const pane = paneOf();
    const observer = new ResizeObserver(() =>
      setNow({ percent: Math.round(sizeOf(pane)) || PERCENT.min, isStacked: isStacked(pane) }),
    );
    observer.observe(pane);
    return () => observer.disconnect();
  }, []);

  /** Without a percentage, the pane gets its first size back. */
  const resize = (percent?: number): void => {
    const name = getComputedStyle(paneOf()).getPropertyValue('--size').trim();
    const size =
      percent === undefined ? undefined : Math.min(Math.max(percent, PERCENT.min), PERCENT.max);
    learner.noteProfile({ sizes: { ...learner.profile.sizes, [name]: size } });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = sign * PERCENT.step;
    const size = sizeOf(paneOf());
    const sizes: Sizes = {
      ArrowLeft: size - step,
      ArrowUp: size - step,
      ArrowRight: size + step,
      ArrowDown: size + step,
      Home: PERCENT.min,
      End: PERCENT.max,
      Enter: undefined,
    };
    if (!(event.key in sizes) || event.altKey) return;
    event.preventDefault();
    resize(sizes[event.key]);
  };
  const onPointerDown = (event: PointerEvent): void => {
    element.current!.setPointerCapture(event.pointerId);
    drag.current = { from: event, percent: sizeOf(paneOf()) };
  };
  const onPointerMove = ({ clientX, clientY }: PointerEvent): void => {
    if (!drag.current) return;
    const { from, percent } = drag.current;
    const moved = { width: clientX - from.clientX, height: clientY - from.clientY };
    resize(percent + sign * percentOf(paneOf(), moved));
  };

  return (
    <div
      ref={element}
      class="divider"
      role="separator"
      tabIndex={0}
      title="Drag, or use the arrow keys. A double click or Enter resets the size."
      aria-label={label}
      aria-orientation={now.isStacked ? 'horizontal' : 'vertical'}
      aria-valuenow={now.percent}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onLostPointerCapture={() => (drag.current = undefined)}
      onDblClick={() => resize()}
    />
  );
};
