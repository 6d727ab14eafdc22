/**
 * The tap of `npm run lab 08 graft` (pull protocol): it runs inside the learner's real node, and records what the
 * learner's code asks peers for. From outside, a wrong request would go unnoticed, because the node fetches each
 * missing parent by its id.
 */
import type { Tap } from '../harness/graft/tap.ts';
import { places, type Clock, type Filter, type Run } from './given.ts';
import { functionsOf } from './parts.ts';

/** The calls since the command `forget`. */
export interface Report {
  /** The first call of `lacking` with a peer that is ahead. */
  readonly ranges?: { readonly asked: readonly Run[]; readonly missing: readonly Run[] };
  /** The first call of `fill`. `found` counts the ids whose bits are all set. */
  readonly filter?: { readonly ids: number; readonly bits: number; readonly found: number };
}

const missingOf = (held: Clock, claimed: Clock): readonly Run[] =>
  Object.entries(claimed)
    .map(([author, to]) => ({ author, from: (held[author] ?? 0) + 1, to }))
    .filter(({ from, to }) => from <= to);

const isIn = (filter: Filter, id: string): boolean =>
  places(filter, id).every((place) => ((filter.data[place >> 3] ?? 0) & (1 << (place & 7))) !== 0);

export const createTap = (): Tap<Report> => {
  let report: Report = {};
  return {
    parts(parts) {
      const own = functionsOf(parts);
      const lacking: typeof own.lacking = (held, claimed) => {
        const missing = missingOf(held, claimed);
        const asked = own.lacking(held, claimed);
        if (missing.length > 0) report = { ranges: { asked, missing }, ...report };
        return asked;
      };
      const fill: typeof own.fill = (ids, salt) => {
        const filter = own.fill(ids, salt);
        const found = ids.filter((id) => isIn(filter, id)).length;
        report = { filter: { ids: ids.length, bits: filter.bits, found }, ...report };
        return filter;
      };
      return { ...parts, clocks: { ...parts['clocks'], lacking }, filter: { ...parts['filter'], fill } };
    },
    answer(command) {
      if (command === 'forget') report = {};
      return report;
    },
  };
};
