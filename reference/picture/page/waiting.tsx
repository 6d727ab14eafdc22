/**
 * Draws buttons below the messages of a run that wait for the reader's decision. After a decision, the focus moves to
 * the next message.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Moments } from '../moments.ts';
import { placesOf } from './arrows.tsx';
import { Buttons, type ButtonAction } from './buttons.tsx';
import type { Arrow, Layout } from './layout.ts';

interface WaitingProps {
  readonly all: Moments;
  readonly layout: Layout;
  /** The arrows of the messages that wait, in the order of the drawing. */
  readonly arrows: readonly Arrow[];
  readonly ofMessage: (event: number) => readonly ButtonAction[];
}

export const Waiting = ({ all, layout, arrows, ofMessage }: WaitingProps) => {
  const box = useRef<HTMLDivElement>(null);
  /** The message about which the reader has decided: its index in `arrows`, and that of its event. */
  const decided = useRef<{ readonly place: number; readonly event: number } | undefined>(undefined);
  useLayoutEffect(() => {
    const { place, event } = decided.current ?? {};
    if (place === undefined || arrows.some((arrow) => arrow.event === event)) return;
    decided.current = undefined;
    // If the reader has moved the focus elsewhere, it stays there.
    if (document.activeElement !== document.body) return;
    const next = box.current?.children[Math.min(place, arrows.length - 1)];
    const button = (next ?? document.querySelector('footer'))?.querySelector('button');
    button?.focus({ preventScroll: true });
  }, [arrows]);
  return (
    <div ref={box}>
      {arrows.map(({ event, top }, place) => {
        const { fromPx, direction } = placesOf({ arrow: arrows[place]!, all, layout });
        const isRight = direction > 0;
        // The buttons are below the label. The empty space before them shrinks where there is no room for them.
        const beforePx = (isRight ? fromPx : layout.widthPx - fromPx) + 16;
        return (
          <div
            key={event}
            class="waits"
            style={{ top: `${top + 17}px`, flexDirection: isRight ? 'row' : 'row-reverse' }}
            onClick={() => (decided.current = { place, event })}
          >
            <span style={{ flexBasis: `${beforePx}px` }} />
            <Buttons actions={ofMessage(event)} />
          </div>
        );
      })}
    </div>
  );
};
