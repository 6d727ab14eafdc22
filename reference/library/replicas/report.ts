/** What became of the records that a program gave to `import`. */
import type { Effect } from '#contracts/effects.ts';
import type { Did } from '#contracts/identifiers.ts';

/** What `import` did. */
export interface ImportReport {
  /** How many records are here now that were not here before. */
  readonly taken: number;
  /** How many records wait for others that are not here. They are taken when those come. */
  readonly waiting: number;
  /** What is no valid record of this topic, and why. A record that was here already is not among them. */
  readonly refused: readonly { readonly record: unknown; readonly reason: string }[];
  /** Authors who signed two records with one number. You are one of them if you published before you imported. */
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
