/**
 * Chooses the timestamp of the next record that this node signs.
 *
 * No entry may have an earlier timestamp than its author's previous entry. So a timestamp that is too late affects all
 * later entries, while one that is too early does little harm. If the node cannot know which of two clocks is wrong,
 * the record gets the earlier time.
 */
import type { Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { CLOCKS_DIFFER_MS_MAX, type Clocks } from '../peers/clocks.ts';
import type { Read } from './links.ts';

/** The timestamp for a record that is signed now and has these parents. */
export type TimestampFor = (parents: readonly RecordId[]) => number;

export const createTimestampFor =
  (host: Pick<Host, 'now'>, clocks: Pick<Clocks, 'possible'>, read: Read): TimestampFor =>
  (parents) => {
    const { earliest, latest } = clocks.possible();
    // A record is signed after its parents, so their timestamps are a lower bound. Timestamps after `surely` are
    // ignored, because they may come from a clock that is ahead, even if one peer reports such a late time too.
    const surely = Math.max(earliest, Math.min(latest, host.now())) + CLOCKS_DIFFER_MS_MAX;
    const cited = parents.map((id) => read(id)?.timestamp ?? 0);
    return Math.max(earliest, ...cited.filter((each) => each <= surely));
  };
