/**
 * Pure functions that summarise a recorded run for the top of its page: the headline, its colour and what was observed.
 */
import { isMissing } from '../fault.ts';
import type { Recording } from '../recording.ts';
import { capital } from '../sentences.ts';
import { momentsOf } from './moments.ts';

/** The headline: the fault, or else the property that held, or else the last part of the run's title. */
export const headlineOf = ({ finding, held, title, names }: Recording): string =>
  capital(finding?.headline ?? held ?? title.split(', ').at(-1)!, names);

/** The colour of the headline: red, green, or neither. */
export const toneOf = ({ finding, held }: Recording): 'wrong' | 'good' | 'open' => {
  if (finding) return 'wrong';
  return held === undefined ? 'open' : 'good';
};

/**
 * What a node did that violates a property. It is undefined for an entry that is never delivered, because the headline
 * already reports that.
 */
export const seenIn = (recording: Recording): string | undefined => {
  const { saw, about } = recording.finding ?? {};
  const { nodes } = momentsOf(recording).moments.at(-1)!;
  return isMissing(about, nodes) ? undefined : saw;
};
