/** Draws entries as blocks in the colour of their author, on the page of a run and on the live page. */
import { partsOf, type Landed } from '../moments.ts';
import type { Entry } from '../recording.ts';
import type { Look } from './look.ts';

interface BlocksProps {
  readonly entries: readonly Entry[];
  readonly as: Landed['as'] | 'asked' | 'wrong';
  readonly look: Look;
  /** How much room there is. */
  readonly maxPx: number;
}

/** As many of these entries as there is room for, and how many more there are. */
export const fitting = (entries: readonly Entry[], look: Look, maxPx: number) => {
  let [count, widthPx] = [0, 0];
  for (const entry of entries) {
    widthPx += look.widthPx(look.textOf(entry));
    if (count > 0 && widthPx > maxPx) break;
    count++;
  }
  const shown = entries.slice(0, count);
  const more = entries.length - count;
  const allPx = shown.reduce((sum, entry) => sum + look.widthPx(look.textOf(entry)), 0);
  return { shown, more, widthPx: allPx + (more > 0 ? 34 : 0) };
};

export const Blocks = ({ entries, as, look, maxPx }: BlocksProps) => {
  const { shown, more } = fitting(entries, look, maxPx);
  return (
    <>
      {shown.map((entry) => (
        <span key={entry} class={`block ${look.hueOf(partsOf(entry).author)}`} data-as={as}>
          {look.textOf(entry)}
        </span>
      ))}
      {more > 0 && <span class="words">+{more}</span>}
    </>
  );
};
