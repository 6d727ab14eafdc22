/** A judge knows which entry and which step its finding is about. A picture needs that, and a result leaves it out. */
import type { Finding } from '#checkpoint';

export interface Location {
  /** The index of the call or the batch. */
  readonly step?: number;
  /** The name of the entry: `ann#2`. */
  readonly entry?: string | undefined;
  /** Another entry, at which the mistake began. */
  readonly cause?: string;
}

export type Located = Finding & Location;

/** The finding as a check returns it. */
export const withoutLocation = (located: Located | undefined): Finding | undefined => {
  if (!located) return undefined;
  const { step: _step, entry: _entry, cause: _cause, ...finding } = located;
  return finding;
};
