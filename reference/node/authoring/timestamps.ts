/**
 * Timestamps: the date of the next own record.
 *
 * No entry may be dated before the last one of its author. So a date that is too late stays for all later entries, and
 * a date that is too early harms little. If nobody knows which of two clocks is wrong, the record gets the earlier
 * time.
 */
import type { Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { CLOCKS_DIFFER_MS_MAX, type Clocks } from '../peers/clocks.ts';
import type { Read } from './links.ts';

/** The date of a record that is signed now and cites these records by others. */
export type TimestampFor = (parents: readonly RecordId[]) => number;

export const createTimestampFor =
  (host: Pick<Host, 'now'>, clocks: Pick<Clocks, 'possible'>, read: Read): TimestampFor =>
  (parents) => {
    const { earliest, latest } = clocks.possible();
    // A record was signed after those that it cites. But if only one peer claims that it is so late, their dates may be
    // wrong too.
    const surely = Math.max(earliest, Math.min(latest, host.now())) + CLOCKS_DIFFER_MS_MAX;
    const cited = parents.map((id) => read(id)?.timestamp ?? 0);
    return Math.max(earliest, ...cited.filter((each) => each <= surely));
  };
