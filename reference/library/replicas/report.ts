/** The report that a replica's `import` returns, and how it follows from the effects of gossip. */
import type { Effect } from '#contracts/effects.ts';
import type { Did } from '#contracts/identifiers.ts';

/** The result of `import`. */
export interface ImportReport {
  /** How many records the replica has newly stored. */
  readonly taken: number;
  /** How many records wait for missing records. They are stored when those arrive. */
  readonly waiting: number;
  /**
   * The refused values, such as invalid records or those of another topic, each with the reason. Duplicates are not
   * listed.
   */
  readonly refused: readonly { readonly record: unknown; readonly reason: string }[];
  /**
   * The authors who signed two records with the same sequence. You are one of them if you published before you
   * imported.
   */
  readonly forked: readonly Did[];
}

/** The part of the report that follows from the effects of an import. */
export const outcomeOf = (
  effects: readonly Effect[],
  claims: readonly unknown[],
): Pick<ImportReport, 'taken' | 'refused'> => {
  const byId = new Map(claims.map((claim) => [(Object(claim) as { id?: unknown }).id, claim]));
  const refused = effects.flatMap((effect) => {
    if (effect.effect !== 'log') return [];
    const { event, detail = event, claim } = effect;
    if (event === 'record_given_up' && byId.has(detail)) {
      return [
        {
          record: byId.get(detail),
          reason: 'too many records wait: import this record again later',
        },
      ];
    }
    const isRefused = event !== 'ancestors_missing' && event !== 'record_duplicate';
    return claim !== undefined && isRefused ? [{ record: claim, reason: detail }] : [];
  });
  return { taken: effects.filter(({ effect }) => effect === 'store').length, refused };
};
