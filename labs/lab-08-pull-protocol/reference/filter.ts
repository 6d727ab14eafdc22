/** Wraps the reference's Bloom filter in the interface of the learner's `filter.ts` in lab 08 (pull protocol). */
import type { RecordId } from '#contracts/identifiers.ts';
import { fill as referenceFill, lookIn, shapeOf } from '#reference/layers/reconciliation/filter.ts';
import type { Filter, Shape } from '../given.ts';

export const shape = (count: number): Shape => shapeOf(count);

export const fill = (ids: readonly string[], salt: string): Filter => {
  const { bits, hashes, data } = referenceFill(ids as readonly RecordId[], salt);
  return { salt, bits, hashes, data: new Uint8Array(Buffer.from(data, 'base64url')) };
};

export const has = (filter: Filter, id: string): boolean =>
  lookIn(filter, filter.data).has(id as RecordId);
