/**
 * Draws the replicated log of one server: a block for each entry, in the colour of its term. A committed entry is
 * filled.
 */
import type { Replica } from '../../recording.ts';
import { hueAt } from '../look.ts';
import { blocksOf } from './blocks.ts';

interface LogProps {
  readonly replica: Replica;
  /** The index of an entry that is marked as wrong. */
  readonly wrong?: number | undefined;
  /** At most this many blocks are shown, from the end of the log. */
  readonly blocksMax?: number;
}

export const hueOfTerm = (term: number): string => hueAt(Math.max(0, term - 1));

export const Log = ({ replica, wrong = 0, blocksMax = Infinity }: LogProps) => {
  const blocks = blocksOf(replica);
  return (
    <span class="log">
      {blocks.length === 0 && <small>empty log</small>}
      {blocks.length > blocksMax && <small>…</small>}
      {blocks.slice(-blocksMax).map(({ index, count, term, isCommitted }) => {
        const command = replica.log[index - 1]!.replace(/^\d+:/, '');
        const which =
          count > 1 ? `entries ${index} to ${index + count - 1}` : `entry ${index}, ${command}`;
        return (
          <span
            key={index}
            class={`entry ${hueOfTerm(term)}`}
            role="img"
            title={`${which}, term ${term}, ${isCommitted ? '' : 'not '}committed`}
            data-committed={isCommitted || undefined}
            data-wrong={(index <= wrong && wrong < index + count) || undefined}
          >
            {term}
            {count > 1 && `×${count}`}
          </span>
        );
      })}
    </span>
  );
};

/** How to read the blocks. */
export const Legend = () => (
  <p class="log-legend">
    An entry of term 1: <span class="entry hue0">1</span> Committed:{' '}
    <span class="entry hue0" data-committed>
      1
    </span>
  </p>
);
