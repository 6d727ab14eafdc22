/**
 * The footer of the page of a run: the chosen moment as a sentence, the buttons for it, and the controls that choose
 * another moment.
 */
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Moments } from '../moments.ts';
import { momentAt } from '../moments.ts';
import { spanned } from '../sentences.ts';
import { Buttons, type ButtonAction } from './buttons.tsx';
import type { Difference } from './difference.ts';
import type { Layout } from './layout.ts';
import { troublesIn } from './trouble.tsx';

interface BarProps {
  readonly all: Moments;
  readonly at: number;
  readonly layout: Layout;
  readonly actions: readonly ButtonAction[];
  readonly children?: ComponentChildren;
  readonly differs?: Difference | undefined;
  /** Chooses a row of the drawing. */
  readonly go: (row: number) => void;
}

export const Bar = ({ all, at, layout, actions, differs, go, children }: BarProps) => {
  const { moments, bad } = all;
  const { rows, rowOf } = layout;
  const here = rowOf(at).place;
  const moment = moments[at]!;
  const troubles = useMemo(() => troublesIn(all, layout), [all, layout]);
  const last = rows.length - 1;
  const partOf = (place: number): number => rowOf(place).place / Math.max(1, last);
  const mark = (name: string, place: number) => (
    <span class={`mark ${name}`} style={{ '--part': partOf(place) }} />
  );
  return (
    <footer>
      <div class="bar">
        <div class="line">
          <p class="now" aria-live="polite">
            <small>{moment.atMs === 0 ? '0 s' : spanned(moment.atMs)}</small> {moment.words}
          </p>
          {actions.length > 0 && <Buttons actions={actions} />}
        </div>
        <div class="line way">
          <button
            type="button"
            aria-label="Previous moment"
            aria-keyshortcuts="ArrowUp"
            aria-disabled={here === 0 || undefined}
            onClick={() => go(here - 1)}
          >
            ←
          </button>
          <div class="track" style={{ '--part': here / Math.max(1, last) }}>
            {troubles.map(({ from, to }) => (
              <span key={from} class="span" style={{ '--part': from, '--to': to }} />
            ))}
            <input
              type="range"
              min={0}
              max={last}
              value={here}
              aria-label="Moment of the run"
              aria-valuetext={moment.words}
              onInput={({ currentTarget }) => go(Number(currentTarget.value))}
            />
            {differs && mark('differs', momentAt(moments, differs.event))}
            {bad !== undefined && mark('bad', bad)}
          </div>
          <button
            type="button"
            aria-label="Next moment"
            aria-keyshortcuts="ArrowDown"
            aria-disabled={here === last || undefined}
            onClick={() => go(here + 1)}
          >
            →
          </button>
        </div>
        {children}
      </div>
    </footer>
  );
};
