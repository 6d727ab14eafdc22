/**
 * The component in which a reader steps through a recorded run: the nodes, the drawing, and the chosen moment. The
 * caller keeps the index of that moment, and may add buttons to moments, to nodes and to messages that wait.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { counted } from '#reference/terminal/printable.ts';
import { momentAt } from '../moments.ts';
import type { Recording } from '../recording.ts';
import { Bar } from './bar.tsx';
import type { ButtonAction } from './buttons.tsx';
import { Cards } from './cards.tsx';
import type { Difference } from './difference.ts';
import { headlineOf, toneOf } from './headline.ts';
import { useKeys } from './keys.ts';
import { Lanes } from './lanes.tsx';
import { layoutOf } from './layout.ts';
import { momentsOf } from './moments.ts';
import { NOTE_GAP_PX } from './note.tsx';
import { Text } from './text.tsx';
import { letterScale, printedSpan, usePrinting, useSize, useSpan, useStuck } from './window.ts';

export { Buttons, Choice, type ButtonAction } from './buttons.tsx';
export { differenceOf, type Difference } from './difference.ts';
export { useKeys, type Keys } from './keys.ts';
export { momentsOf, opening } from './moments.ts';
export { History, Logs } from './replicas/overview.tsx';
export { Story } from './story.tsx';

export interface ViewProps {
  readonly recording: Recording;
  /** The index of the chosen moment among those of `momentsOf`. */
  readonly at: number;
  readonly choose: (at: number) => void;
  /** The actions at this moment. Their keyboard shortcuts work too. */
  readonly actions?: readonly ButtonAction[] | undefined;
  /** The actions for a node, which become buttons on its card. */
  readonly ofNode?: ((name: string) => readonly ButtonAction[]) | undefined;
  /** The actions for a message that waits for a decision, by the index of its event. */
  readonly ofMessage?: ((event: number) => readonly ButtonAction[]) | undefined;
  /** The content beside the drawing, or above it on a phone. */
  readonly aside?: ComponentChildren;
  /** One more line of the footer. */
  readonly tray?: ComponentChildren;
  readonly differs?: Difference | undefined;
  /** What is wrong with a run that does not show it yet, in one line. */
  readonly found?: string | undefined;
}

export const View = (props: ViewProps) => {
  const {
    recording,
    at: wanted,
    choose,
    actions = [],
    ofNode,
    ofMessage,
    aside,
    tray,
    differs,
    found,
  } = props;
  const all = momentsOf(recording);
  const at = Math.max(0, Math.min(all.moments.length - 1, wanted));
  const [field, note, top] = [
    useRef<HTMLDivElement>(null),
    useRef<HTMLDivElement>(null),
    useRef<HTMLDivElement>(null),
  ];
  const isPrinting = usePrinting();
  const sizePx = useSize(field).widthPx;
  const scale = useMemo(() => (isPrinting ? 1 : letterScale()), [sizePx, isPrinting]);
  const widthPx = isPrinting ? PAPER_PX : sizePx / scale;
  const noteHeightPx = useSize(note).heightPx;
  const seen = useSpan(field);
  const isStuck = useStuck(top);
  const notePx = all.bad === undefined ? 0 : noteHeightPx + 2 * NOTE_GAP_PX;
  const buttonsPx = ofMessage
    ? BUTTONS_PX + ((recording.replicas ?? recording.cards) ? LABEL_PX : 0)
    : 0;
  const differsAt = differs && momentAt(all.moments, differs.event);
  const layout = useMemo(
    () => layoutOf(all, { widthPx, notePx, buttonsPx, differsAt }),
    [all, widthPx, notePx, buttonsPx, differsAt],
  );
  const { rows, rowOf, heightPx } = layout;
  const span = isPrinting
    ? printedSpan(rowOf(at).middle, heightPx)
    : { from: seen.from / scale, to: seen.to / scale };
  const part = isPrinting ? span : { from: 0, to: heightPx };

  const go = (row: number): void => {
    const there = rows[Math.max(0, Math.min(rows.length - 1, row))]!;
    choose(there.last);
  };
  const here = rowOf(at).place;
  useKeys({
    ...Object.fromEntries(
      actions.flatMap(({ key, run, off }) => (key && !off ? [[key.toLowerCase(), run]] : [])),
    ),
    ArrowDown: () => go(here + 1),
    ArrowRight: () => go(here + 1),
    ArrowUp: () => go(here - 1),
    ArrowLeft: () => go(here - 1),
    Home: () => go(0),
    End: () => go(rows.length - 1),
    b: all.bad === undefined ? undefined : () => choose(all.bad!),
  });

  // If `isSeen` is true, the page does not scroll to the chosen moment. That is so after a click on a row, and when the
  // page opens, unless it opens at a wrong moment or at a later moment of a run with `cards`.
  const isSeen = useRef(all.bad === undefined && (at === 0 || !recording.cards));
  const opened = useMemo(() => ({ at, isUntouched: !ofMessage }), [all]);
  useEffect(() => {
    if (widthPx === 0) return;
    const stays = isSeen.current;
    isSeen.current = false;
    opened.isUntouched &&= at === opened.at;
    if (stays || (opened.isUntouched && hasOverviewAbove())) return;
    const row = rowOf(at);
    const above = top.current?.offsetHeight ?? 0;
    const fieldPx = (field.current?.getBoundingClientRect().top ?? 0) + scrollY;
    const footerPx = tray ? document.querySelector('footer')!.offsetHeight + 20 : FOOTER_PX;
    const freePx = innerHeight - above - footerPx;
    const [from, to] = [fieldPx + row.top * scale, fieldPx + row.bottom * scale];
    const more = at === all.bad ? notePx * scale : 0;
    if (more > 0 && recording.cards) {
      // The cause of a protocol's failure is drawn above the failure, so the note goes to the bottom of the window.
      const belowPx = innerHeight - document.querySelector('footer')!.offsetHeight;
      scrollTo({ top: Math.min(from - above, to + more - belowPx) });
    } else if (from < scrollY + above + 8 || to + more > scrollY + innerHeight - footerPx) {
      // The last row is placed low in the window, because the cards of servers are tall and waiting messages are above
      // it.
      const isLow =
        ofMessage && (recording.replicas ?? recording.cards) && more === 0 && row === rows.at(-1);
      scrollTo({ top: from - above - freePx * (isLow ? 0.8 : 0.4) });
    }
  }, [all, at, widthPx, notePx]);

  return (
    <div class="view">
      <aside>{aside}</aside>
      <main>
        <div class="top" ref={top} data-stuck={isStuck || undefined}>
          <p
            class="head"
            data-tone={found === undefined ? toneOf(recording) : 'wrong'}
            data-found={found !== undefined || undefined}
            aria-hidden="true"
          >
            {found ?? headlineOf(recording)}
          </p>
          {widthPx > 0 && <Cards all={all} at={at} layout={layout} ofNode={ofNode} />}
        </div>
        <div class="field" ref={field} style={{ height: `${(part.to - part.from) * scale}px` }}>
          {widthPx > 0 && (
            <div
              class="sheet"
              style={{
                top: `${-part.from}px`,
                width: `${widthPx}px`,
                ...(scale !== 1 && { transform: `scale(${scale})` }),
              }}
            >
              <Lanes
                {...{ all, at, layout, span, ofMessage, notePx, differs }}
                noteRef={note}
                choose={(place) => {
                  isSeen.current = place !== at;
                  choose(place);
                }}
              />
            </div>
          )}
        </div>
        {layout.folded > 0 && (
          <p class="folded">
            {counted(layout.folded, 'more node has', 'more nodes have')} no lane.
          </p>
        )}
        <Text recording={recording} isPrinted={isPrinting} />
      </main>
      <Bar {...{ all, at, layout, actions, differs, go }}>{tray}</Bar>
    </div>
  );
};

/** On a phone, an overview shows the whole run at the top of the page, and scrolling would hide it. */
const hasOverviewAbove = (): boolean => {
  const aside = document.querySelector('.overview')?.closest('aside');
  return !!aside && getComputedStyle(aside).position === 'static';
};

/** The width of the drawing on paper. It fits on A4 and on Letter. */
const PAPER_PX = 680;
const BUTTONS_PX = 46;
/** In a replicated log, the label of the next message stands above its arrow. */
const LABEL_PX = 10;
/** The approximate height of the footer. */
const FOOTER_PX = 150;
