/** Turns a recorded run into text: a line for each moment, with its time. */
import { printable } from '#reference/terminal/printable.ts';
import { momentsOf } from './moments.ts';
import type { Recording } from './recording.ts';
import { reasonText } from './words.ts';

/** Formats times in seconds, all with the same number of decimals and the same width. */
const timesOf = (timesMs: readonly number[]): readonly string[] => {
  const digits = timesMs.every((atMs) => atMs % 100 === 0) ? 1 : 3;
  const texts = timesMs.map((atMs) => `${(atMs / 1_000).toFixed(digits)} s`);
  const width = Math.max(...texts.map(({ length }) => length));
  return texts.map((text) => text.padStart(width));
};

/** The trace, without a line break at its end. The first bad moment is marked in front and behind. */
export const textOf = (recording: Recording): string => {
  const { moments, bad } = momentsOf(recording);
  // Pauses are left out, because the times show them.
  const shown = moments.filter(({ kind }) => kind !== 'pause');
  const times = timesOf(shown.map(({ atMs }) => atMs));
  const wrong = bad === undefined ? undefined : moments[bad];
  return shown
    .map((moment, index) => {
      const isBad = moment === wrong;
      const words = printable(moment.words.replaceAll(/\s+/g, ' '));
      if (!isBad) return `  ${times[index]!}  ${words}`;
      return `> ${times[index]!}  ${words}  <- ${printable(reasonText(recording, moment.words))}`;
    })
    .join('\n');
};
