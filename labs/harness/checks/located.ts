/** Lets a judge attach an entry and a step to its finding. A picture needs this location, but a result omits it. */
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

/** Removes the location from a finding, so that a check can return the finding. */
export const withoutLocation = (located: Located | undefined): Finding | undefined => {
  if (!located) return undefined;
  const { step: _step, entry: _entry, cause: _cause, ...finding } = located;
  return finding;
};
