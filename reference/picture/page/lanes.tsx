/**
 * The space-time diagram on the page of a run: a lane for each node, and what happens between them. Only rows near the
 * window are drawn.
 */
import type { ComponentChildren, Ref } from 'preact';
import { counted } from '#reference/terminal/printable.ts';
import { momentAt, type Moment, type Moments } from '../moments.ts';
import { ArrowLabel, ArrowLines } from './arrows.tsx';
import type { ButtonAction } from './buttons.tsx';
import type { Difference } from './difference.ts';
import { Landing } from './landing.tsx';
import { DIFFERENCE_PX, STEP_PX, type Layout, type DrawingRow } from './layout.ts';
import { toneOf } from './headline.ts';
import { lookOf, type Look } from './look.ts';
import { Note } from './note.tsx';
import { deedBoxOf } from './protocol/boxes.ts';
import { NodeDeed, NodeMessageLabels } from './protocol/node.tsx';
import { MessageLabels, MessageLines } from './replicas/message.tsx';
import { LeaderLines, ServerChange } from './replicas/server.tsx';
import { Trouble } from './trouble.tsx';
import { Waiting } from './waiting.tsx';
import type { Span } from './window.ts';

export interface LanesProps {
  readonly all: Moments;
  readonly at: number;
  readonly layout: Layout;
  /** The part of the drawing that is in the window, and a little more. */
  readonly span: Span;
  readonly choose: (at: number) => void;
  readonly ofMessage?: ((event: number) => readonly ButtonAction[]) | undefined;
  readonly noteRef: Ref<HTMLDivElement>;
  readonly notePx: number;
  readonly differs?: Difference | undefined;
}

export const Lanes = (props: LanesProps) => {
  const { all, at, layout, span, choose, noteRef, notePx, ofMessage, differs } = props;
  const { rows, arrows, lanes, heightPx, widthPx } = layout;
  const look = lookOf(all.recording.names, layout.isCompact);
  const fromPx = Math.min(heightPx, Math.max(0, span.from));
  const toPx = Math.max(fromPx, Math.min(heightPx, span.to));
  const isNear = (top: number, bottom: number): boolean => bottom > span.from && top < span.to;
  const shown = rows.slice(rowAt(rows, span.from), rowAt(rows, span.to) + 1);
  const near = arrows.filter(({ top, bottom }) => isNear(top - 40, bottom + 40));
  const { replicas, cards } = all.recording;
  const Lines = (replicas ?? cards) ? MessageLines : ArrowLines;
  const Label = cards ? NodeMessageLabels : replicas ? MessageLabels : ArrowLabel;
  const chosen = layout.rowOf(at);
  const laterPx = chosen.bottom + (at === all.bad ? notePx : 0);
  const lanesToPx = Math.max(fromPx, Math.min(toPx, lanesEndPx(all, layout)));
  const waiting = near.filter(({ moment, ends }) => moment <= at && ends[0]?.as === 'waits');
  return (
    <>
      <div aria-hidden="true">
        {shown.map((row) => (
          <div
            key={row.first}
            class="row"
            data-chosen={row === chosen || undefined}
            style={{ top: `${row.top}px`, height: `${row.height}px` }}
            onClick={() => choose(row.last)}
          />
        ))}
        <svg
          width={widthPx}
          height={toPx - fromPx}
          viewBox={`0 ${fromPx} ${widthPx} ${toPx - fromPx}`}
          style={{ top: `${fromPx}px` }}
        >
          {shown.map(({ first, last, top }) => {
            const isStep =
              first === last &&
              RULED.has(all.moments[first]!.kind) &&
              !isWait(all.moments[first]!, all) &&
              !(cards && deedBoxOf(all, first, layout));
            const y = top + STEP_PX / 2;
            return isStep && <line key={first} class="rule" x1={0} x2={widthPx} y1={y} y2={y} />;
          })}
          {shown.map((row) => (
            <Trouble key={row.first} {...{ all, layout, row }} />
          ))}
          {lanes.map(({ x }) => (
            <line key={x} class="lane" x1={x} x2={x} y1={fromPx} y2={lanesToPx} />
          ))}
          {cards && all.bad !== undefined && (
            <rect
              class="behind-note"
              y={layout.rowOf(all.bad).bottom}
              width={widthPx}
              height={notePx}
            />
          )}
          {shown.map((row) => (
            <LeaderLines key={row.first} {...{ all, layout, row }} />
          ))}
          {shown.map((row) => (
            <RowLines key={row.first} row={row} all={all} layout={layout} />
          ))}
          {near.map((arrow) => (
            <Lines key={arrow.event} {...{ arrow, all, at, layout, look }} />
          ))}
        </svg>
        <div
          class="later"
          style={{ top: `${laterPx}px`, height: `${Math.max(0, heightPx - laterPx)}px` }}
        />
        {near.map((arrow) => (
          <Label key={arrow.event} {...{ arrow, all, at, layout, look }} />
        ))}
        {shown.map((row) => (
          <RowWords key={row.first} at={at} row={row} all={all} layout={layout} look={look} />
        ))}
        {differs && (
          <div
            class="differs-here"
            style={{
              top: `${layout.rowOf(momentAt(all.moments, differs.event)).top - DIFFERENCE_PX}px`,
              height: `${DIFFERENCE_PX}px`,
            }}
          >
            <span class="words">{differs.words}</span>
          </div>
        )}
      </div>
      <Note all={all} layout={layout} boxRef={noteRef} />
      {ofMessage && <Waiting arrows={waiting} {...{ all, layout, ofMessage }} />}
    </>
  );
};

/** A run of any protocol ends at its failure, so the lanes end above the note if no node acts after it. */
const lanesEndPx = ({ recording, moments, bad }: Moments, { rowOf }: Layout): number => {
  const end = moments.length - 1;
  if (!recording.cards || bad === undefined || bad < end - 1) return Infinity;
  return bad === end ? rowOf(end).top : rowOf(bad).bottom;
};

/** The kinds of moment that get a line across the drawing. */
const RULED: ReadonlySet<Moment['kind']> = new Set(['step', 'write']);

/** The index of the last row that begins at or above `y`. */
const rowAt = (rows: readonly DrawingRow[], y: number): number => {
  let [low, high] = [0, rows.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (rows[middle]!.top <= y) low = middle;
    else high = middle - 1;
  }
  return low;
};

interface RowProps {
  readonly row: DrawingRow;
  readonly all: Moments;
  readonly layout: Layout;
}

/** Draws the marks on the lanes for time that passes, and for nodes that stop and start. */
const RowLines = ({ row, all, layout: { lanes } }: RowProps) => {
  const moment = all.moments[row.last]!;
  const { top, height } = row;
  const before = all.moments[row.first - 1]?.nodes ?? moment.nodes;
  const states = new Map(moment.nodes.map((node) => [node.name, node]));
  const earlier = new Map(before.map((node) => [node.name, node]));
  const isCalm = moment.kind === 'pause' || isWait(moment, all);
  return (
    <g>
      {lanes.map(({ name, x }) => {
        const runs = states.get(name)?.runs ?? true;
        const ran = earlier.get(name)?.runs ?? true;
        // The mark of a stop or a start is below the words of the step.
        const turn = top + height - 5;
        return (
          <g key={name}>
            {isCalm && <line class="calm" x1={x} x2={x} y1={top + 4} y2={top + height - 4} />}
            {!runs && <line class="absent" x1={x} x2={x} y1={ran ? turn : top} y2={top + height} />}
            {runs && !ran && <line class="absent" x1={x} x2={x} y1={top} y2={turn} />}
            {ran && !runs && <path class="bar-end" d={`M${x - 11} ${turn}h22`} />}
            {runs && !ran && <circle class="ring" cx={x} cy={turn} r="6" />}
          </g>
        );
      })}
    </g>
  );
};

/** A step that only lets time pass. */
const isWait = ({ kind, event }: Moment, { recording }: Moments): boolean => {
  const done = recording.events[event];
  return kind === 'step' && done?.on === 'step' && done.step.startsWith('wait ');
};

const RowWords = ({
  row,
  all,
  at,
  layout,
  look,
}: RowProps & { readonly at: number; readonly look: Look }) => {
  const moment = all.moments[row.last]!;
  const { kind, words } = moment;
  const text = words.replace(/\.$/, '');
  const across = (name: string, children: ComponentChildren, height = row.height) => (
    <div
      class={`across ${name}`}
      data-chosen={at === row.last || undefined}
      style={{ top: `${row.top}px`, height: `${height}px` }}
    >
      <span class="words">{children}</span>
    </div>
  );
  if (row.isFolded) {
    const count = row.last - row.first + 1;
    return across('pause', `${counted(count, 'moment', 'moments')} at other nodes`);
  }
  const box = all.recording.cards && deedBoxOf(all, row.last, layout);
  if (box) return <NodeDeed {...{ all, layout, row, box }} />;
  if (kind === 'step') return across(isWait(moment, all) ? 'pause strong' : 'step', text);
  if (kind === 'pause' || kind === 'quiet' || kind === 'code') return across(kind, text);
  if (kind === 'end') return across(`end ${toneOf(all.recording)}`, text);
  if (all.recording.cards) return null;
  if (all.recording.replicas) return <ServerChange {...{ all, layout, row }} />;
  return (
    <>
      {kind === 'write' && across('step', text.replace(/: [^:]*$/, ''), STEP_PX)}
      <Landing {...{ all, layout, look, row }} isChosen={at === row.last} />
    </>
  );
};
