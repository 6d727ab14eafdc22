/**
 * Caches the moments of a recording, because a page and several of its parts need them, and chooses where the page
 * opens.
 */
import { momentAt } from '../moment.ts';
import { momentsOf as computed, type Moments } from '../moments.ts';
import type { Recording } from '../recording.ts';

const known = new WeakMap<Recording, Moments>();

export const momentsOf = (recording: Recording): Moments =>
  known.getOrInsertComputed(recording, () => computed(recording));

/** Where a page opens: at the first moment that is wrong, or else at the last change of a view, or at the beginning. */
export const opening = (recording: Recording): number => {
  const { moments, bad } = momentsOf(recording);
  const viewAt = recording.events.findLastIndex(
    (event) => event.on === 'act' && event.reaction.effect === 'view',
  );
  return bad ?? (viewAt < 0 ? 0 : momentAt(moments, viewAt));
};
